import type { Evaluator, Evidence, Judgement } from "../../model/lab.ts";
import { EITHER, type Unit, type Tolerance } from "../../model/prediction.ts";
import {
  acceptedValues,
  type AnswerCheckOptions,
  answerTo,
  checkIdOf,
  failureWith,
  misconceptionOf,
  idIn,
  unansweredFailure,
  predictionOf,
  answerExcerpt,
} from "../../model/answer.ts";
import { isWithin } from "./cell.ts";
import { quantityOf, shownQuantity } from "../../model/quantity.ts";
import { phrase } from "../../model/phrase.ts";

/** A wrong number that a known misconception leads to. */
export interface QuantityBelief {
  /** The second half of the message's name: `hang/one-failure`. */
  readonly id: string;
  readonly value: number;
  readonly misconception?: string;
}

interface NumberQuestion extends AnswerCheckOptions {
  readonly unit: Unit;
  readonly tolerance: Tolerance;
  readonly beliefs: readonly QuantityBelief[];
  /** How far from a belief's value an answer still counts as that belief. */
  readonly beliefTolerance?: number;
}

/** Checks a predicted quantity against the value that the engine measured. */
export function predictsNumber(question: NumberQuestion): Evaluator {
  return { kind: "number", judge: (evidence) => judgeNumber(question, evidence) };
}

function judgeNumber(question: NumberQuestion, evidence: Evidence): Judgement {
  const { id, unit, tolerance } = question;
  const truth = Number(evidence.truth[id] ?? Number.NaN);
  const expected = shownQuantity(truth, unit);
  const answer = answerTo(evidence, id);
  const unanswered = unansweredFailure(answer, expected);
  if (unanswered !== undefined) return unanswered;
  const value = quantityOf(answer, unit);
  if (value === undefined)
    return failureWith("unreadable", { form: phrase(`form-${unit}`), answered: answerExcerpt(answer) });
  if (isWithin(value, truth, tolerance)) return { kind: "passed" };
  const facts = { question: id, expected, answered: shownQuantity(value, unit) };
  const beliefTolerance = question.beliefTolerance ?? 0;
  const belief = question.beliefs.find((candidate) => Math.abs(candidate.value - value) <= beliefTolerance);
  const check = checkIdOf(question);
  if (belief === undefined) return failureWith(check, facts);
  return { ...failureWith(`${check}/${belief.id}`, facts), ...misconceptionOf(belief) };
}

interface ChoiceQuestion extends AnswerCheckOptions {
  /** The belief behind each wrong option. */
  readonly misconceptions: Readonly<Record<string, string>>;
}

/** Checks a single-choice prediction against the outcome in the engine. */
export function predictsChoice(question: ChoiceQuestion): Evaluator {
  return { kind: "table", judge: (evidence) => judgeChoice(question, evidence) };
}

function judgeChoice(question: ChoiceQuestion, evidence: Evidence): Judgement {
  const { id, misconceptions } = question;
  const { options } = predictionOf(evidence, id, "choice");
  const right = acceptedValues(evidence.truth[id]).map(String);
  const expected = right.join(EITHER);
  const answer = answerTo(evidence, id);
  const unanswered = unansweredFailure(answer, expected);
  if (unanswered !== undefined) return unanswered;
  const chosen = idIn(answer);
  if (right.includes(chosen)) return { kind: "passed" };
  if (!options.includes(chosen)) {
    return failureWith("unreadable", { form: phrase("form-choice", { options }), answered: answerExcerpt(answer) });
  }
  const failure = failureWith(`${checkIdOf(question)}/${chosen}`, {
    question: id,
    expected,
    answered: answerExcerpt(answer),
  });
  const misconception = Object.hasOwn(misconceptions, chosen) ? misconceptions[chosen] : undefined;
  return misconception === undefined ? failure : { ...failure, misconception };
}
