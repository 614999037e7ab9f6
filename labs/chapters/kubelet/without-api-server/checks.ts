import { type Fault, objectsIn, type World } from "@workbook/engine";
import { observe, show } from "../../../authoring/steps.ts";
import { atMoment, atTheEnd } from "../../../checks/temporal.ts";
import type { Drawn, Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { podAt } from "../../../authoring/small-world.ts";
import type { Run } from "../../../model/run.ts";
import { containersOn } from "../containers.ts";
import { outputOf } from "../../../checks/goals.ts";
import { phrase } from "../../../model/phrase.ts";
import { hasWritten } from "../../../checks/learner-writes.ts";

const NODE = "worker-1";
const MANIFESTS = "/etc/kubernetes/manifests";
const API_SERVER = "control-plane/kube-apiserver";

/**
 * The API server stops first, so that it is unreachable when the node has rebooted. `told` is the key of the fault's
 * text.
 */
const OUTAGE_FAULTS: readonly { readonly atMillis: number; readonly told: string; readonly fault: Fault }[] = [
  { atMillis: 0, told: "silence", fault: { kind: "kill", process: API_SERVER } },
  { atMillis: 1000, told: "off", fault: { kind: "crash-host", host: NODE } },
  { atMillis: 3000, told: "on", fault: { kind: "boot-host", host: NODE } },
];
/** How long the API server is down. This is enough for the kubelet to start any static Pods. */
const OUTAGE_MILLIS = 24_000;
/** By this time after the outage began, the kubelet has reconnected to the API server. */
const RECONNECTED_MILLIS = 60_000;

const LIST_CONTAINERS = `ssh ${NODE} crictl ps`;

const RUNS: readonly Run[] = [
  {
    steps: [
      show(LIST_CONTAINERS),
      ...OUTAGE_FAULTS.map(({ fault }) => fault),
      `sleep ${OUTAGE_MILLIS / 1000}`,
      LIST_CONTAINERS,
      observe("reboot", ({ stdout }) => ["plain", "legacy"].filter((name) => stdout.includes(` ${name} `))),
    ],
  },
  {
    steps: [
      show(LIST_CONTAINERS),
      `kubectl delete pod legacy-${NODE} --wait=false`,
      "sleep 10",
      LIST_CONTAINERS,
      observe("mirror", ({ lines, stdout }) => {
        if (!lines.some(({ reason }) => reason === "ContainerExited")) return "unnoticed";
        return stdout.includes(" legacy ") ? "restarted" : "ended";
      }),
    ],
  },
];

export const code: LabCode = {
  faults: (drawn) => [
    ...OUTAGE_FAULTS.map(({ atMillis, told, fault }) => ({
      atMillis: outageStartMillis(drawn) + atMillis,
      told,
      steps: [fault],
    })),
    {
      atMillis: outageStartMillis(drawn) + OUTAGE_MILLIS,
      told: "back",
      steps: [{ kind: "restart", process: API_SERVER }],
    },
    {
      atMillis: outageStartMillis(drawn) + RECONNECTED_MILLIS,
      told: "deleted",
      steps: [{ background: `kubectl delete pod web-${NODE} --wait=false` }],
    },
  ],
  durationMillis: (drawn) => outageStartMillis(drawn) + RECONNECTED_MILLIS + 10_000,
  checks: {
    alone: atMoment(
      ({ drawn }) => outageStartMillis(drawn) + OUTAGE_MILLIS,
      ({ world, before }) => checkContainerRuns(world, "web", "alone") ?? checkMirrorImage(before),
    ),
    stays: atTheEnd(({ world }) => checkContainerRuns(world, "web", "stays")),
    "legacy-gone": atTheEnd(({ world }) =>
      containersOn(world, NODE).includes("legacy") || podAt(world, `legacy-${NODE}`).metadata !== undefined
        ? { kind: "failed", reason: "legacy-gone", facts: {} }
        : checkNoOtherStaticPod(world),
    ),
  },
  runs: RUNS,
  diagnoses: [
    {
      reason: "ordinary",
      checks: ["alone", "stays"],
      misconception: "kubelet/remembers-its-pods",
      fits: ({ before }) => podAt(before, "web").metadata !== undefined,
    },
    { reason: "legacy-gone/renamed", checks: ["legacy-gone"], fits: ({ before }) => isLegacyRenamed(before) },
    {
      reason: "mirror-deleted",
      checks: ["legacy-gone"],
      misconception: "kubelet/mirror-is-the-pod",
      fits: (evidence, { reason }) => reason === "legacy-gone" && hasWritten(evidence, /^delete Pod \S+\/legacy/),
    },
  ],
};

function outageStartMillis({ silenceSeconds = 1 }: Drawn): number {
  return silenceSeconds * 1000;
}

function isLegacyRenamed(world: World): boolean {
  const files = outputOf(world, [`ssh ${NODE} 'grep -l "name: legacy" ${MANIFESTS}/*'`]);
  return files.startsWith(MANIFESTS) && !files.split("\n").includes(`${MANIFESTS}/legacy.yaml`);
}

function checkContainerRuns(world: World, name: string, reason: string): Failure | undefined {
  const names = containersOn(world, NODE);
  if (names.includes(name)) return undefined;
  return { kind: "failed", reason, facts: { running: names.length > 0 ? names : phrase("nothing") } };
}

/** A renamed copy of legacy still runs the workload. */
function checkNoOtherStaticPod(world: World): Failure | undefined {
  const other = objectsIn(world, { plural: "pods", namespace: "default" }).find(
    ({ metadata: { name, annotations = {} } }) =>
      "kubernetes.io/config.mirror" in annotations && name !== `web-${NODE}`,
  );
  return other === undefined
    ? undefined
    : { kind: "failed", reason: "legacy-gone/other", facts: { pod: other.metadata.name } };
}

/** The mirror Pod shows what the kubelet has read from its manifest. */
function checkMirrorImage(before: World): Failure | undefined {
  const images = outputOf(before, ["sleep 5", `kubectl get pod web-${NODE} -o jsonpath='{.spec.containers[*].image}'`]);
  return images === "workbook.example/web-app:1.0"
    ? undefined
    : { kind: "failed", reason: "alone/other-pod", facts: { images } };
}
