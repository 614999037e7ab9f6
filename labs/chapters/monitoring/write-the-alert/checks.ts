import { evaluateAlerts, rulesOf, type World } from "@workbook/engine";
import { ruleFailure } from "../../../checks/objects.ts";
import { atTheEnd } from "../../../checks/temporal.ts";
import type { Evaluator, Failure, Judgement } from "../../../model/lab.ts";
import type { LabCode, StartFiles } from "../../../model/lab-code.ts";
import { type Facts, phrase } from "../../../model/phrase.ts";
import { graphsAround, type TestedDay } from "./graphs.ts";
import { DAY, type Day, MIDNIGHT, simulateDays } from "./days.ts";
import { MINUTE, NIGHT_END, SCHEDULES } from "./schedule.ts";

const FIRES_WITHIN = 6 * MINUTE;
const ENDS_WITHIN = 15 * MINUTE;

/** An alert that begins later after an event is not put down to it. */
const AFTERMATH = 15 * MINUTE;

/** Each day's cluster boots at midnight, and a rule about missing metrics would notice that. */
const WARM_UP = 5 * MINUTE;

/** The number of different rule sets whose results are kept. */
const RESULTS_MAX = 40;

export function code(startFile: StartFiles): LabCode {
  let days: readonly Day[] | undefined;
  const allDays = (): readonly Day[] => (days ??= simulateDays(startFile("shop.yaml")));
  const tested = new Map<string, readonly TestedDay[]>();
  const resultsOf = (world: World): readonly TestedDay[] => {
    const groups = rulesOf(world).map((group) => ({ ...group, loadedAt: MIDNIGHT }));
    const key = keyOf(groups);
    const results = tested.get(key) ?? allDays().map((day) => testDay(day, groups));
    if (!tested.has(key) && tested.size === RESULTS_MAX) tested.clear();
    tested.set(key, results);
    return results;
  };
  const check = (find: (day: TestedDay) => Failure | undefined): Evaluator =>
    atTheEnd(({ world }) => {
      const results = resultsOf(world);
      return (
        findUselessRule(results) ?? results.reduce<Failure | undefined>((found, day) => found ?? find(day), undefined)
      );
    });
  const outages = check(findMissedOutage);
  return {
    prepare: () => void allDays(),
    testDays: (world) =>
      world === undefined
        ? SCHEDULES
        : resultsOf(world).map((day) => ({
            ...day,
            result: { samples: day.samples, epochMillis: MIDNIGHT, alerts: day.alerts },
          })),
    limits: { firesWithinMinutes: FIRES_WITHIN / MINUTE, endsWithinMinutes: ENDS_WITHIN / MINUTE },
    checks: {
      outages: {
        ...outages,
        judge: (evidence) => {
          const judgement = outages.judge(evidence);
          return judgement.kind === "passed" ? caughtOutage(resultsOf(evidence.world)) : judgement;
        },
      },
      days: check((day) => findFalseAlarm(day, (at) => at >= NIGHT_END) ?? findLingeringAlert(day)),
      nights: check((day) => findFalseAlarm(day, (at) => at < NIGHT_END)),
    },
  };
}

type Groups = ReturnType<typeof rulesOf>;

/** Everything that decides when alerts fire. Answers that differ only in layout or annotations share their results. */
function keyOf(groups: Groups): string {
  return JSON.stringify(
    groups.map(({ interval, rules }) => [
      interval,
      rules.map((rule) => [rule.kind, rule.name, rule.query, rule.for, rule.keepFiringFor, [...rule.labels]]),
    ]),
  );
}

function testDay(day: Day, groups: Groups): TestedDay {
  const { alerts, failures } = evaluateAlerts(day.samples, groups, MIDNIGHT + WARM_UP, MIDNIGHT + DAY);
  const pages = alerts.filter(({ labels }) => labels["severity"] === "page");
  const spans = pages.map(({ activeAt, firedAt, endedAt = MIDNIGHT + DAY }) => ({
    activeAt: activeAt - MIDNIGHT,
    firedAt: (firedAt ?? endedAt) - MIDNIGHT,
    endedAt: endedAt - MIDNIGHT,
  }));
  const firings = spans.filter(({ firedAt, endedAt }) => firedAt < endedAt);
  return {
    ...day,
    alerts: spans,
    hasOtherAlerts: pages.length < alerts.length,
    firings: firings.toSorted((one, other) => one.firedAt - other.firedAt),
    error: failures[0]?.message,
  };
}

/** A rule that cannot fire is quiet too, but earns nothing for that. */
function findUselessRule(days: readonly TestedDay[]): Failure | undefined {
  const error = days.find((day) => day.error !== undefined)?.error;
  if (error !== undefined) return ruleFailure("broken", { found: error });
  if (days.some(({ alerts }) => alerts.length > 0)) return undefined;
  return ruleFailure(days.some(({ hasOtherAlerts }) => hasOtherAlerts) ? "unlabeled" : "never");
}

/** A pass shows the alert at work on the mildest kind of outage. */
function caughtOutage(days: readonly TestedDay[]): Judgement {
  const day = days.findLast(({ outage }) => outage?.kind === "bad-replica");
  return day?.outage === undefined
    ? { kind: "passed" }
    : { kind: "passed", graphs: graphsAround(day, day.outage.from) };
}

function findMissedOutage(day: TestedDay): Failure | undefined {
  const { outage, firings, alerts } = day;
  if (outage === undefined) return undefined;
  const deadline = outage.from + FIRES_WITHIN;
  if (firings.some(({ firedAt }) => firedAt >= outage.from && firedAt <= deadline)) return undefined;
  const fail = (reason: string, facts: Facts = {}): Failure =>
    failureAt(day, outage.from, reason, { ...facts, event: phrase(outage.kind) });
  if (firings.some(({ firedAt, endedAt }) => firedAt < outage.from && endedAt > outage.from)) return fail("drowned");
  const active = alerts.filter(({ activeAt, endedAt }) => endedAt > outage.from && activeAt < outage.to);
  if (active.length === 0) return fail(`missed/${outage.kind}`);
  const first = active.find(({ firedAt, endedAt }) => firedAt < endedAt);
  // Every request fails without endpoints, so an alert that ends early has lost sight of them, and met no dip.
  if (active.some(({ endedAt }) => endedAt < (first?.firedAt ?? outage.to)))
    return fail(outage.kind === "no-endpoints" ? "missed/no-endpoints" : "reset");
  return first === undefined
    ? fail("late/pending")
    : fail("late", { minutes: Math.ceil((first.firedAt - outage.from) / MINUTE) });
}

function findFalseAlarm(day: TestedDay, isInPeriod: (at: number) => boolean): Failure | undefined {
  const { outage, firings, events } = day;
  const isOfOutage = (at: number): boolean =>
    outage !== undefined && at >= outage.from && at <= outage.to + ENDS_WITHIN;
  const alarm = firings.find(({ firedAt }) => isInPeriod(firedAt) && !isOfOutage(firedAt));
  if (alarm === undefined) return undefined;
  const { activeAt, firedAt } = alarm;
  const cause = events.findLast(({ from, to }) => activeAt >= from && activeAt <= to + AFTERMATH);
  const event = phrase(cause?.kind ?? "usual");
  if (firedAt < NIGHT_END) return failureAt(day, firedAt, "nights", { event });
  return failureAt(day, firedAt, cause?.kind === "spike" || cause?.kind === "rollout" ? "days/brief" : "days", {
    event,
  });
}

function findLingeringAlert(day: TestedDay): Failure | undefined {
  const end = day.outage?.to ?? DAY;
  const alert = day.firings.find(({ firedAt, endedAt }) => firedAt <= end + ENDS_WITHIN && endedAt > end + ENDS_WITHIN);
  return alert && failureAt(day, end, "days/lingers", { minutes: Math.ceil((alert.endedAt - end) / MINUTE) });
}

function failureAt(day: TestedDay, at: number, reason: string, facts: Facts): Failure {
  const minutes = Math.floor(at / MINUTE);
  const time = [Math.floor(minutes / 60), minutes % 60].map((part) => String(part).padStart(2, "0")).join(":");
  return { ...ruleFailure(reason, { ...facts, day: day.number, time }), graphs: graphsAround(day, at) };
}
