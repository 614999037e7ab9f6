import type { Fault, World } from "@workbook/engine";
import { inPod, observe, stdoutIncludes, rows, show, SHOW_PODS, succeeded } from "../../../authoring/steps.ts";
import { nodeReadyStatus, withNodeMonitoring } from "../../../authoring/node-loss.ts";
import { startsIn } from "../../../checks/pod-lines.ts";
import { advance } from "../../../checks/unrecorded.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { podAt } from "../../../authoring/small-world.ts";
import type { Run } from "../../../model/run.ts";
import type { Seen, Step } from "../../../scenario/step.ts";

const KUBELET = "worker-1/kubelet";
const BLOCK_KUBELET_PORT: Fault = { kind: "reject", id: "wall", from: "control-plane", to: KUBELET };

/** The commands to try while the kubelet's port is blocked, each with its test for success. */
const COMMAND_TESTS: Readonly<Record<string, Test>> = {
  logs: [["kubectl logs web"], succeeded],
  "get-pods": [["kubectl get pods"], succeeded],
  exec: [["kubectl exec web -- hostname"], succeeded],
  delete: [
    ["kubectl delete pod web --wait=false", "sleep 60", SHOW_PODS],
    ({ world }) => podAt(world, "web").metadata === undefined,
  ],
  "port-forward": [["timeout 5 kubectl port-forward pod/web 8080"], stdoutIncludes("Forwarding")],
};

const NODE_TESTS: Readonly<Record<string, Test>> = {
  ready: [["sleep 120", show("kubectl get nodes")], ({ world }) => nodeReadyStatus(world, "worker-1") === "True"],
  "new-pod": [
    ["kubectl apply -f late.yaml", "sleep 10", SHOW_PODS],
    ({ world }) => podAt(world, "late").status?.phase === "Running",
  ],
  top: [["sleep 120", "kubectl top node worker-1"], succeeded],
  restart: [[inPod("web", "hang"), "sleep 60", SHOW_PODS], ({ recent }) => startsIn(recent, "web").length > 0],
};

/** The source and destination of the connections that each rule rejects. */
const FIREWALL_RULES: Readonly<Record<string, Pick<Extract<Fault, { readonly kind: "reject" }>, "from" | "to">>> = {
  "laptop-to-node": { from: "laptop", to: KUBELET },
  "node-to-server": { from: KUBELET, to: "control-plane" },
  "server-to-node": { from: "control-plane", to: KUBELET },
};

type Test = readonly [steps: readonly Step[], works: (seen: Seen) => boolean];

const RUNS: readonly Run[] = [
  ...rows("commands", COMMAND_TESTS, testWithPortBlocked, waitForMetrics),
  ...rows("node", NODE_TESTS, testWithPortBlocked, waitForMetrics),
  {
    start: waitForMetrics,
    steps: [
      ...Object.entries(FIREWALL_RULES).flatMap(([id, rule]): readonly Step[] => [
        { kind: "reject", id, ...rule },
        "kubectl logs web",
        { kind: "heal", id },
      ]),
      observe("wall", ({ results }) =>
        Object.keys(FIREWALL_RULES).filter((_, index) => results[index]?.exitCode !== 0),
      ),
    ],
  },
];

export const code: LabCode = {
  faults: ({ wallSeconds = 1 }) => [{ atMillis: wallSeconds * 1000, told: "wall", steps: [BLOCK_KUBELET_PORT] }],
  durationMillis: ({ wallSeconds = 1 }) => wallSeconds * 1000 + 4000,
  runs: RUNS,
};

/** Gives the Metrics Server time to measure the node. */
function waitForMetrics(world: World): World {
  return advance(withNodeMonitoring(world), { for: 10_000 });
}

function testWithPortBlocked([steps, works]: Test): readonly Step[] {
  return [BLOCK_KUBELET_PORT, ...steps, observe("", (seen) => (works(seen) ? "works" : "fails"))];
}
