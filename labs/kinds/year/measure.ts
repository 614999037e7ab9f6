// Takes the measures of a year.
import { evaluateAlerts, rulesOf, samplesOf } from "@workbook/engine";
import { type Fault, type Millis, type ShopHealth, shopHealthOf, trafficOf, type World } from "@workbook/engine";
import type { SceneNode, Tally, YearMeasure, YearPlan, YearSample } from "../../model/year.ts";
import { sceneOf } from "./scene.ts";

/** The totals at one moment. */
export interface Reading extends Readonly<Record<YearMeasure, Tally>> {
  readonly at: Millis;
  /** The receipts that were found waiting beyond their limit so far. */
  readonly late: number;
  readonly scene: readonly SceneNode[];
}

interface Context {
  readonly plan: YearPlan;
  /** The day's faults so far, which started its traffic. */
  readonly faults: readonly Fault[];
  readonly startedAt: Millis;
  readonly before?: Reading;
}

export function readingOf(world: World, { plan, faults, startedAt, before }: Context): Reading {
  const { now } = world.simulation;
  const namespaces = plan.measures.includes("orders") ? plan.namespaces : [];
  const shops = namespaces.map((namespace) => shopHealthOf(world, { namespace }));
  const count = (read: (health: ShopHealth) => number): number => sum(shops.map(read));
  const names = new Set(faults.flatMap((fault) => (fault.kind === "traffic" ? fault.client.name : [])));
  const flows = [...names].flatMap((name) => trafficOf(world, name) ?? []);
  const waitingSince = (at: Millis): number =>
    sum(
      namespaces.map(
        (namespace) => shopHealthOf(world, { namespace, since: at - plan.receiptSeconds * 1000 }).receipts.waiting,
      ),
    );
  const late = before === undefined ? 0 : before.late + waitingSince(before.at) - waitingSince(now);
  const age = shops[0]?.report?.ageMillis;
  // Until the first report is due, its absence is neither good nor bad.
  const isOverdue = Math.min(now - startedAt, age ?? Infinity) > plan.reportSeconds * 1000;
  const [fresh, overdue] = before?.report ?? [0, 0];
  return {
    at: now,
    late,
    visits: [sum(flows.map(({ requests, failed }) => requests - failed)), sum(flows.map(({ failed }) => failed))],
    orders: [count(({ orders }) => orders.accepted), count(({ requests }) => requests.failed)],
    stored: [count(({ orders }) => orders.accepted), count(({ orders }) => orders.lost)],
    receipts: [
      count(({ receipts }) => receipts.sent),
      late + count(({ receipts }) => receipts.lost + receipts.repeated),
    ],
    report: [fresh + Number(!isOverdue && age !== undefined), overdue + Number(isOverdue)],
    scene: sceneOf(world, plan.namespaces[0] ?? "default"),
  };
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((all, number) => all + number, 0);
}

/** The first sample of a day always has its scene. */
export function sampleOf(
  plan: YearPlan,
  before: Reading,
  now: Reading,
  { isFirst }: { readonly isFirst: boolean },
): YearSample {
  const tallies = plan.measures.map((name): Tally => [now[name][0] - before[name][0], now[name][1] - before[name][1]]);
  const isSame = !isFirst && JSON.stringify(now.scene) === JSON.stringify(before.scene);
  return isSame ? { tallies } : { tallies, scene: now.scene };
}

/** Marks the samples in which a page began. The rules are evaluated from the start of the day. */
export function withPages(samples: readonly YearSample[], world: World, startedAt: Millis): readonly YearSample[] {
  const length = world.simulation.now - startedAt;
  const paged = pagesSince(world, startedAt).map((at) =>
    Math.min(samples.length - 1, Math.floor((samples.length * (at - startedAt)) / length)),
  );
  return samples.map((sample, index) => (paged.includes(index) ? { ...sample, isPaged: true } : sample));
}

/** The times at which an alert with `severity: page` began to fire. */
export function pagesSince(world: World, since: Millis): readonly Millis[] {
  const source = samplesOf(world);
  if (source === undefined) return [];
  const { epochMillis, now } = world.simulation;
  const { alerts } = evaluateAlerts(source, rulesOf(world), epochMillis + since, epochMillis + now);
  return alerts.flatMap(({ labels, firedAt }) =>
    labels["severity"] === "page" && firedAt !== undefined ? [firedAt - epochMillis] : [],
  );
}
