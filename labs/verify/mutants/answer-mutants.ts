import { idIn, idsIn, propertyOf } from "../../model/answer.ts";
import { quantityOf } from "../../model/quantity.ts";
import type { Lab } from "../../model/lab.ts";
import type { Truth } from "../../model/run.ts";
import { type CellQuestion, isGiven, isMatrix, NOT_SURE, type Prediction, type Unit } from "../../model/prediction.ts";
import { removeAt, type Mutant, swapWithNext, withAnswer } from "./mutant.ts";

/** Returns mutants of the reference that each answer one prediction wrongly. */
export function answerMutants(lab: Lab, truth: Truth): readonly Mutant[] {
  return lab.predictions.flatMap((prediction) => {
    const { id } = prediction;
    const right = lab.solution.answers[id];
    const wrongs = [...wrongAnswers(prediction, right, truth[id]), { where: "not-sure", answer: NOT_SURE }];
    const mutants = wrongs.map(({ where, answer }) => ({
      id: `answer:${id}/${where}`,
      submission: withAnswer(lab.solution, id, answer),
    }));
    const answers = Object.fromEntries(Object.entries(lab.solution.answers).filter(([name]) => name !== id));
    return [...mutants, { id: `answer:${id}/none`, submission: { ...lab.solution, answers } }];
  });
}

interface WrongAnswer {
  /** What was changed, in the name of the mutant. */
  readonly where: string;
  readonly answer: unknown;
}

function wrongAnswers(prediction: Prediction, right: unknown, truth: unknown): readonly WrongAnswer[] {
  switch (prediction.kind) {
    case "many":
      return wrongLists(prediction.options, right);
    case "order":
      return wrongOrders(right);
    case "classes":
      return prediction.items.flatMap((item) =>
        wrongCells(
          { kind: "choice", options: prediction.classes },
          propertyOf(right, item),
          propertyOf(truth, item),
        ).map(({ where, answer }) => ({ where: `${item}/${where}`, answer: { ...recordOf(right), [item]: answer } })),
      );
    case "table":
      return isMatrix(prediction) ? wrongMarks(prediction, right) : wrongTables(prediction, right, truth);
    default:
      return wrongCells(prediction, right, truth);
  }
}

function recordOf(answer: unknown): Readonly<Record<string, unknown>> {
  return typeof answer === "object" && answer !== null ? (answer as Readonly<Record<string, unknown>>) : {};
}

function wrongCells(question: CellQuestion, right: unknown, truth: unknown): readonly WrongAnswer[] {
  switch (question.kind) {
    case "choice": {
      const accepted = Array.isArray(truth) ? truth.map(idIn) : [idIn(right)];
      return question.options.filter((id) => !accepted.includes(id)).map((id) => ({ where: id, answer: id }));
    }
    case "number":
      return wrongNumbers(right, question.unit);
    case "text":
      return wrongTexts(String(right));
  }
}

/** For each unit, a suffix that makes the right digits a wrong answer. */
const WRONG_UNIT: Readonly<Record<Unit, string>> = {
  s: " min",
  ms: " s",
  count: " s",
  percent: " s",
  bytes: "Ti",
  cpu: " s",
  number: " s",
};

function wrongNumbers(right: unknown, unit: Unit): readonly WrongAnswer[] {
  const value = quantityOf(right, unit) ?? 0;
  const nearby: readonly WrongAnswer[] =
    unit === "count"
      ? [{ where: "one-more", answer: value + 1 }, ...(value > 0 ? [{ where: "one-less", answer: value - 1 }] : [])]
      : [];
  const far =
    value === 0
      ? [{ where: "something", answer: formatQuantity(100, unit) }]
      : [{ where: "tenfold", answer: formatQuantity(value * 10, unit) }];
  const wrongUnit = value === 0 ? [] : [{ where: "unit", answer: `${formatNumber(value)}${WRONG_UNIT[unit]}` }];
  return [...nearby, ...far, ...wrongUnit];
}

function formatQuantity(value: number, unit: Unit): string {
  return unit === "s" ? `${formatNumber(value)} s` : formatNumber(value);
}

function formatNumber(value: number): string {
  return String(Math.floor(value * 1000 + 0.5) / 1000);
}

/** Returns a near miss (the last number plus one, or else the text without its last letter) and an unrelated text. */
function wrongTexts(right: string): readonly WrongAnswer[] {
  const last = /(\d+)(?!.*\d)/.exec(right);
  const near =
    last === null
      ? right.slice(0, -1)
      : `${right.slice(0, last.index)}${Number(last[0]) + 1}${right.slice(last.index + last[0].length)}`;
  return [
    { where: "near", answer: near },
    { where: "other", answer: "something-else" },
  ];
}

function wrongLists(options: readonly string[], right: unknown): readonly WrongAnswer[] {
  const chosen = idsIn(right) ?? [];
  return options.map((id) =>
    chosen.includes(id)
      ? { where: `without-${id}`, answer: chosen.filter((rowAnswer) => rowAnswer !== id) }
      : { where: `with-${id}`, answer: [...chosen, id] },
  );
}

function wrongOrders(right: unknown): readonly WrongAnswer[] {
  const order = idsIn(right) ?? [];
  const swaps = order
    .slice(1)
    .map((_, index) => ({ where: `swap-${index + 1},${index + 2}`, answer: swapWithNext(order, index) }));
  const missing = order.map((step, index) => ({ where: `without-${step}`, answer: removeAt(order, index) }));
  return [...swaps, ...missing, { where: "reversed", answer: order.toReversed() }];
}

type Table = Extract<Prediction, { readonly kind: "table" }>;

function wrongTables(table: Table, right: unknown, truth: unknown): readonly WrongAnswer[] {
  const cells = table.rows.flatMap((row) =>
    table.columns
      .filter((column) => !isGiven(table, row, column.id))
      .flatMap((column) => {
        const question: CellQuestion = column.kind === "mark" ? { kind: "choice", options: ["yes", "no"] } : column;
        const cell = propertyOf(propertyOf(right, row), column.id);
        const cellTruth = propertyOf(propertyOf(truth, row), column.id);
        return wrongCells(question, cell, cellTruth).map(({ where, answer }) => ({
          where: `${row}/${column.id}/${where}`,
          answer: { ...recordOf(right), [row]: { ...recordOf(propertyOf(right, row)), [column.id]: answer } },
        }));
      }),
  );
  return [...cells, ...swappedRows(table, right, truth)];
}

/** Swaps each pair of adjacent rows whose right answers differ. */
function swappedRows(table: Table, right: unknown, truth: unknown): readonly WrongAnswer[] {
  return table.rows.slice(1).flatMap((row, index) => {
    const previousRow = table.rows[index] ?? "";
    const previousAnswer = propertyOf(right, previousRow);
    const other = propertyOf(right, row);
    if (JSON.stringify(previousAnswer) === JSON.stringify(other)) return [];
    if (JSON.stringify(propertyOf(truth, previousRow)) === JSON.stringify(propertyOf(truth, row))) return [];
    return [
      {
        where: `rows-${previousRow},${row}`,
        answer: { ...recordOf(right), [previousRow]: other, [row]: previousAnswer },
      },
    ];
  });
}

function wrongMarks(table: Table, right: unknown): readonly WrongAnswer[] {
  return table.rows.flatMap((row) => {
    const columns = table.columns.map(({ id }) => id).filter((id) => !isGiven(table, row, id));
    return wrongLists(columns, propertyOf(right, row)).map(({ where, answer }) => ({
      where: `${row}/${where}`,
      answer: { ...recordOf(right), [row]: answer },
    }));
  });
}
