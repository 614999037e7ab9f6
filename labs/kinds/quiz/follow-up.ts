// Takes the steps that follow a typed answer, and judges the cluster after them.
import type { World } from "@workbook/engine";
import { evaluateCondition } from "../../checks/goals.ts";
import { conditionOf } from "../../format/conditions.ts";
import { forEachCase } from "../../format/each.ts";
import type { ConditionSpec, StepSpec } from "../../format/spec.ts";
import type { ExecutedCommand } from "../../model/lab.ts";
import { findInOrder, withMarks } from "./marks.ts";
import type { QuestionRun } from "../../format/question-run.ts";
import { type Shortfall, unmetCondition } from "./shortfall.ts";
import { transcribe, type Transcribed } from "./transcribe.ts";
import type { AnswerVerdict, WrongAnswer } from "./verdict.ts";

export interface JudgedRun extends Transcribed {
  readonly verdict: AnswerVerdict;
  readonly shortfall?: Shortfall | undefined;
}

interface Unmet {
  readonly explanation?: string | undefined;
  readonly shortfall?: Shortfall | undefined;
}

/** The limits come last, so that only an answer that does the job is told that it goes too far. */
export function judgeFollowUp(run: QuestionRun, world: World, ran: readonly ExecutedCommand[]): JudgedRun {
  const { conditions = [], limits = [], prints = [] } = run.task ?? {};
  const { isComplete, ...after } = takeSteps(world, run.steps ?? []);
  const refuse = (reason: WrongAnswer["reason"], { explanation, shortfall }: Unmet = {}): JudgedRun => ({
    ...after,
    shortfall,
    verdict: { kind: "wrong", reason, ...(explanation !== undefined && { explanation }) },
  });
  if (!isComplete) return refuse("unmet");
  const marks = Object.values(run.marks ?? []);
  const matches = findInOrder(after.transcript, marks);
  const isMarked = matches.length === marks.length;
  const unmet = findUnmet(conditions, after.execution.world, ran);
  if (unmet !== undefined) return refuse(isMarked && marks.length + prints.length > 0 ? "partly" : "unmet", unmet);
  if (!isMarked) return refuse("unmet");
  const exceeded = findUnmet(limits, after.execution.world, ran);
  if (exceeded !== undefined) return refuse("too-far", exceeded);
  return { ...after, transcript: withMarks(after.transcript, matches), verdict: { kind: "right" } };
}

/**
 * A step throws if it needs something that the answer has not created, such as a Pod's address. The steps before it are
 * kept, because the cause may be a gap in the simulation that they met.
 */
function takeSteps(world: World, steps: readonly StepSpec[]): Transcribed & { readonly isComplete: boolean } {
  try {
    return { ...transcribe(world, steps), isComplete: true };
  } catch (error) {
    if (error instanceof RangeError) return { ...takeSteps(world, steps.slice(0, -1)), isComplete: false };
    throw error;
  }
}

function findUnmet(specs: readonly ConditionSpec[], world: World, ran: readonly ExecutedCommand[]): Unmet | undefined {
  for (const spec of specs.flatMap(forEachCase)) {
    const found = evaluateCondition(conditionOf(spec, "wrong"), world, ran);
    if (found !== undefined) return { explanation: spec.message, shortfall: unmetCondition(spec, found) };
  }
  return undefined;
}
