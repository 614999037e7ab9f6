// In a lab with a hidden cause, looking pays better than guessing.
import { labOf } from "@workbook/labs";
import { expect, onTestFinished, test } from "vitest";
import { drawnAfter, sightIn, sightingOf } from "../labs/drawn-after.ts";
import { wholeStartOf } from "../../labs/grading/grade.ts";
import type { RequestsContent } from "../../src/pictures/drawings/traffic/requests/model.ts";
import { readerOf } from "../../src/pictures/drawings/read.ts";
import { liveDrawing } from "../../src/pictures/worker/lab-picture/live.ts";
import { looksIn } from "../labs/covers.ts";
import { openLiveLab } from "../labs/live-lab.ts";
import { prepareLab } from "../../src/runtime/simulation/labs/labs.ts";
import { stoppedComponentsLab } from "../labs/small-labs.ts";

async function play(id: string, ...lines: readonly string[]) {
  const live = openLiveLab(labOf(id)!);
  onTestFinished(live.close);
  await live.finish();
  for (const line of lines) {
    live.type(line);
    await live.finish();
  }
  return live;
}

function look(id: string, ...commands: readonly string[]) {
  const start = wholeStartOf(labOf(id)!, prepareLab(id).start);
  const seen = commands.map((command) => sightingOf(start, command));
  return { start, seen, offers: looksIn(liveDrawing(labOf(id)!, [start], seen)).join("\n") };
}

test.each(["kubectl delete pod nothing", "kubectl delete pods -l app=shop --now"])(
  "the guess %j gets the symptom, and advice only on request",
  async (line) => {
    const reaction = (await play("kube-proxy/stale-node", line)).reaction({ hasQuestionMark: true });
    expect(reaction.text).toContain("connections from `worker-1` failed");
    expect([reaction.next, reaction.advice?.next]).toEqual([undefined, expect.any(String)]);
  },
);

test("a file that fails as before gets no advice, but a new mistake does", async () => {
  const live = await play("services/fix-a-service", "kubectl apply -f service.yaml");
  expect(live.reaction({ hasQuestionMark: true }).next).toBeUndefined();
  live.sync.write("service.yaml", "kind: [");
  live.loop.apply();
  await live.finish();
  expect(live.reaction({ hasQuestionMark: true }).next).toBeDefined();
});

test("a reload earns no advice", async () => {
  const first = await play("services/fix-a-service");
  first.sync.write("service.yaml", first.sync.files()["service.yaml"].replace("9000", "9001"));
  first.loop.apply();
  await first.finish();
  const live = openLiveLab(labOf("services/fix-a-service")!, first.stored);
  onTestFinished(live.close);
  await live.finish();
  const { text, next, advice } = live.reaction({ hasQuestionMark: true });
  expect([text, next, advice?.next]).toEqual([first.reaction().text, undefined, expect.any(String)]);
});

test.each([
  ["ssh worker-1 ip route show table all", 0],
  ["ssh worker-1 ip route show table all > routes.txt", 1],
])("a gap in %j casts doubt on a later result only if the line changes something", async (line, count) => {
  const live = await play("pod-to-pod-cross-node/wrong-eni", line, "ssh worker-1 ip rule add from 10.9.9.9 lookup 2");
  expect(live.reaction().notes).toHaveLength(count);
});

test.each([
  ["dns/dns-down", "kubectl get endpoints -n kube-system", "coredns 0/0"],
  ["outages/campus-gone", "kubectl get pods -A -o json | grep -A 1 finalizers", "notebook-mira"],
])("in %s, %j puts its finding into the picture", (id, command, finding) => {
  expect(JSON.stringify(drawnAfter(id, "kubectl get namespaces"))).not.toContain(finding);
  expect(JSON.stringify(drawnAfter(id, command))).toContain(finding);
});

test("a listing that lacks a manifest puts that into the picture", () => {
  const drawn = (command: string) => JSON.stringify(drawnAfter(stoppedComponentsLab(), command));
  expect(drawn("kubectl get namespaces")).not.toContain("noManifest");
  expect(drawn("ssh control-plane ls -R /etc/kubernetes")).toContain("noManifest");
});

test("a command that breaks a rule completes no step", async () => {
  const live = await play("glossary/broken-path", "ssh worker-1 iptables -F FORWARD");
  expect(live.position()).toMatchObject({ isRuleBroken: true, current: { id: "name" } });
  live.type("ssh worker-1 iptables -A FORWARD -d 198.51.100.7 -j DROP");
  await live.finish();
  expect(live.position()).toMatchObject({ isRuleBroken: false, current: { id: "pod" } });
});

test("the last step is never called an earlier one", async () => {
  const id = "dns/reach-the-upstream";
  const live = await play(id);
  for (const cidr of ["0.0.0.0/0", "8.8.8.8/32"]) {
    live.sync.write("policy.yaml", labOf(id)!.solution.files["policy.yaml"].replace("172.18.0.1/32", cidr));
    live.loop.apply();
    await live.finish();
  }
  expect(live.reaction()).toMatchObject({
    lead: "Something that worked now fails.",
    text: expect.stringContaining("got no address"),
  });
});

test("success names the last step, where the checks have another order", async () => {
  const id = "helm/install-a-chart";
  const live = await play(id, labOf(id)!.solution.commands.join("\n"));
  expect(live.reaction().praise).toBe("The release has three ready replicas");
});

test("a missing key is named only once etcd has shown it", () => {
  const drawn = (command: string) => JSON.stringify(drawnAfter("secrets/half-a-rotation", command));
  expect(drawn("kubectl get secrets -A")).not.toContain("spring");
  expect(drawn("sh etcd.sh get /registry/secrets/ --prefix")).toContain("spring");
});

test("a later repair is not praised as if it were the current step", async () => {
  const id = "certificates/x509-detective";
  const live = await play(id, "ssh control-plane kubeadm certs renew apiserver-kubelet-client");
  expect(live.reaction().text).toContain("`kubectl get nodes` still fails");
  for (const line of [...labOf(id)!.solution.commands.slice(0, 2), "kubectl get nodes"]) {
    live.type(line);
    await live.finish();
  }
  expect(live.transcript.text).toMatch(/control-plane +Ready/);
});

test("questions that name the cause follow the repair, and do not delay its success", async () => {
  const live = await play("kube-proxy/stale-node");
  expect(live.position().current?.question).toBeUndefined();
  live.type("kubectl label node worker-1 proxy=on");
  await live.finish();
  expect(live.position()).toMatchObject({ current: undefined, followUp: { id: "fails/worker-1" } });
  live.answer({ fails: { "worker-1": { share: "50" } } });
  await live.finish();
  expect(live.position().current?.id).toBe("fails/worker-2");
});

test.each([
  ["secrets/still-in-plain-text", "ssh control-plane mv /etc/kubernetes/manifests/kube-apiserver.yaml /root", "plain"],
  ["delivery/blocked-by-a-job", "flux suspend kustomization library", "plain"],
  ["certificates/x509-detective", "ssh control-plane mv /etc/kubernetes/super-admin.conf /root", "plain"],
  ["certificates/x509-detective", "ssh control-plane rm /etc/kubernetes/super-admin.conf", "bad"],
])("only what cannot be put back is told as a broken rule: %s, %s", async (id, line, tone) => {
  const live = await play(id, [...labOf(id)!.solution.commands, line].join("\n"));
  expect([live.position().isRuleBroken, live.reaction().tone]).toEqual([tone === "bad", tone]);
  expect(live.reaction().text?.startsWith("Put back")).toBe(tone === "plain");
  expect(live.position().current).toBeDefined();
});

// The lab, a command that a learner would choose, and a part of the offer whose "?" it must open.
test.each([
  ["kube-proxy/stale-node", "kubectl get pods -A -o wide", "kube-system"],
  ["kube-proxy/stale-node", "kubectl -n kube-system get ds", "kube-system"],
  ["dns/dns-down", "kubectl get deploy -A", "deployments"],
  ["dns/dns-down", "kubectl exec deploy/agent -- nslookup shop", "deploy/agent"],
  ["ingress-l4/still-pending", "kubectl describe service news", "news"],
  ["ingress-l4/still-pending", "kubectl get events", "news"],
  ["ingress-l4/still-pending", "kubectl get svc -o yaml", "shop"],
  ["certificates/x509-detective", "ssh control-plane kubeadm certs check-expiration | grep invalid", "kubeadm"],
  ["first-steps/fix-two-pods", "kubectl events", "frontend"],
  ["ip-classes/dhcp-pool", "ssh worker-1 ip -n pc-3 -br a", "pc-3"],
  ["pod-to-pod-same-node/repair-the-bridge", "ssh worker-1 bridge link", "ip link"],
  ["storage/write-a-class", "kubectl get csidrivers", "csidrivers"],
])("in %s, %j uncovers the picture", (id, command, offer) => {
  expect(look(id, "date").offers).toContain(offer);
  expect(look(id, command).offers).not.toContain(offer);
});

test("a Service's protocol is blamed only once it was printed, and after the faults of earlier steps", () => {
  const { id, picture } = labOf("ingress-l7/which-error")!;
  const faultsAfter = (command: string) => {
    const { start, seen } = look(id, command);
    const run = {
      start,
      world: start,
      worlds: [start],
      moment: "live",
      sight: sightIn(labOf(id)!, start, seen),
    } as const;
    const content = typeof picture === "object" && readerOf(picture)?.read(run);
    return (content as RequestsContent).lanes.flatMap(({ fault }) => fault?.kind ?? []);
  };
  expect(faultsAfter("kubectl get endpointslices")).toEqual([]);
  expect(faultsAfter("kubectl get ingresses -o yaml")).toEqual(["path"]);
  expect(faultsAfter("kubectl get ingresses,services,pods -o yaml")).toEqual([
    "path",
    "target",
    "selector",
    "protocol",
  ]);
});
