import type { Answer } from "@workbook/labs";
import { isLines, isRecord } from "./record.ts";

/** The answers to a lab's questions, by the id of the question. */
export type Answers = Readonly<Record<string, Answer>>;

/** A text, a list of texts, or a record of such: rows of columns are the deepest. */
const DEPTH_MAX = 3;

export function isAnswers(value: unknown): value is Answers {
  return isRecord(value) && Object.values(value).every((answer) => isAnswer(answer, DEPTH_MAX));
}

function isAnswer(value: unknown, depth: number): boolean {
  if (typeof value === "string") return true;
  if (depth === 0) return false;
  if (Array.isArray(value)) return isLines(value);
  return isRecord(value) && Object.values(value).every((part) => isAnswer(part, depth - 1));
}
