// The runs that record the order of events in a Pod's deletion, with and without delays.
import type { TraceLine } from "@workbook/engine";
import { observe, observeEach } from "../../../authoring/steps.ts";
import { propertyOf } from "../../../model/answer.ts";
import type { Run } from "../../../model/run.ts";
import type { Step } from "../../../scenario/step.ts";

/** The events of one deletion, which the learner sorts as cards. */
const CARDS = [
  "object-gone",
  "term",
  "rules",
  "hook",
  "exit",
  "slice-marked",
  "marked",
  "slice-emptied",
  "final-phase",
  "network-gone",
] as const;
type Card = (typeof CARDS)[number];

export const PAIR_IDS = ["rules-hook", "rules-term", "hook-term", "exit-object", "phase-slice"] as const;
type PairId = (typeof PAIR_IDS)[number];

/** The pairs that the lab asks about. */
const PAIRS: Readonly<Record<PairId, readonly [Card, Card]>> = {
  "rules-hook": ["rules", "hook"],
  "rules-term": ["rules", "term"],
  "hook-term": ["hook", "term"],
  "exit-object": ["exit", "object-gone"],
  "phase-slice": ["final-phase", "slice-emptied"],
};

/** How late the kubelet, and the components behind a Service, learn of changes. */
const DELAYS: Readonly<Record<string, readonly Step[]>> = {
  "no-delay": [],
  "slow-kubelet": [delayUpdates("worker-1/kubelet", 2000)],
  "slow-endpoints": [
    delayUpdates("worker-1/kube-proxy", 4000),
    delayUpdates("control-plane/endpoint-slice-controller", 4000),
  ],
};

/** How each card is found in the trace. */
const CARD_MATCHERS: Readonly<Record<Card, (context: LineContext) => boolean>> = {
  marked: ({ line, isPod }) => isPod && line.reason === "ObjectUpdated" && line.facts?.["verb"] === "delete",
  hook: ({ line, isPod }) => isPod && line.reason === "Killing",
  term: ({ line }) => line.reason === "SignalSent",
  exit: ({ line }) => line.reason === "ContainerExited",
  "network-gone": ({ line }) => line.facts?.["call"] === "StopPodSandbox",
  "final-phase": ({ line, lines, isPod }) =>
    isPod &&
    line.facts?.["verb"] === "patch status" &&
    lines.some((earlier) => earlier.id < line.id && isExit(earlier)),
  "object-gone": ({ line, isPod }) => isPod && line.reason === "ObjectDeleted",
  "slice-marked": ({ line }) => isSliceMarked(line),
  "slice-emptied": ({ line }) => isSliceWrite(line) && line.facts?.["all"] === 0,
  rules: ({ line, lines }) =>
    line.reason === "ProxyRulesSynced" && lines.some((earlier) => earlier.id < line.id && isSliceMarked(earlier)),
};

export const RUNS: readonly Run[] = Object.entries(DELAYS).map(([id, delays]) => ({
  steps: [
    ...delays,
    "sleep 5",
    "kubectl delete pod web --wait=false",
    "sleep 40",
    ...(delays.length === 0 ? [observe("order", ({ lines }) => cardsIn(lines))] : []),
    ...observeEach(`pairs/*/${id}`, PAIRS, ([first, second], { lines }) =>
      cardsIn(lines).indexOf(first) < cardsIn(lines).indexOf(second) ? "this-order" : "reverse-order",
    ),
  ],
}));

function delayUpdates(to: string, delayMillis: number): Step {
  return { kind: "slow", id: to, from: "control-plane/kube-apiserver", to, delayMillis };
}

function cardsIn(lines: readonly TraceLine[]): readonly Card[] {
  const positions = CARDS.map(
    (card) => [card, lines.find((line) => isCard(card, line, lines))?.id ?? Number.NaN] as const,
  );
  return positions.toSorted(([, a], [, b]) => a - b).map(([card]) => card);
}

interface LineContext {
  readonly line: TraceLine;
  readonly lines: readonly TraceLine[];
  /** Whether it is about the Pod itself. */
  readonly isPod: boolean;
}

function isCard(card: Card, line: TraceLine, lines: readonly TraceLine[]): boolean {
  const isPod = line.object?.kind === "Pod" && line.object.name === "web";
  return CARD_MATCHERS[card]({ line, lines, isPod });
}

function isExit(line: TraceLine): boolean {
  return line.reason === "ContainerExited";
}

function isSliceMarked(line: TraceLine): boolean {
  return isSliceWrite(line) && line.facts?.["ready"] === 0;
}

function isSliceWrite({ reason, facts }: TraceLine): boolean {
  return reason === "EndpointsWritten" && facts?.["service"] === "web";
}

/** The order of a pair is fixed only if it was the same in every run. */
export function fixedOrderOf(observed: unknown): "first" | "second" | "open" {
  const isFirst = Object.keys(DELAYS).map((id) => propertyOf(observed, id) === "this-order");
  if (isFirst.every(Boolean)) return "first";
  return isFirst.some(Boolean) ? "open" : "second";
}
