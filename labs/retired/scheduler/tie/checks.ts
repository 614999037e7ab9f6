import { observeEach } from "../../../authoring/steps.ts";
import { atMoment, atTheEnd } from "../../../checks/temporal.ts";
import { areReady } from "../../../checks/pod-lines.ts";
import { cordonCommand, nodesOf, describeNodes } from "../../../checks/scheduling.ts";
import { keepsWorkload, templateOf } from "../../../checks/template.ts";
import type { Drawn, Evidence, Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import type { Run } from "../../../model/run.ts";
import type { Step } from "../../../scenario/step.ts";
import { onApi } from "./on-api.ts";

/** How many Pods are created and deleted, one after the other. */
const ROUND_COUNT = 40;

const SETTLED_MILLIS = 50;

const PLACED_MILLIS = 15_000;
const FILLED_MILLIS = 8000;

const QUESTIONS = {
  twins: { pair: "a", node: "a1" },
  reserved: { pair: "b", node: "b1" },
  modest: { pair: "c", node: "c1" },
  hungry: { pair: "d", node: "d1" },
} as const;

const ROUND: readonly Step[] = [
  "kubectl apply -f visitors.yaml > /dev/null",
  `sleep ${SETTLED_MILLIS / 1000}`,
  "kubectl delete -f visitors.yaml --force --grace-period=0 > /dev/null 2>&1",
];

const RUNS: readonly Run[] = [
  {
    steps: [
      ...Array.from({ length: ROUND_COUNT }, () => ROUND).flat(),
      ...observeEach(
        "*",
        QUESTIONS,
        ({ pair, node }, { lines }) =>
          lines.filter(
            ({ reason, object, facts }) =>
              reason === "PodAssumed" && object?.name === `visitor-${pair}` && facts?.["node"] === node,
          ).length,
      ),
    ],
  },
];

export const code: LabCode = {
  isSettled: (world) => areReady(world, "pair", 2),
  faults: (drawn) => {
    const { fill, evict, close } = timesOf(drawn);
    const scaleFiller = `kubectl scale deployment filler --replicas=${drawn["fillers"] ?? 2}`;
    return [
      { atMillis: fill, told: "fill", steps: [{ background: scaleFiller }] },
      { atMillis: evict, told: "evict", steps: [{ background: SCALE_TO_ZERO }] },
      { atMillis: evict + TERMINATION_MILLIS, steps: [{ background: SCALE_TO_TWO }] },
      { atMillis: close, told: "close", steps: [{ background: [cordonCommand("a2"), SCALE_TO_ZERO] }] },
      { atMillis: close + TERMINATION_MILLIS, steps: [{ background: SCALE_TO_TWO }] },
    ];
  },
  durationMillis: (drawn) => timesOf(drawn).close + PLACED_MILLIS,
  checks: {
    "one-each": atMoment(({ drawn }) => timesOf(drawn).close, checkOnePerNode),
    "never-both": atTheEnd(checkOnePending),
    "same-pair": keepsWorkload("same-pair", {
      deployment: "pair",
      replicas: 2,
      image: "workbook.example/web-app:1.0",
      requests: { cpu: "100m" },
    }),
  },
  onApi,
  runs: RUNS,
  diagnoses: [
    {
      reason: "never-both/chance",
      checks: ["never-both"],
      misconception: "scheduler/spreading-is-guaranteed",
      fits: ({ before }) => {
        const { affinity, topologySpreadConstraints = [] } = templateOf(before, "pair");
        return affinity?.podAntiAffinity === undefined && topologySpreadConstraints.length === 0;
      },
    },
    {
      reason: "never-both/other-topology",
      checks: ["one-each", "never-both"],
      fits: ({ before }) => {
        const terms = templateOf(before, "pair").affinity?.podAntiAffinity;
        const required = terms?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
        return required.some(({ topologyKey }) => topologyKey !== "kubernetes.io/hostname");
      },
    },
    {
      reason: "never-both/preferred",
      checks: ["never-both"],
      misconception: "scheduler/preference-is-a-guarantee",
      fits: ({ before }) => {
        const { affinity, topologySpreadConstraints = [] } = templateOf(before, "pair");
        const isSoft = topologySpreadConstraints.some(
          (constraint) => constraint.whenUnsatisfiable === "ScheduleAnyway",
        );
        return isSoft || affinity?.podAntiAffinity?.preferredDuringSchedulingIgnoredDuringExecution !== undefined;
      },
    },
  ],
};

/** Scaling to zero first matters, because a terminating Pod still holds its request. */
const SCALE_TO_ZERO = "kubectl scale deployment pair --replicas=0";
const SCALE_TO_TWO = "kubectl scale deployment pair --replicas=2";
const TERMINATION_MILLIS = 5000;

/** Returns when the filler Pods start, when the pair is rescheduled, and when a2 is cordoned. */
function timesOf({ fillSeconds = 2 }: Drawn): {
  readonly fill: number;
  readonly evict: number;
  readonly close: number;
} {
  const fill = fillSeconds * 1000;
  return { fill, evict: fill + FILLED_MILLIS, close: fill + FILLED_MILLIS + PLACED_MILLIS };
}

function checkOnePerNode({ world }: Evidence): Failure | undefined {
  const nodes = nodesOf(world, "pair");
  if (nodes.join() === "a1,a2") return undefined;
  return { kind: "failed", reason: "one-each", facts: { nodes: describeNodes(nodes) } };
}

/** While a2 is cordoned, one Pod must stay pending, so its node name is empty. */
function checkOnePending({ world }: Evidence): Failure | undefined {
  const nodes = nodesOf(world, "pair");
  if (nodes.join() === ",a1") return undefined;
  return { kind: "failed", reason: "never-both", facts: { nodes: describeNodes(nodes) } };
}
