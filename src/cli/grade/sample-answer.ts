import { faultyFileOf, type QuestionRun, referenceAnswerOf } from "@workbook/labs";
import { reportText } from "../text.ts";

/** A right answer, on one line of a report. For a `fix`, it has the whole lines from the first change to the last. */
export function sampleAnswerText(run: QuestionRun): string {
  const example = referenceAnswerOf(run);
  const file = faultyFileOf(run);
  if (file === undefined) return reportText.forExample({ example });
  const before = file.text.trimEnd().split("\n");
  const after = example.trimEnd().split("\n");
  const head = countEqualLines(before, after);
  const tail = countEqualLines(before.slice(head).toReversed(), after.slice(head).toReversed());
  const quoteChanged = (lines: readonly string[]): string =>
    lines
      .slice(head, lines.length - tail)
      .filter((line) => line.trim() !== "")
      .map((line) => `\`${line}\``)
      .join(" ⏎ ");
  const change = { file: file.path, line: head + 1, removed: quoteChanged(before), added: quoteChanged(after) };
  if (change.added === "") return reportText.sampleRemoves(change);
  return change.removed === "" ? reportText.sampleInserts(change) : reportText.sampleReplaces(change);
}

function countEqualLines(lines: readonly string[], others: readonly string[]): number {
  const index = lines.findIndex((line, number) => line !== others[number]);
  return index === -1 ? lines.length : index;
}
