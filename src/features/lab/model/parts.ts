// A table or a classification is asked row by row, and stored as one answer.
import { type Answer, type Column, givenIn, isMatrix, type Prediction, type Submission } from "@workbook/labs";
import { listIn, partIn, recordIn, textIn } from "../../../ui/answers/answer.ts";

/** What one step asks: a whole question, or one of its rows. */
export interface Part {
  readonly question: Prediction;
  readonly row?: string | undefined;
}

export type Table = Extract<Prediction, { readonly kind: "table" }>;

/** The rows that have something to answer. */
export function rowsOf(question: Prediction): readonly string[] {
  if (question.kind === "classes") return question.items;
  return question.kind === "table" ? question.rows.filter((row) => openColumnsOf(question, row).length > 0) : [];
}

export function openColumnsOf(table: Table, row: string): readonly Column[] {
  return table.columns.filter(({ id }) => givenIn(table, row, id) === undefined);
}

/** Undefined unless it is complete. Earlier releases also stored "not sure", and rows that were half filled in. */
export function answerIn(answers: Submission["answers"], part: Part): Answer | undefined {
  const stored = storedIn(answers, part);
  return isComplete(part, stored) ? stored : undefined;
}

/** What the controls begin with. */
export function draftIn(answers: Submission["answers"], part: Part): Answer {
  const { question } = part;
  if (question.kind === "order") return answerIn(answers, part) ?? question.steps;
  return takesMarks(part) ? listIn(storedIn(answers, part)) : (storedIn(answers, part) ?? "");
}

function storedIn(answers: Submission["answers"], { question, row }: Part): Answer | undefined {
  const whole = partIn(answers as Answer, question.id);
  return row === undefined ? whole : partIn(whole, row);
}

export function isComplete({ question, row }: Part, value: Answer | undefined): boolean {
  const rows = row === undefined ? rowsOf(question) : [];
  if (rows.length > 0) return rows.every((id) => isComplete({ question, row: id }, partIn(value, id)));
  if (question.kind === "order") return question.steps.every((id) => listIn(value).includes(id));
  if (takesMarks({ question, row })) return Array.isArray(value);
  const isRow = question.kind === "table" && row !== undefined;
  const cells = isRow ? openColumnsOf(question, row).map(({ id }) => partIn(value, id)) : [value];
  return cells.every((cell) => textIn(cell).trim() !== "");
}

function takesMarks({ question, row }: Part): boolean {
  return question.kind === "many" || (question.kind === "table" && isMatrix(question) && row !== undefined);
}

/** Whether one of its own options already stands for an empty answer. */
export function hasOptionForNone({ question }: Part): boolean {
  const options = question.kind === "many" ? question.options : [];
  const columns = question.kind === "table" ? question.columns.map(({ id }) => id) : [];
  return [...options, ...columns].some((id) => id === "none" || id === "nothing");
}

/** Whether one click answers it. */
export function isOneChoice({ question, row }: Part): boolean {
  if (row === undefined) return question.kind === "choice";
  if (question.kind !== "table") return true;
  const columns = openColumnsOf(question, row);
  return columns.length === 1 && columns[0]?.kind === "choice";
}

/** An answer with one row or cell replaced. */
export function withPart(answer: Answer | undefined, key: string, value: Answer): Answer {
  return { ...recordIn(answer), [key]: value };
}
