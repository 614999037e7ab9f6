import { type Fault, view, type World } from "@workbook/engine";
import { observe, show, SHOW_PODS, timeUntil } from "../../../authoring/steps.ts";
import { atTheEnd } from "../../../checks/temporal.ts";
import {
  nodeOfFirstPod,
  countReadyElsewhere,
  nodeReadyStatus,
  SETTLED_MILLIS,
  WATCH_NODES,
  withNodeMonitoring,
} from "../../../authoring/node-loss.ts";
import { areReady, podNamesOf } from "../../../checks/pod-lines.ts";
import type { Evidence, Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import type { Run } from "../../../model/run.ts";
import type { Seen } from "../../../scenario/step.ts";
import { DEADLINE_SECONDS, onApi } from "./on-api.ts";

/** The node comes back after this time, or never. */
const OUTAGE_MILLIS = 100_000;

const RUNS: readonly Run[] = [
  {
    start: withNodeMonitoring,
    steps: [
      (observation) => [{ kind: "crash-host", host: lostNode(observation) }],
      ...timeUntil("noticed", (observation) => nodeReadyStatus(observation.world, lostNode(observation)) !== "True"),
      show("kubectl get nodes"),
      ...timeUntil(
        "replaced",
        (observation) => countReadyElsewhere(observation.world, "web", lostNode(observation)) === 1,
      ),
      SHOW_PODS,
      observe("how", (observation) =>
        podNamesOf(observation.world, "web").includes(podNamesOf(observation.start, "web")[0] ?? "") ? "moved" : "new",
      ),
    ],
  },
];

export const code: LabCode = {
  isSettled: (world) => areReady(world, "web", 1),
  faults: ({ back = 0 }, world) => [
    { atMillis: 0, steps: [{ faults: WATCH_NODES }] },
    { atMillis: SETTLED_MILLIS, told: "lost", steps: [() => [hostFault(world, "crash-host")]] },
    ...(back === 1
      ? [{ atMillis: SETTLED_MILLIS + OUTAGE_MILLIS, told: "back", steps: [() => [hostFault(world, "boot-host")]] }]
      : []),
  ],
  limits: { within: { replace: DEADLINE_SECONDS } },
  checks: {
    sooner: atTheEnd(({ world, before, drawn }) => {
      const isAvailable =
        drawn["back"] === 1 || countReadyElsewhere(world, "web", nodeOfFirstPod(before, "web"), before) > 0;
      return isAvailable ? checkNoSparePod(before) : failed("sooner");
    }),
    patient: atTheEnd(({ world, before, drawn }) => {
      const [originalPod = ""] = podNamesOf(before, "web");
      return drawn["back"] !== 1 || podNamesOf(world, "web").includes(originalPod) ? undefined : failed("patient");
    }),
  },
  onApi,
  runs: RUNS,
  diagnoses: [
    {
      reason: "other-taint",
      checks: ["sooner"],
      fits: (evidence, { reason }) => reason === "sooner" && toleratesOnlyNotReady(evidence),
    },
  ],
};

function hostFault(world: World, kind: "crash-host" | "boot-host"): Fault {
  return { kind, host: nodeOfFirstPod(world, "web") };
}

function checkNoSparePod(world: World): Failure | undefined {
  const webPods = podNamesOf(world, "web");
  const hasSpare = view(world).pods.some(({ namespace, name }) => namespace === "default" && !webPods.includes(name));
  return hasSpare ? failed("sooner/spare") : undefined;
}

function failed(reason: string): Failure {
  return { kind: "failed", reason, facts: {} };
}

/**
 * A node without heartbeats is tainted `unreachable`. The `not-ready` taint is for a node that reports a problem
 * itself.
 */
function toleratesOnlyNotReady({ submission }: Evidence): boolean {
  const text = submission.files["web.yaml"] ?? "";
  return text.includes("node.kubernetes.io/not-ready") && !text.includes("node.kubernetes.io/unreachable");
}

function lostNode(observation: Seen): string {
  return nodeOfFirstPod(observation.start, "web");
}
