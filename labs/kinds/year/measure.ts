// Measures how well a project's application serves its users during a simulated year, which is a row of bad days in
// one cluster. The application is usually a tea shop. Each of five measures counts good and bad events:
//
// - `visits`: test requests that succeeded, or failed.
// - `orders`: orders that the shop accepted, or that failed.
// - `stored`: accepted orders, against those that are missing from the database.
// - `receipts`: receipts that were sent, against those that were late, lost or sent twice.
// - `report`: moments at which the shop's periodic report was recent enough, or overdue.
//
// `playYear` pauses several times a day and calls `readingOf`, which returns the running totals. `sampleOf` subtracts
// two readings, which gives one sample of the year's chart. At the end of a day, `withPages` marks the samples in which
// an alert paged the person on call.
import { evaluateAlerts, rulesOf, samplesOf } from "@workbook/engine";
import { type Fault, type Millis, type ShopHealth, shopHealthOf, trafficOf, type World } from "@workbook/engine";
import type { SceneNode, Tally, YearSample } from "./samples.ts";
import type { YearMeasure, YearPlan } from "../../format/stages/year.ts";
import { sceneOf } from "./scene.ts";

/** How many events of one measure went well, and how many did not. */
interface EventCounts {
  readonly good: number;
  readonly bad: number;
}

export const NO_COUNTS: EventCounts = { good: 0, bad: 0 };

/** The running totals of every measure at one moment. */
export interface YearReading extends Readonly<Record<YearMeasure, EventCounts>> {
  readonly at: Millis;
  /** How many receipts have been found waiting longer than the plan allows. */
  readonly lateReceipts: number;
  /** The nodes and their Pods, for the year's picture. */
  readonly scene: readonly SceneNode[];
}

interface Context {
  readonly plan: YearPlan;
  /** What has been done to the cluster so far today. A fault of the kind `traffic` starts a client's visits. */
  readonly faults: readonly Fault[];
  /** When the year began. */
  readonly startedAt: Millis;
  /** The previous reading, if there is one. */
  readonly before?: YearReading;
}

/** Reads the totals of all measures from the cluster. */
export function readingOf(world: World, context: Context): YearReading {
  const { plan, faults } = context;
  const shops = shopNamespacesOf(plan).map((namespace) => shopHealthOf(world, { namespace }));
  const total = (read: (health: ShopHealth) => number): number => sum(shops.map(read));
  const accepted = total(({ orders }) => orders.accepted);
  const lateReceipts = countLateReceipts(world, context);
  // The report and the picture are about the project's first namespace only.
  const reportAgeMillis = shops[0]?.report?.ageMillis;
  const drawnNamespace = plan.namespaces[0] ?? "default";
  return {
    at: world.simulation.now,
    lateReceipts,
    visits: countVisits(world, faults),
    orders: { good: accepted, bad: total(({ requests }) => requests.failed) },
    stored: { good: accepted, bad: total(({ orders }) => orders.lost) },
    receipts: {
      good: total(({ receipts }) => receipts.sent),
      bad: lateReceipts + total(({ receipts }) => receipts.lost + receipts.repeated),
    },
    report: countReports(world, reportAgeMillis, context),
    scene: sceneOf(world, drawnNamespace),
  };
}

/** The namespaces that have a tea shop. A project that does not measure orders has none. */
function shopNamespacesOf(plan: YearPlan): readonly string[] {
  return plan.measures.includes("orders") ? plan.namespaces : [];
}

/** Adds the waiting receipts whose deadline has passed since the previous reading. So each is counted only once. */
function countLateReceipts(world: World, { plan, before }: Context): number {
  if (before === undefined) return 0;
  const newlyLate =
    countWaitingDueAfter(world, plan, before.at) - countWaitingDueAfter(world, plan, world.simulation.now);
  return before.lateReceipts + newlyLate;
}

/** Counts the receipts that are waiting now, and whose deadline is after `time`. */
function countWaitingDueAfter(world: World, plan: YearPlan, time: Millis): number {
  // A receipt's deadline is `receiptSeconds` after its order.
  const orderedAfter = time - plan.receiptSeconds * 1000;
  const shops = shopNamespacesOf(plan).map((namespace) => shopHealthOf(world, { namespace, since: orderedAfter }));
  return sum(shops.map(({ receipts }) => receipts.waiting));
}

/** Counts the requests of today's traffic that succeeded and that failed. */
function countVisits(world: World, faults: readonly Fault[]): EventCounts {
  const clients = new Set(faults.flatMap((fault) => (fault.kind === "traffic" ? fault.client.name : [])));
  const flows = [...clients].flatMap((name) => trafficOf(world, name) ?? []);
  return {
    good: sum(flows.map(({ requests, failed }) => requests - failed)),
    bad: sum(flows.map(({ failed }) => failed)),
  };
}

/**
 * Counts this reading as good if the shop's latest report is recent enough, and as bad if a report is overdue.
 * `ageMillis` is that report's age, or undefined if there has been none.
 */
function countReports(world: World, ageMillis: Millis | undefined, { plan, startedAt, before }: Context): EventCounts {
  const { good, bad } = before?.report ?? NO_COUNTS;
  const millisOfYear = world.simulation.now - startedAt;
  const millisWithoutReport = Math.min(millisOfYear, ageMillis ?? Infinity);
  if (millisWithoutReport > plan.reportSeconds * 1000) return { good, bad: bad + 1 };
  // Until the first report is due, its absence is neither good nor bad.
  return ageMillis === undefined ? { good, bad } : { good: good + 1, bad };
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((all, number) => all + number, 0);
}

/**
 * Returns the good and bad events between two readings, as one tally for each of the plan's measures. The scene is
 * included if it has changed, and in a day's first sample (`isFirst`).
 */
export function sampleOf(
  plan: YearPlan,
  before: YearReading,
  now: YearReading,
  { isFirst }: { readonly isFirst: boolean },
): YearSample {
  const tallies = plan.measures.map((name): Tally => [
    now[name].good - before[name].good,
    now[name].bad - before[name].bad,
  ]);
  const repeatsScene = !isFirst && JSON.stringify(now.scene) === JSON.stringify(before.scene);
  return repeatsScene ? { tallies } : { tallies, scene: now.scene };
}

/** Marks those of a day's samples in which an alert began to page. `dayStart` is when that day began. */
export function withPages(samples: readonly YearSample[], world: World, dayStart: Millis): readonly YearSample[] {
  const dayMillis = world.simulation.now - dayStart;
  // The samples divide the day evenly, and its very end belongs to the last one.
  const sampleIndexAt = (at: Millis): number => {
    const index = Math.floor((samples.length * (at - dayStart)) / dayMillis);
    return Math.min(index, samples.length - 1);
  };
  const pagedIndexes = pagesSince(world, dayStart).map(sampleIndexAt);
  return samples.map((sample, index) => (pagedIndexes.includes(index) ? { ...sample, isPaged: true } : sample));
}

/** The times at which an alert with `severity: page` began to fire. */
export function pagesSince(world: World, since: Millis): readonly Millis[] {
  const prometheusMetrics = samplesOf(world);
  if (prometheusMetrics === undefined) return [];
  // Prometheus uses Unix time, whereas the simulation counts from its own start, which is `epochMillis`.
  const { epochMillis, now } = world.simulation;
  const { alerts } = evaluateAlerts(prometheusMetrics, rulesOf(world), epochMillis + since, epochMillis + now);
  return alerts.flatMap(({ labels, firedAt }) =>
    labels["severity"] === "page" && firedAt !== undefined ? [firedAt - epochMillis] : [],
  );
}
