// A check that counts failed requests often decides long after they failed, when the cluster has recovered and shows
// nothing. This finds the outage that it is about: a period in which requests failed, or that the lab itself names.
import { advance, type Millis, view } from "@workbook/engine";
import type { Evidence, Outage } from "../../model/lab.ts";
import { keyframesOf } from "../../scenario/recording.ts";
import { decisionOf } from "../decision.ts";
import type { ScheduleRun } from "../schedule.ts";

/** An outage is over once no request has failed for this long. */
const CALM_MILLIS = 2000;
/** A run that ended this long before an outage has none of it. */
const MARGIN_MILLIS = 100;

/** A time in the outage that made the run's first check fail. Undefined unless that outage is over at `failedAt`. */
export function earlierHarmOf(run: ScheduleRun, failedAt: Millis): Millis | undefined {
  const { evidence, frames } = run;
  const outages = outagesIn(evidence);
  const at = decisionOf(run, 0)?.failure.at;
  if (at !== undefined && at < evidence.world.simulation.now) {
    // A check about a slow recovery names the last failed request.
    const ending = outages.find(({ to }) => to === at);
    return ending && Math.max(ending.from, at - CALM_MILLIS);
  }
  const past = outages.filter(({ to }) => to + CALM_MILLIS <= failedAt);
  if (past.length === 0) return undefined;
  const keyframes = keyframesOf({ start: evidence.before, frames });
  const reasonIfOverAt = (until: Millis): string | undefined => {
    const latest = keyframes.findLast(({ simulation }) => simulation.now <= until) ?? evidence.before;
    return reasonIn(run, { world: latest.simulation.now < until ? advance(latest, { until }) : latest, isOver: true });
  };
  const reason = reasonIn(run, evidence);
  if (reason === undefined) return undefined;
  const deciding = past.find(({ to }) => reasonIfOverAt(to + CALM_MILLIS) === reason);
  if (deciding === undefined || reasonIfOverAt(deciding.from - MARGIN_MILLIS) === reason) return undefined;
  return deciding.from;
}

/** Why the run's first check would fail in one of the run's worlds. */
export function reasonIn(
  { evidence }: ScheduleRun,
  { world, isOver }: Pick<Evidence, "world" | "isOver">,
): string | undefined {
  const lines = evidence.lines.filter(({ at }) => at <= world.simulation.now);
  const judgement = evidence.lab.checks[0]?.judge({ ...evidence, world, lines, isOver });
  return judgement?.kind === "failed" ? judgement.reason : undefined;
}

function outagesIn(evidence: Evidence): readonly Outage[] {
  const visits = view(evidence.world).traffic.flatMap(({ spans, firstFailureAt = 0, lastFailureAt = 0 }) =>
    spans
      .filter(({ failed }) => failed > 0)
      .map(({ from, to }) => ({ from: Math.max(from, firstFailureAt), to: Math.min(to, lastFailureAt) })),
  );
  const others = evidence.lab.findOutages?.(evidence) ?? [];
  const outages: Outage[] = [];
  for (const next of [...visits, ...others].toSorted((one, other) => one.from - other.from)) {
    const last = outages.at(-1);
    if (last === undefined || next.from > last.to + CALM_MILLIS) outages.push(next);
    else outages[outages.length - 1] = { from: last.from, to: Math.max(last.to, next.to) };
  }
  return outages.filter(({ from }) => from >= evidence.forkedAt);
}
