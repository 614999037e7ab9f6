import type { Cell, Failure, Judgement } from "../../model/lab.ts";
import { failureWith } from "../../model/answer.ts";

/**
 * Combines judged cells, with partial credit for the right ones.
 * Reports the first wrong cell that has its own message, or else the first wrong cell with the check's message.
 * An unanswered cell does not count as a mistake, and its correct answer is not revealed.
 */
export function judgeCells(check: string, question: string, cells: readonly Cell[]): Judgement {
  const right = cells.filter((cell) => cell.isRight).length;
  if (right === cells.length) return { kind: "passed" };
  const unanswered = cells.filter((cell) => cell.answered === "").length;
  if (unanswered === cells.length) return failureWith("unanswered", {});
  const earnedPercent = Math.floor((right * 100) / cells.length);
  const wrong = cells.filter((cell) => !cell.isRight && cell.answered !== "");
  const [first] = wrong;
  if (first === undefined) {
    return {
      kind: "failed",
      reason: "incomplete",
      facts: { open: unanswered, total: cells.length },
      earnedPercent,
      cells,
    };
  }
  const reportedCell = wrong.find((cell) => cell.reason !== undefined) ?? first;
  const { reason = check, misconception, id, answered, expected } = reportedCell;
  const [row, column = ""] = id.split("/");
  const failure: Failure = {
    kind: "failed",
    reason,
    facts: {
      question,
      right,
      total: cells.length,
      row,
      column,
      answered,
      expected,
    },
    earnedPercent,
    cells,
  };
  return misconception === undefined ? failure : { ...failure, misconception };
}
