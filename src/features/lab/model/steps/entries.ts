// Puts an answer to a question into lines of text, so that the help can compare it with the reference answer.
import { type Answer, isMatrix, type Prediction, type Unit } from "@workbook/labs";
import { listIn, readKey, textIn } from "../../../../ui/answers/answer.ts";
import { separator } from "../../../../text/join.ts";
import { openColumnsOf, type TableQuestion } from "./parts.ts";

/** One line of an answer in words: the whole of a simple answer, a position in an order, or a cell of a table. */
export interface AnswerEntry {
  readonly label: string;
  /** Empty where nothing was answered. */
  readonly text: string;
}

type LabelOf = (id: string) => string;

/** Returns an answer's lines. Any two answers to one question have the same labels in the same order. */
export function entriesOf(question: Prediction, answer: Answer | undefined, labelOf: LabelOf): readonly AnswerEntry[] {
  const whole = (text: string): readonly AnswerEntry[] => [{ label: "", text }];
  switch (question.kind) {
    case "number":
    case "text":
    case "choice":
      return whole(cellText(question, answer, labelOf));
    case "many":
      return whole(tickedText(question.options, answer, labelOf));
    case "order":
      return question.steps.map((_, index) => {
        const step = listIn(answer)[index];
        return { label: `${index + 1}.`, text: step === undefined ? "" : labelOf(step) };
      });
    case "classes":
      return question.items.map((row) => ({
        label: labelOf(row),
        text: cellText({ kind: "choice" }, readKey(answer, row), labelOf),
      }));
    case "table":
      return question.rows.flatMap((row) => rowEntries(question, row, readKey(answer, row), labelOf));
  }
}

function rowEntries(
  table: TableQuestion,
  row: string,
  answer: Answer | undefined,
  labelOf: LabelOf,
): readonly AnswerEntry[] {
  const openColumns = openColumnsOf(table, row);
  if (isMatrix(table)) {
    const ids = openColumns.map(({ id }) => id);
    return [{ label: labelOf(row), text: tickedText(ids, answer, labelOf) }];
  }
  return openColumns.map((column) => ({
    label: table.columns.length === 1 ? labelOf(row) : `${labelOf(row)} · ${labelOf(column.id)}`,
    text: cellText(column, readKey(answer, column.id), labelOf),
  }));
}

/** The labels of the options that are ticked. */
function tickedText(ids: readonly string[], answer: Answer | undefined, labelOf: LabelOf): string {
  return ids
    .filter((id) => listIn(answer).includes(id))
    .map(labelOf)
    .join(separator("semicolon"));
}

const SUFFIXES: Partial<Record<Unit, string>> = { s: " s", ms: " ms", percent: "%" };

/** One value as it is shown: free text, the label of a choice, or a number with its unit. */
function cellText(
  cell: { readonly kind: string; readonly unit?: Unit },
  answer: Answer | undefined,
  labelOf: LabelOf,
): string {
  const text = textIn(answer).trim();
  if (text === "" || cell.kind === "text") return text;
  if (cell.unit === undefined) return labelOf(text);
  return /^[\d.]+$/.test(text) ? text + (SUFFIXES[cell.unit] ?? "") : text;
}
