import { objectAt, type World } from "@workbook/engine";
import { observe, SHOW_PODS } from "../../../authoring/steps.ts";
import { atTheEnd, fromTheStart } from "../../../checks/temporal.ts";
import { placedPods, scheduledMessageOf } from "../../../checks/scheduling.ts";
import type { Evidence, Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { nodeOf, podAt } from "../../../authoring/small-world.ts";
import type { Run } from "../../../model/run.ts";
import { phrase } from "../../../model/phrase.ts";
import type { Seen } from "../../../scenario/step.ts";

/** The CPU request of each Pod. Together they fill the nodes exactly. */
const REQUESTS: Readonly<Record<string, string>> = {
  ant: "200m",
  bee: "300m",
  cat: "500m",
  dog: "500m",
  eel: "500m",
  fox: "1",
  goat: "1",
  horse: "1500m",
  ibex: "2",
  jumbo: "2500m",
};

const PODS = Object.keys(REQUESTS);
const EXISTING_PODS = ["ledger", "mail", "news", "clock"];

const RUNS: readonly Run[] = [
  {
    steps: [
      SHOW_PODS,
      "kubectl apply -f alarm.yaml",
      "sleep 40",
      SHOW_PODS,
      observe("victims", victimsIn),
      "sleep 560",
      SHOW_PODS,
      observe("afterwards", (seen) => {
        const victims = victimsIn(seen).map((name) => podAt(seen.world, name));
        if (victims.every(({ metadata }) => metadata === undefined)) return "gone";
        return victims.every(({ spec }) => spec?.nodeName !== undefined) ? "moved" : "waiting";
      }),
    ],
  },
];

export const code: LabCode = {
  isSettled: (world) => PODS.every((name) => isRunning(world, name)),
  checks: {
    "all-run": atTheEnd(checkAllRun),
    "same-requests": fromTheStart(({ before }) => {
      const name = PODS.find((pod) => requestOf(before, pod) !== REQUESTS[pod]);
      return name === undefined
        ? undefined
        : failed("same-requests", name, {
            asked: requestOf(before, name) ?? phrase("no-request"),
            expected: REQUESTS[name] ?? "",
          });
    }),
  },
  runs: RUNS,
};

interface PodWithRequests {
  readonly spec?: {
    readonly containers?: readonly { readonly resources?: { readonly requests?: Readonly<Record<string, string>> } }[];
  };
}

function requestOf(world: World, name: string): string | undefined {
  const pod = objectAt(world, { plural: "pods", namespace: "default", name }) as PodWithRequests | undefined;
  return pod?.spec?.containers?.[0]?.resources?.requests?.["cpu"];
}

function failed(reason: string, pod: string, facts: Failure["facts"]): Failure {
  return { kind: "failed", reason, facts: { pod, ...facts }, object: `pod/${pod}` };
}

/** Reports the first Pod that does not run on a permitted node, with the reason. */
function checkAllRun({ world }: Evidence): Failure | undefined {
  const name = PODS.find((pod) => !isRunning(world, pod) || isLiveNode(nodeOf(world, pod)));
  if (name === undefined) return undefined;
  const pod = placedPods(world).find(({ metadata }) => metadata.name === name);
  const node = nodeOf(world, name);
  if (pod === undefined) return failed("all-run/gone", name, {});
  if (isLiveNode(node)) return failed("all-run/live", name, { node });
  if (pod.status?.phase === "Failed") return failed("all-run/refused", name, { node });
  const [schedulerMessage] = scheduledMessageOf(pod).split(". ");
  return failed("all-run", name, { said: schedulerMessage });
}

function isRunning(world: World, name: string): boolean {
  return podAt(world, name).status?.phase === "Running";
}

function isLiveNode(node: string): boolean {
  return node.startsWith("live");
}

function victimsIn(seen: Seen): readonly string[] {
  return EXISTING_PODS.filter(
    (name) => podAt(seen.world, name).metadata?.uid !== podAt(seen.start, name).metadata?.uid,
  );
}
