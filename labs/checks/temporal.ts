// Turns a rule into a check by saying when it must hold: at the end, always, never or eventually.
import type { TraceLine } from "@workbook/engine";
import type { CheckKind, Evaluator, Evidence, Failure, Judgement } from "../model/lab.ts";

/** Returns a failure, or undefined if the rule holds. */
type Rule = (evidence: Evidence) => Failure | undefined;

/** Holds when the schedule is over. */
export function atTheEnd(rule: Rule): Evaluator {
  return createEvaluator("at the end", (evidence) =>
    evidence.isOver ? finalJudgement(rule(evidence)) : { kind: "undecided" },
  );
}

/**
 * Holds `millis` after the fork. The lab needs a move at that time, even an empty one, so that the grader pauses there.
 */
export function atMoment(millis: (evidence: Evidence) => number, rule: Rule): Evaluator {
  return createEvaluator("at the end", (evidence) => {
    const elapsed = evidence.world.simulation.now - evidence.forkedAt;
    return evidence.isOver || elapsed >= millis(evidence) ? finalJudgement(rule(evidence)) : { kind: "undecided" };
  });
}

/** Holds whenever the grader evaluates it, from the fork to the end. */
export function always(rule: Rule): Evaluator {
  return createEvaluator("always", (evidence) => judgementSoFar(evidence, rule(evidence)));
}

/** Fails as soon as `rule` finds the forbidden event, and passes if it has found none by the end. */
export function never(rule: Rule): Evaluator {
  return createEvaluator("never", (evidence) => judgementSoFar(evidence, rule(evidence)));
}

/** Holds at the first evaluation, and is not evaluated again. Guards use this. */
export function fromTheStart(rule: Rule): Evaluator {
  return createEvaluator("yaml", (evidence) => finalJudgement(rule(evidence)));
}

/** Every event that `since` finds must be followed within `withinMillis` by one that `until` finds. */
export interface Deadline {
  readonly since: (evidence: Evidence) => readonly TraceLine[];
  readonly until: (evidence: Evidence, since: TraceLine) => TraceLine | undefined;
  readonly withinMillis: number;
  readonly late: (evidence: Evidence, since: TraceLine) => Failure;
}

export function eventually(deadline: Deadline): Evaluator {
  return createEvaluator("eventually", (evidence) => {
    const { simulation } = evidence.world;
    for (const since of deadline.since(evidence)) {
      const until = deadline.until(evidence, since);
      const end = until?.at ?? simulation.now;
      if (end - since.at > deadline.withinMillis) return deadline.late(evidence, since);
    }
    return evidence.isOver ? { kind: "passed" } : { kind: "undecided" };
  });
}

/** A check that decides for itself when it has passed, for behavior that spans several events. */
export function behavior(judge: (evidence: Evidence) => Judgement): Evaluator {
  return createEvaluator("behaviour", judge);
}

function createEvaluator(kind: CheckKind, judge: (evidence: Evidence) => Judgement): Evaluator {
  return { kind, judge };
}

function finalJudgement(failure: Failure | undefined): Judgement {
  return failure ?? { kind: "passed" };
}

/** A failure is final at once, but a check can pass only at the end of the schedule. */
function judgementSoFar(evidence: Evidence, failure: Failure | undefined): Judgement {
  if (failure !== undefined) return failure;
  return evidence.isOver ? { kind: "passed" } : { kind: "undecided" };
}

/** One check for each id. */
export function checksFor<Id extends string>(
  ids: readonly Id[],
  make: (id: Id) => Evaluator,
): Readonly<Record<string, Evaluator>> {
  return Object.fromEntries(ids.map((id) => [id, make(id)]));
}
