import { objectAt, type TraceLine, type World } from "@workbook/engine";
import { disconnect, observe, rows, SHOW_PODS } from "../../../authoring/steps.ts";
import { atTheEnd } from "../../../checks/temporal.ts";
import { exec } from "../../../checks/unrecorded.ts";
import type { Evidence, Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import type { Run } from "../../../model/run.ts";
import { phrase } from "../../../model/phrase.ts";
import type { Seen, Step } from "../../../scenario/step.ts";

const SCHEDULER = "control-plane/kube-scheduler";

const CREATE_POD: readonly Step[] = ["kubectl apply -f pod.yaml", "sleep 10", SHOW_PODS];

const KUBELETS = ["worker-1/kubelet", "worker-2/kubelet"];

const API = "control-plane/kube-apiserver";

const ETCD = "control-plane/etcd";

/** The pairs of components to disconnect, in both directions. */
const PAIRS: Readonly<Record<string, readonly [readonly string[], readonly string[]]>> = {
  "scheduler-kubelet": [[SCHEDULER], KUBELETS],
  "scheduler-api": [[SCHEDULER], [API]],
  "scheduler-etcd": [[SCHEDULER], [ETCD]],
  "kubelet-api": [KUBELETS, [API]],
  "kubelet-etcd": [KUBELETS, [ETCD]],
};

const RUNS: readonly Run[] = [
  { start: withoutPod, steps: [...CREATE_POD, observe("steps", stageOrder)] },
  // A connection is needed if the Pod does not start without it.
  ...rows(
    "connections",
    PAIRS,
    (pair) => [
      disconnect(...pair),
      ...CREATE_POD,
      observe("", ({ world }) => podIn(world)?.status?.phase !== "Running"),
    ],
    withoutPod,
  ),
];

export const code: LabCode = {
  faults: ({ bindSeconds = 3 }) => [
    {
      atMillis: 0,
      told: "no-scheduler",
      steps: [{ kind: "kill", process: SCHEDULER }, { background: RECREATE_POD }],
    },
    {
      atMillis: bindSeconds * 1000,
      told: "bind",
      steps: [{ background: "kubectl create -f binding.yaml" }],
    },
  ],
  durationMillis: ({ bindSeconds = 3 }) => bindSeconds * 1000 + 20_000,
  checks: {
    "bound-by-hand": atTheEnd(checkBound),
    runs: atTheEnd(checkRunning),
  },
  runs: RUNS,
};

/** Recreates the Pod while the scheduler is stopped. */
const RECREATE_POD = "kubectl replace --force -f pod.yaml";

interface BoundPod {
  readonly spec?: { readonly nodeName?: string };
  readonly status?: { readonly phase?: string };
}

function podIn(world: World): BoundPod | undefined {
  return objectAt(world, { plural: "pods", namespace: "default", name: "web" }) as BoundPod | undefined;
}

function checkBound({ world }: Evidence): Failure | undefined {
  const node = podIn(world)?.spec?.nodeName ?? "";
  if (node === "worker-2") return undefined;
  return {
    kind: "failed",
    reason: node === "" ? "bound-by-hand" : "bound-by-hand/other-node",
    facts: { node },
    object: "pod/web",
  };
}

function checkRunning({ world }: Evidence): Failure | undefined {
  const phase = podIn(world)?.status?.phase ?? phrase("gone");
  return phase === "Running" ? undefined : { kind: "failed", reason: "runs", facts: { phase }, object: "pod/web" };
}

function withoutPod(world: World): World {
  return exec(world, "kubectl delete pod web").world;
}

function stageOrder({ lines }: Seen): readonly string[] {
  const isWrite = (line: TraceLine, user: string, verb: string): boolean =>
    line.object?.name === "web" && String(line.facts?.["user"]).startsWith(user) && line.facts?.["verb"] === verb;
  const stages: readonly (readonly [string, TraceLine | undefined])[] = [
    ["created", lines.find((line) => isWrite(line, "kubernetes-admin", "create"))],
    ["scored", lines.find((line) => line.reason === "PodAssumed")],
    ["bound", lines.find((line) => isWrite(line, "system:kube-scheduler", "create binding"))],
    ["sandbox", lines.find((line) => line.facts?.["call"] === "RunPodSandbox")],
    ["pulled", lines.find((line) => line.reason === "Pulled")],
    ["started", lines.find((line) => line.reason === "Started")],
    ["reported", lines.findLast((line) => isWrite(line, "system:node:", "patch status"))],
  ];
  return stages.toSorted(([, a], [, b]) => (a?.id ?? 0) - (b?.id ?? 0)).map(([step]) => step);
}
