// Reads the learner's answers to predictions. All prediction checks share these functions.
import type { Evidence, Failure } from "./lab.ts";
import type { Fact, Facts } from "./phrase.ts";
import { NOT_SURE, type Prediction } from "./prediction.ts";

/** The options that all prediction checks have. */
export interface AnswerCheckOptions {
  /** The id of the prediction. */
  readonly id: string;
  /** The id of the check. Defaults to the id of the prediction. */
  readonly check?: string;
}

export function checkIdOf({ id, check }: AnswerCheckOptions): string {
  return check ?? id;
}

/** Returns the prediction with this id and kind. Throws if the lab has none. */
export function predictionOf<Kind extends Prediction["kind"]>(
  { lab }: Evidence,
  id: string,
  kind: Kind,
): Extract<Prediction, { readonly kind: Kind }> {
  const found = lab.predictions.find((prediction) => prediction.id === id);
  if (found?.kind !== kind) throw new Error(`lab ${lab.id} has no prediction ${id} of kind ${kind}`);
  return found as Extract<Prediction, { readonly kind: Kind }>;
}

export function answerTo({ submission }: Evidence, id: string): unknown {
  return propertyOf(submission.answers, id);
}

/** Returns an own property of an answer or of the truth, or undefined. */
export function propertyOf(record: unknown, key: string): unknown {
  if (typeof record !== "object" || record === null || !Object.hasOwn(record, key)) return undefined;
  return (record as Readonly<Record<string, unknown>>)[key];
}

/** The failure of an answer that is missing or "not sure". */
export function unansweredFailure(answer: unknown, expected: Fact): Failure | undefined {
  if (isMissing(answer)) return failureWith("unanswered", {});
  return answer === NOT_SURE ? failureWith("not-sure", { expected }) : undefined;
}

export function isMissing(answer: unknown): boolean {
  return answer === undefined || answer === null || answer === "";
}

/** Returns the correct answers. The truth is either one value or a list of alternatives. */
export function acceptedValues(truth: unknown): readonly (string | number)[] {
  const values: readonly unknown[] = Array.isArray(truth) ? truth : [truth];
  return values.filter((value): value is string | number => typeof value === "string" || typeof value === "number");
}

/**
 * Normalizes an answer to an option id. YAML 1.1 does not parse `yes`, `no` and bare numbers as strings, and learners
 * write `for ever` for `for-ever`.
 */
export function idIn(answer: unknown): string {
  if (typeof answer === "boolean") return answer ? "yes" : "no";
  return String(answer)
    .trim()
    .toLowerCase()
    .replace(/[\s_]+/g, "-");
}

/** Normalizes a list of answers to option ids. Returns undefined if the answer is not a list. */
export function idsIn(answer: unknown): readonly string[] | undefined {
  return Array.isArray(answer) ? answer.map(idIn) : undefined;
}

/** The longest answer that a message repeats. */
const QUOTE_LENGTH_MAX = 60;

export function answerExcerpt(answer: unknown): string {
  const text = typeof answer === "string" ? answer : (JSON.stringify(answer) ?? "");
  return text.length > QUOTE_LENGTH_MAX ? `${text.slice(0, QUOTE_LENGTH_MAX)}…` : text;
}

export function failureWith(reason: string, facts: Facts): Failure {
  return { kind: "failed", reason, facts };
}

export function misconceptionOf(belief: { readonly misconception?: string } = {}): Pick<Failure, "misconception"> {
  return belief.misconception === undefined ? {} : { misconception: belief.misconception };
}
