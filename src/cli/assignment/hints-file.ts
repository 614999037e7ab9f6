import { type Lab, titleOf } from "@workbook/labs";
import { allWords } from "../custom-labs/loaded-labs.ts";
import { markdownTitle } from "../output/markdown-text.ts";
import { assignmentText } from "../text.ts";

export function hintsText(lab: Lab): string {
  const hints = (allWords(lab.id).labs[lab.id]?.hints ?? []).map(
    (hint, index) => `${assignmentText.hint({ number: index + 1 })}\n\n${hint}\n`,
  );
  return [`${assignmentText.hints({ title: markdownTitle(titleOf(lab.id, allWords(lab.id))) })}\n`, ...hints].join(
    "\n",
  );
}
