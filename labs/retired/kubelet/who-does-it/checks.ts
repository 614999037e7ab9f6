import type { TraceLine } from "@workbook/engine";
import { APPLY_STARTER, observeEach, SCENARIO } from "../../../authoring/steps.ts";
import { areReady, podNamesOf } from "../../../checks/pod-lines.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import type { Run } from "../../../model/run.ts";
import type { Seen } from "../../../scenario/step.ts";

/** Enough time for the kubelet to detect a hung container, kill it and restart it. */
const RESTART_MILLIS = 20_000;

type LineMatcher = (line: TraceLine) => boolean;

function isCallTo(call: string): LineMatcher {
  return (line) => line.facts?.["call"] === call;
}

function hasReason(reason: string): LineMatcher {
  return (line) => line.reason === reason;
}

function isWriteOf(kind: string, verb: string): LineMatcher {
  return (line) => line.object?.kind === kind && line.facts?.["verb"] === verb;
}

/** For each duty, matches the trace line in which a component performs it. */
const DUTIES: Readonly<Record<"begin" | "live" | "around", Readonly<Record<string, LineMatcher>>>> = {
  begin: {
    pull: isCallTo("PullImage"),
    address: hasReason("CniCalled"),
    place: hasReason("PodAssumed"),
    start: hasReason("ContainerStarted"),
    sandbox: isCallTo("RunPodSandbox"),
  },
  live: {
    signal: hasReason("SignalSent"),
    ask: hasReason("ProbeResultChanged"),
    renew: isWriteOf("Lease", "update"),
    decide: hasReason("Killing"),
    report: isWriteOf("Pod", "patch status"),
  },
  around: {
    replace: (line) => isWriteOf("Pod", "create")(line) && line.object?.namespace === "default",
    rules: hasReason("ProxyRulesSynced"),
    remove: (line) => line.reason === "ObjectDeleted" && line.object?.kind === "Pod",
    list: hasReason("EndpointsWritten"),
  },
};

const RUNS: readonly Run[] = [
  {
    start: "opened",
    steps: [
      APPLY_STARTER,
      SCENARIO,
      ...Object.entries(DUTIES).flatMap(([question, duties]) =>
        observeEach(
          `${question}/*`,
          duties,
          (matches, seen) => responsibleComponent(firstLine(matches, seen)),
          firstLine,
        ),
      ),
    ],
  },
];

export const code: LabCode = {
  isSettled: (world) => areReady(world, "shop", 1),
  faults: ({ hangSeconds = 5 }) => [
    {
      atMillis: hangSeconds * 1000,
      told: "hangs",
      steps: [
        ({ world }) => [
          { kind: "container", namespace: "default", pod: podNamesOf(world, "shop")[0] ?? "", change: "hang" },
        ],
      ],
    },
    {
      atMillis: hangSeconds * 1000 + RESTART_MILLIS,
      told: "deleted",
      steps: [{ background: "kubectl delete pods -l app=shop --wait=false" }],
    },
  ],
  durationMillis: ({ hangSeconds = 5 }) => hangSeconds * 1000 + RESTART_MILLIS + 7000,
  runs: RUNS,
};

/** Returns the component that caused a line: its actor or, for a line of the API server, the requesting user. */
function responsibleComponent(line: TraceLine | undefined): string {
  const program = line?.actor.split("/")[1] ?? "";
  const user = String(line?.facts?.["user"] ?? "");
  if (line?.reason === "CniCalled") return "network-plugin";
  if (program === "containerd") return "runtime";
  if (program === "kube-proxy") return "kube-proxy";
  return program === "kubelet" || user.startsWith("system:node:") ? "kubelet" : "control-plane";
}

function firstLine(matches: LineMatcher, { lines }: Seen): TraceLine | undefined {
  return lines.find(matches);
}
