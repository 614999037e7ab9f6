// Cuts a run with many goals down to the one that has failed, the time that leads up to it, and the probes that matter then.
import type { PresentGoal } from "../../contract.ts";
import type { Span } from "../../sketch/model.ts";
import type { VitalsGoal, VitalsPicture } from "./model.ts";

/** The period is drawn with this much of what comes before and after it. */
const MARGIN_MILLIS = 3500;

/** A goal, and the time that is drawn for it. */
interface GoalPeriod extends Span {
  readonly goal: VitalsGoal;
}

/** The present goal is that of the failed check. */
export function goalOfCheck(check: string | undefined): PresentGoal<VitalsPicture, GoalPeriod> {
  return { find: ({ goals, length }) => findPeriod(goals, check, length), reduce };
}

/** A period begins where the goal before it ends. Undefined if no goal has this check. */
export function findPeriod(
  goals: readonly VitalsGoal[],
  check: string | undefined,
  length: number,
): GoalPeriod | undefined {
  const index = check === undefined ? -1 : goals.findIndex((goal) => goal.check === check);
  const goal = goals[index];
  if (goal === undefined) return undefined;
  const from = Math.min(goal.from, goals[index - 1]?.to ?? 0);
  return { goal, from: Math.max(0, from - MARGIN_MILLIS), to: Math.min(length, goal.to + MARGIN_MILLIS) };
}

function reduce(whole: VitalsPicture, { from, to, goal }: GoalPeriod): VitalsPicture {
  const isInside = (at: number): boolean => from <= at && at <= to;
  const cut = <Item extends Span>(spans: readonly Item[]): readonly Item[] =>
    spans
      .filter((span) => span.from < to && span.to > from)
      .map((span) => ({ ...span, from: Math.max(from, span.from), to: Math.min(to, span.to) }));
  const probes = whole.probes.map((probe) => ({
    ...probe,
    waits: cut(probe.waits),
    allowance: probe.allowance.filter(isInside),
    results: probe.results.filter(({ at }) => isInside(at)),
  }));
  const { outage, spare, hangDuringStartAt = -1 } = whole;
  return {
    ...whole,
    from,
    length: to,
    phases: cut(whole.phases),
    kills: whole.kills.filter(isInside),
    probes: chooseProbes(probes, goal),
    unready: cut(whole.unready),
    goals: [goal],
    hangDuringStartAt: isInside(hangDuringStartAt) ? hangDuringStartAt : undefined,
    outage: outage && cut([outage])[0],
    spare: spare && { ...spare, bars: cut(spare.bars) },
  };
}

/** The probes that kill. Without a kill, those that fail, and one that should kill. If there are none, those that run. */
function chooseProbes(probes: VitalsPicture["probes"], goal: VitalsGoal): VitalsPicture["probes"] {
  const killing = probes.filter(
    ({ type, results, threshold }) => type !== "readiness" && results.some(({ failures }) => failures === threshold),
  );
  const failing = probes.filter(
    ({ type, results }) =>
      results.some(({ failures }) => failures > 0) || (goal.kind === "kill" && type === "liveness"),
  );
  const running = probes.filter(({ results }) => results.length > 0);
  return [killing, failing, running].find(({ length }) => length > 0) ?? probes;
}
