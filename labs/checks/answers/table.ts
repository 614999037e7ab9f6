import type { Cell, Evaluator, Evidence, Judgement } from "../../model/lab.ts";
import {
  type CellQuestion,
  isGiven,
  isMatrix,
  NOT_SURE,
  type Prediction,
  type Tolerance,
} from "../../model/prediction.ts";
import {
  type AnswerCheckOptions,
  answerTo,
  checkIdOf,
  failureWith,
  idsIn,
  isMissing,
  propertyOf,
  predictionOf,
  answerExcerpt,
} from "../../model/answer.ts";
import { type CellBelief, judgeCell } from "./cell.ts";
import { judgeCells } from "./judge-cells.ts";
import { phrase } from "../../model/phrase.ts";

/** A belief about cells: `cell` is `row/column`, where `*` stands for every row or column. */
export interface TableBelief extends CellBelief {
  readonly cell: string;
}

interface TableQuestion extends AnswerCheckOptions {
  /** The rows and columns that this check covers. Defaults to the whole table. */
  readonly rows?: readonly string[];
  readonly columns?: readonly string[];
  /** The tolerance of each column. Defaults to 0. */
  readonly tolerance?: Readonly<Record<string, Tolerance>>;
  readonly beliefs?: readonly TableBelief[];
}

type Table = Extract<Prediction, { readonly kind: "table" }>;

/**
 * Checks a table against `truth[id][row][column]`, with partial credit for each cell.
 * If all columns are check marks, `truth[id][row]` lists the marked columns, and only cells that were marked or should
 * have been count.
 */
export function predictsTable(question: TableQuestion): Evaluator {
  return { kind: "table", judge: (evidence) => judgeTable(question, evidence) };
}

function judgeTable(question: TableQuestion, evidence: Evidence): Judgement {
  const prediction = selectSubtable(question, predictionOf(evidence, question.id, "table"));
  const answer = answerTo(evidence, question.id);
  if (isMissing(answer)) return failureWith("unanswered", {});
  if (typeof answer !== "object" && answer !== NOT_SURE) {
    return failureWith("unreadable", { form: phrase("form-table"), answered: answerExcerpt(answer) });
  }
  if (
    answer !== NOT_SURE &&
    isMatrix(prediction) &&
    prediction.rows.every((row) => hasNoMarks(propertyOf(answer, row)))
  ) {
    return failureWith("unanswered", {});
  }
  const cells = isMatrix(prediction)
    ? judgeMarks(question, evidence, prediction)
    : judgeValues(question, evidence, prediction);
  return judgeCells(checkIdOf(question), question.id, cells);
}

function hasNoMarks(row: unknown): boolean {
  return isMissing(row) || idsIn(row)?.length === 0;
}

function selectSubtable({ rows, columns }: TableQuestion, table: Table): Table {
  return {
    ...table,
    rows: table.rows.filter((row) => rows?.includes(row) !== false),
    columns: table.columns.filter((column) => columns?.includes(column.id) !== false),
  };
}

function judgeValues(question: TableQuestion, evidence: Evidence, prediction: Table): readonly Cell[] {
  const answer = answerTo(evidence, question.id);
  const truth = evidence.truth[question.id];
  return prediction.rows.flatMap((row) =>
    prediction.columns
      .filter((column) => !isGiven(prediction, row, column.id))
      .map((column) =>
        judgeCell(checkIdOf(question), {
          id: `${row}/${column.id}`,
          question: cellQuestionOf(column),
          answer: answer === NOT_SURE ? NOT_SURE : propertyOf(propertyOf(answer, row), column.id),
          truth: propertyOf(propertyOf(truth, row), column.id),
          tolerance: question.tolerance?.[column.id] ?? 0,
          beliefs: beliefsAbout(question, row, column.id),
        }),
      ),
  );
}

/** In a table with other kinds of columns, a check mark is judged as a yes/no choice. */
function cellQuestionOf(column: Table["columns"][number]): CellQuestion {
  return column.kind === "mark" ? { kind: "choice", options: ["yes", "no"] } : column;
}

function beliefsAbout({ beliefs = [] }: TableQuestion, row: string, column: string): readonly TableBelief[] {
  return beliefs.filter(({ cell }) => {
    const [rowPattern, columnPattern] = cell.split("/");
    return (rowPattern === "*" || rowPattern === row) && (columnPattern === "*" || columnPattern === column);
  });
}

/** Judges the cells that were marked or should have been. Leaving a cell empty earns no credit. */
function judgeMarks(question: TableQuestion, evidence: Evidence, prediction: Table): readonly Cell[] {
  const answer = answerTo(evidence, question.id);
  const truth = evidence.truth[question.id];
  return prediction.rows.flatMap((row) => {
    const marked = idsIn(propertyOf(answer, row)) ?? [];
    const right = idsIn(propertyOf(truth, row)) ?? [];
    return prediction.columns
      .filter(
        ({ id }) => (answer === NOT_SURE || marked.includes(id) || right.includes(id)) && !isGiven(prediction, row, id),
      )
      .map(({ id }) =>
        judgeCell(checkIdOf(question), {
          id: `${row}/${id}`,
          question: { kind: "choice", options: ["yes", "no"] },
          answer: answer === NOT_SURE ? NOT_SURE : markOf(marked, id),
          truth: markOf(right, id),
          tolerance: 0,
          beliefs: beliefsAbout(question, row, id),
        }),
      );
  });
}

function markOf(markedColumns: readonly string[], column: string): "yes" | "no" {
  return markedColumns.includes(column) ? "yes" : "no";
}
