import { type Fault, objectAt, objectsIn, type World } from "@workbook/engine";
import { observe, show } from "../../../authoring/steps.ts";
import { hasSeen } from "../../../checks/has-seen.ts";
import { atMoment, atTheEnd } from "../../../checks/temporal.ts";
import { areReady } from "../../../checks/pod-lines.ts";
import type { Diagnosis, Drawn, Evidence, Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import type { Run } from "../../../model/run.ts";

/** A worker must be ready this soon after a message arrives. KEDA polls every 30 s by default. */
const SCALE_UP_SECONDS = 45;
/** The time from a message's arrival until the worker has processed it. */
const PROCESSING_SECONDS = 60;
/** The last worker must be gone this soon after the queue empties. */
const SCALE_DOWN_SECONDS = 120;

const RUNS: readonly Run[] = [
  {
    steps: [
      "kubectl autoscale deployment worker --cpu=50% --max=5",
      "kubectl scale deployment worker --replicas=0",
      setQueueLength(1),
      "sleep 60",
      show("kubectl get hpa,deployments"),
      observe("wakes", ({ world }) => (replicasOf(world) === 0 ? "nobody" : "hpa")),
    ],
  },
];

export const code: LabCode = {
  isSettled: (world) => replicasOf(world) === 0,
  faults: (drawn) => {
    const { message, done } = timesOf(drawn);
    return [
      { atMillis: message * 1000, told: "message", steps: [setQueueLength(1)] },
      { atMillis: (message + SCALE_UP_SECONDS) * 1000, steps: [] },
      {
        atMillis: done * 1000,
        told: "done",
        steps: [({ world }) => [{ faults: areReady(world, "worker", 0) ? [] : [setQueueLength(0)] }]],
      },
    ];
  },
  durationMillis: (drawn) => (timesOf(drawn).done + SCALE_DOWN_SECONDS) * 1000,
  checks: {
    tried: atTheEnd(hasSeen("tried", /must be greater than or equal to 1/)),
    sleeps: atMoment(({ drawn }) => timesOf(drawn).message * 1000, scaledToZero),
    "wakes-up": atMoment(
      ({ drawn }) => (timesOf(drawn).message + SCALE_UP_SECONDS) * 1000,
      ({ world }) =>
        areReady(world, "worker", 0) || pollsTooSeldom(scalerIn(world)) ? failed("wakes-up", {}) : undefined,
    ),
    "sleeps-again": atTheEnd(({ world }) => {
      const replicas = replicasOf(world);
      if (replicas !== 0) return failed("sleeps-again", { replicas });
      return isCooldownTooLong(scalerIn(world)) ? failed("sleeps-again", { replicas: 1 }) : undefined;
    }),
  },
  runs: RUNS,
  diagnoses: [
    diagnosis("sleeps/cpu", "autoscaling/cpu-wakes-from-zero", ({ triggers = [] }) =>
      triggers.some(({ type }) => type === "cpu"),
    ),
    diagnosis("sleeps/nothing", "", ({ triggers }) => triggers === undefined),
    diagnosis("sleeps/minimum", "", ({ minReplicaCount = 0 }) => minReplicaCount > 0),
    diagnosis("wakes-up/seldom", "", ({ pollingInterval = 30 }) => pollingInterval > 30),
    diagnosis(
      "sleeps-again/cooldown",
      "autoscaling/shrinks-at-once",
      (scaler) => isCooldownTooLong(scaler) || (scaler.cooldownPeriod ?? 0) >= SCALE_DOWN_SECONDS,
    ),
  ],
};

function timesOf({ messageSeconds = 0 }: Drawn): { readonly message: number; readonly done: number } {
  return { message: messageSeconds, done: messageSeconds + PROCESSING_SECONDS };
}

function setQueueLength(count: number): Fault {
  return {
    kind: "container",
    namespace: "default",
    pod: "queue",
    change: `write /usr/share/nginx/html/state.json {"waiting": ${count}}`,
  };
}

function failed(reason: string, facts: Failure["facts"]): Failure {
  return { kind: "failed", reason, facts };
}

interface DeploymentObject {
  readonly spec?: { readonly replicas?: number };
}

function replicasOf(world: World): number {
  const found = objectAt(world, { plural: "deployments", namespace: "default", name: "worker" }) as
    | DeploymentObject
    | undefined;
  return found?.spec?.replicas ?? Number.NaN;
}

function scaledToZero({ world }: Evidence): Failure | undefined {
  const replicas = replicasOf(world);
  return replicas === 0 ? undefined : failed("sleeps", { replicas });
}

interface ScaledObjectSpec {
  readonly scaleTargetRef?: { readonly name: string };
  readonly minReplicaCount?: number;
  readonly pollingInterval?: number;
  readonly cooldownPeriod?: number;
  readonly triggers?: readonly { readonly type: string }[];
}

function scalerIn(world: World): ScaledObjectSpec {
  const query = { group: "keda.sh", plural: "scaledobjects", namespace: "default" };
  const scaledObjects = objectsIn(world, query) as readonly { readonly spec?: ScaledObjectSpec }[];
  return scaledObjects.find(({ spec }) => spec?.scaleTargetRef?.name === "worker")?.spec ?? {};
}

/** At worst, the message arrives just after a poll, and the Pod still has to start. */
function pollsTooSeldom({ pollingInterval = 30 }: ScaledObjectSpec): boolean {
  return pollingInterval >= SCALE_UP_SECONDS;
}

/** At worst, the work ends just after a poll. KEDA scales down at the first poll after the cooldown. */
function isCooldownTooLong({ pollingInterval = 30, cooldownPeriod = 300, triggers }: ScaledObjectSpec): boolean {
  const interval = Math.max(pollingInterval, 1);
  return triggers !== undefined && Math.ceil(cooldownPeriod / interval) * interval > SCALE_DOWN_SECONDS;
}

function diagnosis(reason: string, misconception: string, fits: (scaler: ScaledObjectSpec) => boolean): Diagnosis {
  const [check] = reason.split("/");
  return {
    reason,
    // A cause that prevents the first scale-down to zero also prevents the second.
    checks: check === "sleeps" ? [check, "sleeps-again"] : [check],
    ...(misconception === "" ? {} : { misconception }),
    fits: ({ before }) => fits(scalerIn(before)),
  };
}
