import { expect, test } from "vitest";
import { grade, prepare } from "../grading/grade.ts";
import type { LabSpec } from "./spec.ts";
import { buildLab } from "./build.ts";
import { validateLabSpec } from "./validation/validate.ts";

const reads: NonNullable<LabSpec["reads"]> = {
  pod: { from: "pods", of: "cart" },
  address: { from: "pods", matches: String.raw`10\.244\.0\.3` },
  label: { from: "pods", matches: '"run":"cart"' },
  deleted: { from: "pods", matches: "Terminating|deletionTimestamp" },
  marked: { from: "pods", while: { object: "pod/shop", field: "metadata.labels.mark", equals: "on" } },
  event: { from: "events", matches: "Pulled" },
  log: { from: "log", of: "cart", matches: "Starting up" },
  missing: { from: "exec", matches: "executable file not found" },
  request: { from: "request", of: "10.244.0.2", matches: String.raw`> 10\.244\.0\.3:\d+$` },
  arp: { from: "arp", of: "shop" },
  pause: { from: "processes", of: "worker-1", matches: "pause" },
  containers: { from: "containers", while: { command: "ssh worker-1 crictl ps", contains: "cart" } },
  file: { from: "/etc/resolv.conf", of: "shop" },
  directory: { from: "/etc/cni/*", matches: "conflist" },
};

const spec: LabSpec = {
  answer: "commands",
  cluster: { nodes: [{ name: "worker-1", images: "all" }] },
  setUp: [
    "kubectl run shop --image=nginx:alpine",
    "sleep 2",
    "kubectl run cart --image=traefik/whoami -- --port 8080",
    "sleep 2",
    "ssh worker-1 ip neigh",
  ],
  mayChange: "anything",
  reads,
  checks: [
    ...Object.keys(reads).map((id) => ({ id, conditions: [{ read: id }] })),
    { id: "last", conditions: [{ holds: '"log" in last.reads' }] },
  ],
};
const lab = buildLab({ id: "test/reads", spec, start: {}, solution: { files: {}, answers: {}, commands: [] } });
const prepared = prepare(lab);

function passes(id: string, commands: readonly string[]): boolean | undefined {
  const report = grade(lab, { files: {}, answers: {}, commands }, { prepared });
  return report.findings.find((finding) => finding.id === id)?.passed;
}

const MARK = "kubectl label pod shop mark=on";
const UNMARK = "kubectl label pod shop mark-";

test.each([
  ["pod", "kubectl get pods"],
  ["pod", "kubectl get po -o name | wc -l"],
  ["pod", "echo $(kubectl describe pod cart | head -1)"],
  ["pod", "kubectl get --raw /api/v1/namespaces/default/pods/cart"],
  ["address", "kubectl get pods -o wide"],
  ["address", "kubectl get pod cart -o jsonpath={.status.podIP}"],
  ["pod", "kubectl get pods -o custom-columns=NAME:.metadata.name"],
  ["address", "kubectl get pods -o jsonpath='{range .items[*]}{.metadata.name} {.status}{end}'"],
  ["label", "kubectl get pods --show-labels"],
  ["deleted", "kubectl get pods -w &", "sleep 1", "kubectl delete pod cart", "sleep 1"],
  ["marked", `${MARK}; kubectl get pods; ${UNMARK}`],
  ["event", "kubectl describe pod shop"],
  ["event", "kubectl events"],
  ["log", "kubectl logs cart | awk '{ print $1 }'"],
  ["log", "timeout 2 kubectl logs -f cart"],
  ["missing", "kubectl exec cart -- sleep 1"],
  ["request", "kubectl exec shop -- curl -so /dev/null 10.244.0.3:8080"],
  ["request", "kubectl exec -it shop -- sh", "wget -qO- 10.244.0.3:8080"],
  ["arp", "kubectl exec shop -- ping -c 1 10.244.0.3", "kubectl exec shop -- arp -n"],
  ["arp", "kubectl exec -it shop -- sh", "ping -c 1 10.244.0.3", "ip -4 n | cut -c 1-5"],
  ["arp", "kubectl exec shop -- cat /proc/net/arp"],
  ["pause", "ssh worker-1", "sudo pgrep pause"],
  ["pause", "ssh worker-1 timeout 3 /usr/bin/lsns"],
  ["containers", "ssh $(kubectl get pod cart -o jsonpath={.spec.nodeName}) crictl ps -q"],
  ["file", "kubectl exec shop -- grep search /etc/resolv.conf"],
  ["file", "kubectl exec shop -- sh -c 'cd /etc; head -1 < resolv.conf'"],
  ["directory", "ssh worker-1 ls /etc/cni/net.d"],
  ["last", "kubectl logs cart", "sleep 3"],
])("%s is read by %j", (id, ...commands) => {
  expect(passes(id, commands)).toBe(true);
});

test.each([
  ["pod", "kubectl get pods > /dev/null"],
  ["pod", "kubectl get pod shop; echo cart"],
  ["pod", "kubectl logs cart"],
  ["pod", "kubectl label pod cart a=b"],
  ["address", "kubectl get pods; echo 10.244.0.3"],
  ["address", "kubectl get pods -o name"],
  ["address", "kubectl get pods -o jsonpath='{.items[*].metadata.name}'"],
  ["event", "kubectl get events -o jsonpath=Pulled"],
  ["pause", "ssh worker-1 'ps; echo 1 /pause'"],
  ["pause", "ssh worker-1 pgrep nginx"],
  ["label", "kubectl get pods"],
  ["deleted", "kubectl delete pod cart"],
  ["marked", `kubectl get pods; ${MARK}`],
  ["marked", MARK, `${UNMARK}; kubectl get pods`],
  ["log", "kubectl logs cart --tail=0; echo Starting up"],
  ["log", "kubectl logs shop"],
  ["missing", "kubectl exec shop -- sh -c 'echo executable file not found >&2; exit 127'"],
  ["request", "kubectl exec shop -- curl -sS 10.244.0.3:80"],
  ["request", "ssh worker-1 curl -sS 10.244.0.3:8080"],
  ["arp", "ssh worker-1 arp -n"],
  ["arp", "kubectl exec shop -- ip route"],
  ["pause", String.raw`ssh worker-1 "printf '1 /pause\n'"`],
  ["pause", "kubectl exec shop -- ps"],
  ["containers", "kubectl delete pod cart", "ssh worker-1 crictl ps"],
  ["file", "kubectl exec shop -- curl -sS localhost"],
  ["last", "kubectl logs cart", "kubectl get pods"],
])("%s is not read by %j", (id, ...commands) => {
  expect(passes(id, commands)).toBe(false);
});

test.each<[Partial<LabSpec>, string]>([
  [{ reads: { ...reads, pod: { from: "podz" } } }, "reads.pod.from"],
  [{ reads: { ...reads, pod: [{ from: "pods", matches: "(" }] } }, "reads.pod.0.matches"],
  [{ reads: { ...reads, pod: { from: "pods", while: { holds: "1 +" } } } }, "reads.pod.while.holds"],
  [{ checks: [{ id: "one", conditions: [{ read: "nothing" }] }] }, "checks.0.conditions.0.read"],
])("mistake %# is refused", (change, place) => {
  const errors = validateLabSpec({ ...spec, ...change }, { files: [], hasCode: false });
  expect(errors.map(({ path }) => path.join("."))).toEqual([place]);
});
