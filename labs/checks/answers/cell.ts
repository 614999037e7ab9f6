// Judges a single answer, such as one cell of a prediction table.
import type { Cell } from "../../model/lab.ts";
import { type CellQuestion, EITHER, NOT_SURE, type Tolerance } from "../../model/prediction.ts";
import { acceptedValues, idIn, isMissing, misconceptionOf, answerExcerpt } from "../../model/answer.ts";
import { plainText } from "../../model/plain-text.ts";
import { quantityOf, shownQuantity } from "../../model/quantity.ts";

/** A wrong answer and the belief that leads to it. */
export interface CellBelief {
  /** The second half of the message's name: `survives/four-is-two-more`. */
  readonly id: string;
  /** The answer as the learner would give it. */
  readonly answer: string | number;
  readonly misconception?: string;
}

/** A question with the learner's answer and the correct one. */
export interface AnsweredCell {
  readonly id: string;
  readonly question: CellQuestion;
  readonly answer: unknown;
  readonly truth: unknown;
  readonly tolerance: Tolerance;
  readonly beliefs: readonly CellBelief[];
}

/** Judges one cell. `check` is the name of the check, under which messages are looked up. */
export function judgeCell(check: string, cell: AnsweredCell): Cell {
  const { id, question, answer, truth, tolerance } = cell;
  if (isMissing(answer)) return { id, isRight: false, answered: "", expected: "" };
  const accepted = acceptedValues(truth);
  const expected = accepted.map((value) => formatValue(value, question)).join(EITHER);
  if (answer === NOT_SURE) return { id, isRight: false, answered: NOT_SURE, expected };
  const isRight = accepted.some((value) => isEqual(answer, value, { question, tolerance }));
  const answered = formatAnswer(answer, question);
  if (isRight) return { id, isRight, answered, expected };
  const belief = cell.beliefs.find((candidate) => isEqual(answer, candidate.answer, { question, tolerance: 0 }));
  if (belief === undefined) return { id, isRight, answered, expected };
  return { id, isRight, answered, expected, reason: `${check}/${belief.id}`, ...misconceptionOf(belief) };
}

interface Comparison {
  readonly question: CellQuestion;
  readonly tolerance: Tolerance;
}

function isEqual(answer: unknown, value: string | number, { question, tolerance }: Comparison): boolean {
  switch (question.kind) {
    case "number": {
      const actual = quantityOf(answer, question.unit);
      const truth = typeof value === "number" ? value : quantityOf(value, question.unit);
      return actual !== undefined && truth !== undefined && isWithin(actual, truth, tolerance);
    }
    case "choice":
      return idIn(answer) === String(value);
    case "text":
      return isText(answer) && plainText(String(answer)) === plainText(String(value));
  }
}

function isText(answer: unknown): boolean {
  return typeof answer === "string" || typeof answer === "number";
}

/** Allows for floating-point rounding errors. */
const EPSILON = 1e-9;

export function isWithin(actual: number, truth: number, tolerance: Tolerance): boolean {
  if (typeof tolerance === "number") return Math.abs(actual - truth) <= tolerance + EPSILON;
  if ("percent" in tolerance) return Math.abs(actual - truth) <= (truth * tolerance.percent) / 100 + EPSILON;
  return actual >= truth / tolerance.factor - EPSILON && actual <= truth * tolerance.factor + EPSILON;
}

function formatValue(value: string | number, question: CellQuestion): string {
  return question.kind === "number" && typeof value === "number" ? shownQuantity(value, question.unit) : String(value);
}

function formatAnswer(answer: unknown, question: CellQuestion): string {
  if (question.kind === "choice") return answerExcerpt(idIn(answer));
  const value = question.kind === "number" ? quantityOf(answer, question.unit) : undefined;
  return value === undefined || question.kind !== "number"
    ? answerExcerpt(answer)
    : shownQuantity(value, question.unit);
}
