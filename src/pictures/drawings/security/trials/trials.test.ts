import type { World } from "@workbook/engine";
import { grade, type Lab, labOf, prepare } from "@workbook/labs";
import { expect, test } from "vitest";
import { sightIn, sightingOf } from "../../../../../test/labs/drawn-after.ts";
import { drawReport } from "../../../../../test/labs/drawn-report.ts";
import { readerOf } from "../../read.ts";
import type { TrialsContent } from "./model.ts";
import { outcomeText } from "./words.ts";

const starts = new Map<string, World>();

/** The roads after a learner has run the commands. */
function roadsAfter(which: string | Lab, ...commands: readonly string[]) {
  const lab = typeof which === "string" ? labOf(which)! : which;
  const { id } = lab;
  const start = starts.get(id) ?? prepare(lab).start;
  starts.set(id, start);
  let world = start;
  const seen = commands.map((command) => {
    const result = sightingOf(world, command);
    world = result.world;
    return result;
  });
  const run = { start, world, worlds: [start, world], moment: "live", sight: sightIn(lab, world, seen) } as const;
  const content = typeof lab.picture === "object" && readerOf({ ...lab.picture })?.read(run);
  return (content as TrialsContent).trials;
}

const signAfter = (id: string, command: string) =>
  JSON.stringify(roadsAfter(id, command).flatMap(({ sign }) => sign ?? []));

const MANIFEST = "/etc/kubernetes/manifests/kube-apiserver.yaml";

test.each([
  ["audit/open-api-server", `ssh control-plane grep auth ${MANIFEST}`, "AlwaysAllow"],
  ["certificates/x509-detective", "kubectl get nodes", 'not 192.168.64.2"'],
  ["certificates/x509-detective", "ssh control-plane kubeadm certs check-expiration | grep sched", "<invalid>"],
  ["compromised-pod/profile-on-every-node", "kubectl get events | grep Warning", "no such file"],
  ["compromised-pod/profile-on-every-node", "ssh worker-1 grep -r mkdir /var/lib/kubelet/seccomp", "SCMP_ACT_LOG"],
  ["dns/dns-down", "kubectl get deploy -A | grep dns", "coredns 0/0"],
  ["dns/dns-down", "kubectl describe cm -n kube-system coredns", "127.0.0.53"],
  ["dns/reach-the-upstream", "ssh worker-1 cat /etc/resolv.conf", "172.18.0.1"],
  ["secrets/three-ways-in", "kubectl auth can-i --list -n shop --as=dana", "pods/exec"],
])("in %s, the sign records what %j has shown", (id, command, text) => {
  expect(signAfter(id, "date")).toBe("[]");
  expect(signAfter(id, command)).toContain(text);
});

test("where no policy applies, the sign is about the end that all connections share", () => {
  const narrow = labOf("compromised-pod/one-configmap")!.solution.commands.slice(0, 2).join("; ");
  expect(signAfter("compromised-pod/one-configmap", narrow)).toMatch(/NetworkPolicy · egress.*"banner"/);
  expect(signAfter("isolation/repair-a-policy", "kubectl delete netpol -A --all")).toMatch(/· ingress.*"api"/);
});

test("an API server that is down stops nothing", () => {
  const roads = roadsAfter("audit/open-api-server", `ssh control-plane mv ${MANIFEST} /root; sleep 25`);
  expect(new Set(roads.map(({ outcome }) => outcome))).toEqual(new Set(["unsent"]));
});

test("an API server that restarts is drawn as it comes back, without a sign for a later step", () => {
  const edit = `ssh control-plane 'cat ${MANIFEST}; sed -i s/,AlwaysAllow// ${MANIFEST}'`;
  const roads = roadsAfter("audit/open-api-server", edit);
  expect(roads.filter(({ outcome }) => outcome !== "passed").map(({ from }) => from.name)).toEqual([
    "visitor",
    "reports",
  ]);
  expect(roads.filter(({ sign }) => sign)).toMatchObject([{ from: { name: "reports" } }]);
});

test("a container that never started is not blocked", () => {
  expect(roadsAfter("compromised-pod/profile-on-every-node")[0].outcome).toBe("unsent");
});

test("a spare trial does not wait for the trials after it", () => {
  const rules = [{ apiGroups: [""], resources: ["secrets"], verbs: ["watch"] }];
  const patch = `kubectl patch role discovery -n shop -p '${JSON.stringify({ rules })}'`;
  expect(roadsAfter("secrets/three-ways-in", patch).find(({ isGood }) => !isGood)?.label).toBe("watch db");
});

const COUNT_LOST =
  "echo $(ssh worker-1 'for i in $(seq 12); do curl -s -m 1 -o /dev/null 10.96.0.80 || echo lost; done' | wc -l) of 12 lost";
const LOSSY: Lab = {
  ...labOf("kube-proxy/stale-node")!,
  picture: {
    view: "trials",
    gate: "iptables",
    trials: [
      {
        from: "worker-1",
        to: "shop",
        command: `${COUNT_LOST} | sed 's/^[1-9].* 12/some/'`,
        matches: "^0",
        why: COUNT_LOST,
      },
    ],
  },
};

test("a road that loses some requests says so, and leaves their number to the sentence", () => {
  expect(outcomeText(roadsAfter(LOSSY)[0])).toBe("some lost");
});

test.each(["date", "kubectl scale deployment shop --replicas=3"])(
  "after %j, a test run draws the judged number",
  (line) => {
    const lab = LOSSY;
    const prepared = prepare(lab);
    const answer = { ...lab.solution, commands: [line] };
    const report = grade(lab, answer, { prepared, count: 1 });
    const lost = Number(report.findings.find(({ id }) => id === "repaired")?.facts["found"]);
    expect(JSON.stringify(drawReport(lab, prepared, answer, report))).toContain(`"${lost} of 12 lost`);
  },
);
