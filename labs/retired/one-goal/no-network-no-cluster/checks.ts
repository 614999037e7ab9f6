import { type Fault, trafficOf, view, type World } from "@workbook/engine";
import { observe, show, SHOW_PODS } from "../../../authoring/steps.ts";
import { atTheEnd, behavior } from "../../../checks/temporal.ts";
import { sameApps } from "../../../checks/same-app.ts";
import type { Evidence, Failure, Judgement } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { outputOf } from "../../../checks/goals.ts";
import type { Run } from "../../../model/run.ts";
import { diagnoses } from "./diagnoses.ts";

const NODES = ["worker-1", "worker-2", "worker-3"] as const;
const REPLICAS = 3;
const CLIENT = "client";
const CLIENT_MILLIS = 80_000;

const RUNS: readonly Run[] = [
  {
    steps: [
      "sleep 10",
      show("kubectl get nodes"),
      "kubectl describe node worker-1 | grep -i network",
      observe("missing", ({ stdout }) => (stdout.includes("network not ready") ? "network" : "kubelet")),
      SHOW_PODS,
      observe("web", ({ world }) =>
        view(world).pods.some((pod) => pod.owner?.startsWith("ReplicaSet/web-") === true && pod.node !== undefined)
          ? "creating"
          : "pending",
      ),
    ],
  },
];

export const code: LabCode = {
  faults: () => [
    // A graded world runs no node lifecycle controller by default. This lab needs it to remove the nodes' taint.
    { atMillis: 0, steps: [{ kind: "restart", process: "control-plane/node-lifecycle-controller" }] },
    { atMillis: CLIENT_MILLIS, told: "client", steps: [CLIENT_FAULT] },
  ],
  checks: {
    "nodes-ready": atTheEnd(({ world }) => {
      const ready = view(world).nodes.filter((node) => node.isReady).length;
      return ready === NODES.length ? undefined : failed("nodes-ready", { ready });
    }),
    "web-runs": atTheEnd(({ world }) => {
      const ready = view(world).pods.filter(
        (pod) => pod.owner?.startsWith("ReplicaSet/web-") === true && pod.isReady,
      ).length;
      return ready === REPLICAS ? undefined : failed("web-runs", { ready });
    }),
    "web-answers": behavior(checkWebResponds),
    "same-app": sameApps("same-app", [
      { deployment: "web", replicas: REPLICAS, image: "workbook.example/web-app", service: "web" },
    ]),
  },
  runs: RUNS,
  diagnoses,
};

const CLIENT_FAULT: Fault = {
  kind: "traffic",
  client: {
    name: CLIENT,
    to: { service: "default/web" },
    exchange: { kind: "http", port: 8080, path: "/" },
    ratePerSecond: 20,
  },
};

function failed(reason: string, facts: Failure["facts"]): Failure {
  return { kind: "failed", reason, facts, object: "daemonset/network -n kube-system" };
}

function checkWebResponds({ world, isOver }: Evidence): Judgement {
  if (!isOver) return { kind: "undecided" };
  const tally = trafficOf(world, CLIENT);
  const requests = tally?.requests ?? 0;
  const responses = requests - (tally?.failed ?? 0);
  if (requests === 0 || responses !== requests) return failed("web-answers", { asked: requests, answered: responses });
  return checkPodCidrs(world) ?? { kind: "passed" };
}

/** The Pods of web may all be on one node, so a response does not show that the others are configured correctly. */
function checkPodCidrs(world: World): Failure | undefined {
  const [wrong] = NODES.map((node, index) => ({ node, cidr: `10.244.${index}.0/24` })).filter(
    ({ node, cidr }) => !outputOf(world, [`ssh ${node} 'cat /etc/cni/net.d/*'`]).includes(cidr),
  );
  return wrong === undefined ? undefined : failed("web-answers/cidr", wrong);
}
