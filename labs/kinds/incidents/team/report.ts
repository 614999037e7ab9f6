// A learner answers a ticket with `report OBJECT VALUE`. That is a shell function which writes a file, so a report is one
// of the recorded commands, and needs nothing else to survive a reload, an export or a hand-in.
import { builtInKinds, exec, objectsIn, trafficOf, type World } from "@workbook/engine";
import type { Gauge } from "../gauge.ts";
import { HOME } from "../../../scenario/environment.ts";
import type { Application } from "../application.ts";
import { measureOf } from "../measures/register.ts";
import { SLOW_MILLIS } from "../request-spans.ts";
import { type Named, objectsNamed, type Value, valuesIn } from "./read-report.ts";

const FILE = `${HOME}report.txt`;

const REPORT_FUNCTION = `report() {
  if [ $# -eq 0 ] || [ "$1" = -h ] || [ "$1" = --help ]; then
    echo 'Usage: report OBJECT VALUE, such as: report deployment/web 30%' >&2
    return 2
  fi
  printf '%s\\n' "$*" > ${FILE} && echo 'Your report is in ~/report.txt. Another one replaces it.'
}`;

/** The last line of a set-up clears the history, so the function comes with the line before it. */
export function withReportFunction(setUp: readonly string[]): readonly string[] {
  return setUp.with(setUp.length - 2, `${REPORT_FUNCTION}\n${setUp.at(-2)}`);
}

export interface ReadReport extends Pick<Measurement, "measured"> {
  /** The first object that it names, as `kind/name`. */
  readonly object: string | undefined;
  readonly isRightObject: boolean;
  readonly value: string | undefined;
  readonly isRightValue: boolean;
  /** The value's unit shows that it is not what the ticket asks for, such as a time in place of a share. */
  readonly isOtherMeasure: boolean;
}

const LENGTH_MAX = 1000;

export function reportTextIn(world: World): string {
  return exec(world, `cat ${FILE}`).stdout.slice(0, LENGTH_MAX).trim();
}

/** Undefined if there is no report. */
export function readReport(
  application: Application,
  atFault: readonly Named[],
  [start, end]: readonly [World, World],
): ReadReport | undefined {
  const text = reportTextIn(end);
  if (text === "") return undefined;
  const alerts = [...application.shape.rules.matchAll(/alert: (\w+)/g)].map(([, name = ""]) => ({
    kind: "alert",
    name,
  }));
  const objects = [start, end].flatMap(ownedObjectsIn);
  const named = objectsNamed(text, [...objects, ...alerts, ...atFault]);
  // A Pod stands for its workload.
  const isAtFault = (one: Named): boolean =>
    atFault.some((other) => isSame(one, other)) ||
    objects.some((object) => isSame(one, object) && object.owners.some(isAtFault));
  const right = named.find(isAtFault);
  const object = right ?? named[0];
  const values = valuesIn(text);
  const { measured, unit, accepts } = measurementOf(application, [start, end]);
  const rightValue = values.find(accepts);
  const meant = rightValue ?? values.find((value) => value.unit === unit || value.unit === "none");
  return {
    object: object && nameOf(object),
    isRightObject: right !== undefined,
    value: (meant ?? values[0])?.written,
    isRightValue: rightValue !== undefined,
    isOtherMeasure: meant === undefined && values.length > 0,
    measured,
  };
}

export function nameOf({ kind, name }: Named): string {
  return kind === "alert" ? name : `${kind.toLowerCase()}/${name}`;
}

/** Reads `Kind/name`, or the name of an alert. */
export function namedBy(text: string): Named {
  const [kind, name] = text.split("/");
  return name === undefined ? { kind: "alert", name: kind } : { kind, name };
}

function isSame(a: Named, b: Named): boolean {
  return a.kind === b.kind && a.name === b.name;
}

/** Their names are ordinary words, or those of other objects. */
const UNNAMED_KINDS = new Set(["Event", "Endpoints", "IPAddress", "ClusterRole", "APIService", "FlowSchema", "Lease"]);

function ownedObjectsIn(world: World): readonly (Named & { readonly owners: readonly Named[] })[] {
  return builtInKinds
    .filter(({ kind }) => !UNNAMED_KINDS.has(kind))
    .flatMap(({ kind, group, plural }) =>
      objectsIn(world, { group, plural }).map(({ metadata: { name, ownerReferences = [] } }) => ({
        kind,
        name,
        owners: ownerReferences.filter((owner) => OWNER_KINDS[kind]?.includes(owner.kind)),
      })),
    );
}

const OWNER_KINDS: Readonly<Record<string, readonly string[]>> = {
  Pod: ["ReplicaSet", "StatefulSet", "DaemonSet", "Job"],
  ReplicaSet: ["Deployment"],
  Job: ["CronJob"],
};

/** The requests of the last two minutes before the ticket. */
const REQUESTS_COUNTED = 12;
/** A few requests by hand, or a ratio over a longer window, give a share only roughly. */
const SHARE_TOLERANCE = 45;
const GAUGE_TOLERANCE = { share: 0.25, millis: 20_000, count: 2 };

/** What a ticket asks the learner to measure. It is a key of `values` in text/en/tickets.yaml. */
export function quantityOf({ shape, results }: Application): string {
  return results?.includes("are-slow") === true ? "slow" : shape.measure;
}

interface Measurement {
  /** The value when the ticket arrived, or in the worst episode before it, as a report would give it. */
  readonly measured: string;
  readonly unit: Value["unit"];
  readonly accepts: (value: Value) => boolean;
}

/** A bare number may be in any unit that fits. */
function measurementOf(application: Application, [start, end]: readonly [World, World]): Measurement {
  const gauge = measureOf(application).gaugeOf?.(application, end, start.simulation.now);
  if (gauge !== undefined) return measurementOfGauge(gauge);
  const requests = trafficOf(start, application.customers.name)?.latest?.slice(-REQUESTS_COUNTED) ?? [];
  if (quantityOf(application) === "slow") {
    const slowest = Math.max(...requests.map(({ millis }) => millis));
    const fits = slowest < SLOW_MILLIS ? between(0, SLOW_MILLIS - 1) : between(SLOW_MILLIS, 2 * slowest);
    return {
      measured: `${slowest}ms`,
      unit: "time",
      accepts: (value) => amountsOf(value, "time", [1, 1000]).some(fits),
    };
  }
  const failed = (100 * requests.filter(({ isServed }) => !isServed).length) / Math.max(1, requests.length);
  const fits = failed === 0 ? between(0, 1) : between(Math.max(2, failed - SHARE_TOLERANCE), failed + SHARE_TOLERANCE);
  return {
    measured: `${Math.floor(failed)}%`,
    unit: "percent",
    accepts: (value) => amountsOf(value, "percent", [value.amount <= 1 ? 100 : 1]).some(fits),
  };
}

type Reading = Gauge["readings"][number];

/**
 * The learner may have measured at any time since the ticket, and may give a count in place of the age. If the ticket
 * arrived between two episodes of a fault, those count too.
 */
export function measurementOfGauge({ measure, limit, readings: all }: Gauge): Measurement {
  const since = all.filter(({ at }) => at >= 0);
  const worst = all.filter(({ at }) => at < 0).toSorted((a, b) => b.value - a.value)[0];
  const isBetweenEpisodes = worst !== undefined && worst.value > limit && (since[0]?.value ?? 0) <= limit;
  const readings = isBetweenEpisodes ? [worst, ...since] : since;
  const wantsCount = measure === "writes";
  const ages = readings.map(({ value }) => value);
  const counts = [...readings.map(countIn), ...(isBetweenEpisodes && wantsCount ? [sumOfRises(all)] : [])];
  const isAge = around(ages, GAUGE_TOLERANCE.millis);
  const isCount = around(counts, GAUGE_TOLERANCE.count);
  const isAllLost = readings[0]?.counts.waiting === 0 && (counts[0] ?? 0) > 0;
  return {
    measured: wantsCount || isAllLost ? String(counts[0] ?? 0) : `${Math.floor((ages[0] ?? 0) / 1000)}s`,
    unit: wantsCount ? "none" : "time",
    accepts: (value) =>
      amountsOf(value, "time", wantsCount ? [] : [1000, 60_000]).some(isAge) ||
      (value.unit === "none" && (wantsCount || Math.max(...counts) > 0) && isCount(value.amount)),
  };
}

function countIn({ counts }: Reading): number {
  return Object.values(counts).reduce((sum, count) => sum + count, 0);
}

function sumOfRises(readings: readonly Reading[]): number {
  const counts = readings.map(countIn);
  return counts.reduce((sum, count, index) => sum + Math.max(0, count - (counts[index - 1] ?? 0)), 0);
}

function around(amounts: readonly number[], margin: number): (amount: number) => boolean {
  const { share } = GAUGE_TOLERANCE;
  return between(Math.min(...amounts) * (1 - share) - margin, Math.max(...amounts) * (1 + share) + margin);
}

function between(lowest: number, highest: number): (amount: number) => boolean {
  return (amount) => lowest <= amount && amount <= highest;
}

/** `factors` convert a bare number. */
function amountsOf({ unit, amount }: Value, wanted: Value["unit"], factors: readonly number[]): readonly number[] {
  if (unit === "none") return factors.map((factor) => factor * amount);
  return unit === wanted ? [amount] : [];
}
