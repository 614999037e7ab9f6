// Reads and writes the learner's answers to a lab's questions. A table or a classification is asked row by row but
// stored as one answer, so these functions work on a part: a whole question, or one of its rows.
import {
  type Answer,
  type Column,
  givenIn,
  isMatrix,
  type Prediction as Question,
  type Submission,
} from "@workbook/labs";
import { listIn, readKey, recordIn, textIn } from "../../../../ui/answers/answer.ts";

/** What one step asks: a whole question, or one of its rows. */
export interface QuestionPart {
  readonly question: Question;
  readonly row?: string | undefined;
}

export type TableQuestion = Extract<Question, { readonly kind: "table" }>;

/** The rows that have something to answer. In a classification, each item to put into a class is a row. */
export function rowsOf(question: Question): readonly string[] {
  if (question.kind === "classes") return question.items;
  return question.kind === "table" ? question.rows.filter((row) => openColumnsOf(question, row).length > 0) : [];
}

/** The columns that the learner must fill in for a row, because the question does not give their values. */
export function openColumnsOf(table: TableQuestion, row: string): readonly Column[] {
  return table.columns.filter(({ id }) => givenIn(table, row, id) === undefined);
}

/** Returns the stored answer to a part, unless it is "not sure" or has rows that are half filled in. */
export function findCompleteAnswer(answers: Submission["answers"], part: QuestionPart): Answer | undefined {
  const stored = findStoredAnswer(answers, part);
  return isComplete(part, stored) ? stored : undefined;
}

/** Returns the value that a part's form begins with: what is stored, even if incomplete, or else an empty answer. */
export function createDraft(answers: Submission["answers"], part: QuestionPart): Answer {
  const { question } = part;
  // A question that asks to put steps in order has no empty answer, so it begins in the order in which it lists them.
  if (question.kind === "order") return findCompleteAnswer(answers, part) ?? question.steps;
  const stored = findStoredAnswer(answers, part);
  return hasBoxes(part) ? listIn(stored) : (stored ?? "");
}

/** Answers are nested records: by question, then by row, then by column. */
function findStoredAnswer(answers: Submission["answers"], { question, row }: QuestionPart): Answer | undefined {
  const whole = readKey(answers as Answer, question.id);
  return row === undefined ? whole : readKey(whole, row);
}

/** Whether a value answers all of a part, so that it can be graded. */
export function isComplete(part: QuestionPart, value: Answer | undefined): boolean {
  const { question, row } = part;
  // Ticking no box is an answer too.
  if (hasBoxes(part)) return Array.isArray(value);
  if (question.kind === "order") return question.steps.every((id) => listIn(value).includes(id));
  if (row === undefined) return isWholeQuestionComplete(question, value);
  if (question.kind === "table") return openColumnsOf(question, row).every(({ id }) => isFilledIn(readKey(value, id)));
  return isFilledIn(value);
}

function isWholeQuestionComplete(question: Question, value: Answer | undefined): boolean {
  const rows = rowsOf(question);
  if (rows.length === 0) return isFilledIn(value);
  return rows.every((row) => isComplete({ question, row }, readKey(value, row)));
}

function isFilledIn(value: Answer | undefined): boolean {
  return textIn(value).trim() !== "";
}

/** Whether it is answered by ticking any number of boxes. */
function hasBoxes({ question, row }: QuestionPart): boolean {
  const isMultipleChoice = question.kind === "many";
  const isTableOfBoxes = question.kind === "table" && isMatrix(question);
  return isMultipleChoice || (isTableOfBoxes && row !== undefined);
}

/** Whether one of its boxes already stands for an empty answer, which an author gives the id `none` or `nothing`. */
export function hasOptionForNone({ question }: QuestionPart): boolean {
  const options = question.kind === "many" ? question.options : [];
  const columns = question.kind === "table" ? question.columns.map(({ id }) => id) : [];
  return [...options, ...columns].some((id) => id === "none" || id === "nothing");
}

/** Whether one click answers it. */
export function isOneChoice({ question, row }: QuestionPart): boolean {
  if (row === undefined) return question.kind === "choice";
  // The only other question with rows is a classification, in which each row has one choice.
  if (question.kind !== "table") return true;
  const columns = openColumnsOf(question, row);
  return columns.length === 1 && columns[0]?.kind === "choice";
}

/** An answer with one row or cell replaced. */
export function withKey(answer: Answer | undefined, key: string, value: Answer): Answer {
  return { ...recordIn(answer), [key]: value };
}
