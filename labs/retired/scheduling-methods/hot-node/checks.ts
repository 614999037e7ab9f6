import type { TraceLine, World } from "@workbook/engine";
import { exec } from "../../../checks/fork.ts";
import { casesFromIds, observe, rows, show, SHOW_PODS } from "../../../authoring/steps.ts";
import { always, atTheEnd } from "../../../checks/temporal.ts";
import { areRunning, podsOf } from "../../../checks/pod-lines.ts";
import { placedPods } from "../../../checks/scheduling.ts";
import { templateOf } from "../../../checks/template.ts";
import type { Evidence, Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { nodeOf } from "../../../authoring/small-world.ts";
import type { Run } from "../../../model/run.ts";
import type { Seen } from "../../../scenario/step.ts";

const BUSY_APPS = ["render", "encode"] as const;

/** Metrics are collected every 15 seconds, so after this time they reflect the current Pods. */
const METRICS_DELAY_MILLIS = 40_000;
/** The descheduler's interval, and time for a new Pod. */
const DESCHEDULED_MILLIS = 310_000;

/** A node counts as hot from this CPU usage on. Two busy apps reach it, and one does not. */
const HOT_PERCENT = 80;
/** The millicores that each app uses when it is not throttled. */
const FULL_SPEED_MILLI = 2000;

const RUNS: readonly Run[] = [
  ...rows(
    "places",
    { "default-scheduler": "guest-of-default-scheduler", "load-aware": "guest-of-my-scheduler" },
    (pod) => [
      `sleep ${METRICS_DELAY_MILLIS / 1000}`,
      "kubectl apply -f guests.yaml",
      "sleep 3",
      show("kubectl top nodes"),
      show(`kubectl get pod ${pod} -o wide`),
      observe("to", ({ world }) => nodeOf(world, pod)),
    ],
  ),
  ...rows("places", casesFromIds(["by-requests", "by-use"]), (policy) => [
    `kubectl apply -f ${policy}.yaml`,
    `sleep ${DESCHEDULED_MILLIS / 1000}`,
    SHOW_PODS,
    observe("from", (seen) => nodeOf(seen.start, evictionIn(seen)?.object?.name ?? ""), evictionIn),
    observe("to", (seen) => String(placementIn(seen)?.facts?.["node"]), placementIn),
  ]),
];

export const code: LabCode = {
  isSettled: (world) => BUSY_APPS.every((app) => podsOf(world, app).length === 1 && areRunning(world, app, 1)),
  faults: ({ app = 0 }) => [
    {
      atMillis: METRICS_DELAY_MILLIS,
      told: `anew-${app}`,
      steps: [{ background: `kubectl delete pods -l app=${BUSY_APPS[app] ?? ""} --wait=false` }],
    },
  ],
  checks: {
    cool: always(checkNoHotNode),
    "full-speed": atTheEnd(checkFullSpeed),
  },
  runs: RUNS,
  diagnoses: [
    {
      reason: "cool/waits",
      checks: ["cool"],
      fits: ({ world }) => placedPods(world).some((pod) => pod.spec?.nodeName === undefined),
    },
    {
      reason: "cool/late",
      checks: ["cool"],
      misconception: "scheduling-methods/use-is-known-at-once",
      fits: ({ before }) => BUSY_APPS.some((app) => templateOf(before, app).schedulerName === "my-scheduler"),
    },
  ],
};

/** Runs `kubectl top`, and returns each row's name, CPU usage in millicores and, for nodes, CPU percentage. */
function cpuUsage(
  world: World,
  resource: "nodes" | "pods",
): readonly (readonly [name: string, milli: number, percent: number])[] {
  const lines = exec(world, `kubectl top ${resource} --no-headers`).stdout.trimEnd().split("\n");
  return lines.map((line) => {
    const [name = "", cpu = "", percent = ""] = line.split(/\s+/);
    return [name, Number.parseInt(cpu, 10), Number.parseInt(percent, 10)];
  });
}

/** Applies from just before the schedule deletes a Pod until the end. */
function checkNoHotNode({ world, forkedAt }: Evidence): Failure | undefined {
  if (world.simulation.now - forkedAt < METRICS_DELAY_MILLIS) return undefined;
  const hot = cpuUsage(world, "nodes").find(([, , percent]) => percent >= HOT_PERCENT);
  if (hot === undefined) return undefined;
  const [node, , percent] = hot;
  return { kind: "failed", reason: "cool", facts: { node, percent, most: HOT_PERCENT }, object: `node/${node}` };
}

function checkFullSpeed({ world }: Evidence): Failure | undefined {
  const pods = cpuUsage(world, "pods");
  const slow = BUSY_APPS.find((app) => {
    const appPods = pods.filter(([name]) => name.startsWith(`${app}-`));
    return (
      podsOf(world, app).length !== 1 ||
      appPods.length !== 1 ||
      appPods.some(([, milli]) => !(milli >= FULL_SPEED_MILLI))
    );
  });
  return slow === undefined
    ? undefined
    : { kind: "failed", reason: "full-speed", facts: { app: slow }, object: `deployment/${slow}` };
}

function evictionIn({ lines }: Seen): TraceLine | undefined {
  return lines.find((line) => line.reason === "PodDescheduled");
}

function placementIn(seen: Seen): TraceLine | undefined {
  const removed = evictionIn(seen)?.id ?? 0;
  return seen.lines.find((line) => line.reason === "PodAssumed" && line.id > removed);
}
