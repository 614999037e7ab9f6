// A lab's checks and questions as ordered steps.
import type { Prediction, Report } from "@workbook/labs";
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import { listGoals } from "./is-solved.ts";
import type { Result } from "./state.ts";

export interface Step {
  readonly id: string;
  /** It is done when all of these hold. */
  readonly checks: readonly string[];
  /** Undefined if the lab's author has written none. */
  readonly text: string | undefined;
  readonly question?: Prediction | undefined;
}

/** The written steps, between the questions and the goals that they leave out. */
export function listSteps(card: BenchCard): readonly Step[] {
  const written = Object.entries(card.words.steps ?? {}).map(([id, text]) => makeStep(card, id, text));
  const questions = card.predictions.filter((question) => !written.some((step) => step.question === question));
  const goals = listGoals(card).filter((id) => !written.some(({ checks }) => checks.includes(id)));
  return [...questions.map(({ id }) => makeStep(card, id)), ...written, ...goals.map((id) => makeStep(card, id))];
}

/** `id` lists checks, or names a question. */
function makeStep({ checks, predictions, questionOf = {} }: BenchCard, id: string, text?: string): Step {
  const names = id.split(", ");
  const question = predictions.find((one) => names.some((name) => one.id === (questionOf[name] ?? name)));
  const isNamed = (check: string): boolean =>
    names.includes(check) || (question !== undefined && questionOf[check] === question.id);
  return { id, text, question, checks: checks.filter(isNamed) };
}

export function holdsIn(report: Report | undefined, checks: readonly string[]): boolean {
  return report?.findings.every(({ id, passed }) => passed || !checks.includes(id)) === true;
}

/** The checks of the steps that the result's action has completed. */
export function listGainedGoals(card: BenchCard, { action, report }: Result): readonly string[] {
  if (action.kind !== "change") return [];
  return listSteps(card)
    .filter(
      ({ question, checks }) => question === undefined && holdsIn(report, checks) && !holdsIn(action.before, checks),
    )
    .flatMap(({ checks }) => checks);
}
