// Summarizes a run's many requests as about twenty customers, which the vitals drawing shows as a row of happy or angry
// faces. Above that row, it shows the container's phases, such as serving or back-off.
//
// A goal is a time span in which no request may fail. The run is cut into periods at the edges of the goals, and each
// period into short slots. Each slot with requests gets one customer.
import { type PodLife, requestsOf } from "../../reading/pod-life.ts";
import type { SampledRun } from "../../reading/samples.ts";
import type { Span } from "../../sketch/model.ts";
import type { LifelinePhase } from "../lifelines/read-phases.ts";
import type { Customer } from "./model.ts";

type SentRequest = ReturnType<typeof requestsOf>[number];

const SLOTS = 20;
/** A request that is sent this shortly before a kill fails with it. */
const IN_FLIGHT_MILLIS = 100;
/** A request reaches the Pod that is drawn, another Pod, or none. */
const RECIPIENTS = ["own", "other", undefined] as const;

interface Frame {
  readonly goals: readonly Span[];
  readonly phases: readonly LifelinePhase[];
  /** The part of the run that is drawn. */
  readonly window: Span;
}

/** Returns the customers in order of time. `life` is the Pod that is drawn. */
export function customersOf(run: SampledRun, life: PodLife, { goals, phases, window }: Frame): readonly Customer[] {
  const requests = requestsOf(run);
  const customers: Customer[] = [];
  for (const period of periodsOf(goals, window)) {
    let showsFailure = false;
    for (const slot of divide(period, (window.to - window.from) / SLOTS)) {
      const inSlot = requests.filter(({ at }) => slot.from <= at && at < slot.to);
      // One failure misses a goal, so failed requests always count until the period shows one.
      const mustCount = ({ outcome }: SentRequest): boolean => !showsFailure && outcome !== "served";
      const counted = inSlot.filter((request) => matchesPhase(request, slot, phases) || mustCount(request));

      const previous = customers.at(-1);
      const isFirstSlot = slot.from === period.from;
      const followsFailure = !isFirstSlot && previous?.isServed === false;
      const customer = chooseCustomer(customerPerPod(counted, slot, life), { previous, followsFailure });
      if (customer === undefined) continue;
      customers.push(customer);
      if (!customer.isServed) showsFailure = true;
    }
  }
  return customers;
}

/** Cuts the run where a goal begins or ends, so that no customer mixes requests from inside and outside a goal. */
function periodsOf(goals: readonly Span[], window: Span): readonly Span[] {
  const goalEdges = goals.flatMap(({ from, to }) => [from, to]).filter((at) => window.from < at && at < window.to);
  const edges = [...new Set([window.from, ...goalEdges, window.to])].toSorted((a, b) => a - b);
  return edges.map((from, index) => ({ from, to: edges[index + 1] ?? from }));
}

/**
 * A customer is drawn at the middle of its slot, and must agree with the phase that is drawn above it. So if a back-off
 * begins or ends within the slot, only the requests on the same side as the middle count.
 */
function matchesPhase({ at }: SentRequest, slot: Span, phases: readonly LifelinePhase[]): boolean {
  const isBackOff = (time: number): boolean => phases.findLast(({ from }) => from <= time)?.state === "backOff";
  return isBackOff(at + IN_FLIGHT_MILLIS) === isBackOff(middleOf(slot));
}

/** Returns a possible customer for each Pod that got some of a slot's requests. */
function customerPerPod(requests: readonly SentRequest[], slot: Span, life: PodLife): readonly Customer[] {
  return RECIPIENTS.flatMap((pod) => {
    const sent = requests.filter(({ ip }) => podOf(ip, life) === pod);
    const isServed = sent.every(({ outcome }) => outcome === "served");
    return sent.length === 0 ? [] : [{ at: middleOf(slot), isServed, pod }];
  });
}

/**
 * Chooses a slot's customer from those of its Pods. A failure matters most. But if one Pod fails while another works,
 * the row should show both, so after a failure, or without one, another Pod than the previous customer's gets its turn.
 */
function chooseCustomer(
  candidates: readonly Customer[],
  { previous, followsFailure }: { readonly previous: Customer | undefined; readonly followsFailure: boolean },
): Customer | undefined {
  const failed = candidates.find(({ isServed }) => !isServed);
  if (failed !== undefined && !followsFailure) return failed;
  const servedByAnother = candidates.find(({ pod, isServed }) => isServed && pod !== previous?.pod);
  return servedByAnother ?? failed ?? candidates[0];
}

function middleOf({ from, to }: Span): number {
  return (from + to) / 2;
}

function podOf(ip: string | undefined, life: PodLife): Customer["pod"] {
  if (ip === undefined) return undefined;
  return ip === life.ip ? "own" : "other";
}

/** Divides a period into equal slots of about `stepMillis`. */
function divide({ from, to }: Span, stepMillis: number): readonly Span[] {
  const count = Math.max(1, Math.round((to - from) / stepMillis));
  const step = (to - from) / count;
  return Array.from({ length: count }, (_, index) => ({ from: from + index * step, to: from + (index + 1) * step }));
}
