import { objectsIn, type TraceLine, type World } from "@workbook/engine";
import { casesFromIds, observe, rows, show } from "../../../authoring/steps.ts";
import { atTheEnd, fromTheStart, never } from "../../../checks/temporal.ts";
import { readerOf } from "../../../checks/objects.ts";
import { areReady } from "../../../checks/pod-lines.ts";
import type { Evidence, Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import type { Run } from "../../../model/run.ts";
import { onApi, sameApp } from "./on-api.ts";
import { SURGE_MAX, ROLLOUT_SECONDS_MAX, READY_MIN } from "./task.ts";

const REPLICAS = 5;
/** The rollout starts at this time, once scaling has finished. */
const ROLLOUT_MILLIS = 5000;

/** The replica counts that the prediction asks about. */
const REPLICA_COUNTS = ["3", "4", "5"];

const CHANGES: Readonly<Record<string, string>> = {
  image: "kubectl set image deployment/web web=workbook.example/web-app:2.0",
  replicas: "kubectl scale deployment web --replicas=6",
  memory: "kubectl set resources deployment web --requests=memory=64Mi",
  strategy: `kubectl patch deployment web -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":3}}}}'`,
  "own-label": "kubectl label deployment web team=shop",
};

const SHOW_SETS = show("kubectl get replicasets");

const DEFAULT_STRATEGY = '"strategy":{"rollingUpdate":{"maxSurge":"25%","maxUnavailable":"25%"}}';

const RUNS: readonly Run[] = [
  ...rows("limits", casesFromIds(REPLICA_COUNTS), (replicas) => [
    `kubectl patch deployment web -p '{"spec":{"replicas":${replicas},${DEFAULT_STRATEGY}}}'`,
    "sleep 2",
    "kubectl rollout restart deployment/web",
    "sleep 0.5",
    SHOW_SETS,
    observe("", ({ world }) => {
      const sizes = replicaSetsIn(world).map(({ spec }) => spec?.replicas ?? 0);
      return { fewest: Math.max(...sizes), most: sizes.reduce((sum, size) => sum + size, 0) };
    }),
  ]),
  ...rows("changes", CHANGES, (line) => [
    line,
    "sleep 1",
    SHOW_SETS,
    observe("rollout", ({ world }) => replicaSetsIn(world).length > 1),
  ]),
];

export const code: LabCode = {
  isSettled: (world) => areReady(world, "web", REPLICAS),
  faults: ({ replicas = REPLICAS }) => [
    {
      atMillis: 0,
      told: "scaled",
      steps: [{ background: `kubectl scale deployment web --replicas=${replicas}` }],
    },
    {
      atMillis: ROLLOUT_MILLIS,
      told: "rollout",
      steps: [{ background: "kubectl rollout restart deployment/web" }],
    },
  ],
  checks: {
    room: never(exceedsSurge),
    customers: never(tooFewReady),
    "in-time": atTheEnd(checkRolloutComplete),
    "same-app": fromTheStart(({ before }) => sameApp.judge(readerOf(before))),
  },
  onApi,
  runs: RUNS,
};

/** Returns the trace lines with this reason since the rollout began. */
function linesOfRollout({ lines, forkedAt }: Evidence, reason: string): readonly TraceLine[] {
  return lines.filter((line) => line.reason === reason && line.at >= forkedAt + ROLLOUT_MILLIS);
}

/** Fails if the old and the new ReplicaSet together ever ask for more Pods than fit. */
function exceedsSurge(evidence: Evidence): Failure | undefined {
  const { replicas = REPLICAS } = evidence.drawn;
  const allowed = replicas + SURGE_MAX;
  let total = replicas;
  for (const { at, facts } of linesOfRollout(evidence, "ReplicaSetScaled")) {
    total += Number(facts?.["to"]) - Number(facts?.["from"]);
    if (total > allowed) return { ...failed("room", { replicas, total, allowed }), at };
  }
  return undefined;
}

function tooFewReady(evidence: Evidence): Failure | undefined {
  const { replicas = REPLICAS } = evidence.drawn;
  const needed = READY_MIN[replicas] ?? replicas;
  const shortfall = linesOfRollout(evidence, "EndpointsWritten").find((line) => Number(line.facts?.["ready"]) < needed);
  if (shortfall === undefined) return undefined;
  return { ...failed("customers", { replicas, ready: Number(shortfall.facts?.["ready"]), needed }), at: shortfall.at };
}

interface DeploymentObject {
  readonly status?: { readonly updatedReplicas?: number; readonly readyReplicas?: number; readonly replicas?: number };
}

function webIn(world: World): DeploymentObject {
  return (objectsIn(world, { plural: "deployments", namespace: "default" })[0] as DeploymentObject | undefined) ?? {};
}

/** Old Pods count among `replicas` until they are gone. */
function checkRolloutComplete({ world, drawn }: Evidence): Failure | undefined {
  const { replicas = REPLICAS } = drawn;
  const { updatedReplicas = 0, readyReplicas = 0, replicas: all = 0 } = webIn(world).status ?? {};
  const isComplete = [updatedReplicas, readyReplicas, all].every((count) => count === replicas);
  return isComplete
    ? undefined
    : failed("in-time", { replicas, updated: updatedReplicas, seconds: ROLLOUT_SECONDS_MAX });
}

function failed(reason: string, facts: Failure["facts"]): Failure {
  return { kind: "failed", reason, facts, object: "deployment/web" };
}

function replicaSetsIn(world: World): readonly { readonly spec?: { readonly replicas?: number } }[] {
  return objectsIn(world, { plural: "replicasets", namespace: "default" }) as readonly {
    readonly spec?: { readonly replicas?: number };
  }[];
}
