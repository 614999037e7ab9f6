// Which of the files in a lab's editor come from the lab, and which are the learner's work.
import { filesBelow, type FileTexts } from "@workbook/labs";
import { type BenchCard, mainActivityOf, type StageCard } from "../../runtime/protocol/card.ts";

export type StageBench = BenchCard & { readonly stage: StageCard };

export function isStageBench(card: BenchCard): card is StageBench {
  return card.stage !== undefined;
}

/** The files that are always there. A stage's starter files are not among them, because they can be deleted. */
export function givenFilesOf({ files, stage }: BenchCard): FileTexts {
  const given = files.filter(({ isEditable }) => stage === undefined || !isEditable);
  return Object.fromEntries(given.map(({ path, text }) => [path, text]));
}

/** The files that are the answer. */
export function editedFiles(card: BenchCard, files: FileTexts): FileTexts {
  if (card.stage !== undefined) return filesBelow(card.stage.directories, files);
  const editable = card.files.filter((file) => file.isEditable).map((file) => file.path);
  return Object.fromEntries(editable.map((path) => [path, files[path] ?? ""]));
}

/** A lab that is solved with commands or answers alone lists its files in Help, so that the picture keeps its room. */
export function filesInTask(card: BenchCard): BenchCard["files"] {
  const { files, takesCommands, picture, stage, clonesFiles } = card;
  if (mainActivityOf(card) === "answers") return files;
  const needsEditor = files.some((file) => file.isEditable) || stage !== undefined || clonesFiles === true;
  return takesCommands && !needsEditor && picture !== "none" ? files : [];
}
