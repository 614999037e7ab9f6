import { idForLearner, isPersonal } from "../assignment/generated-entries.ts";
import { seedOfLearner } from "../grade/simulate.ts";
import { InvalidInput } from "../invalid.ts";
import { printable } from "../output/printable.ts";
import { drawRecordIn, writeDrawRecord } from "../submission/draw-record.ts";
import { fileIn, MARKER, readSubmissionDirectory } from "../submission/submission-directory.ts";
import type { Terminal } from "../terminal.ts";
import { cliText } from "../text.ts";
import { findWorkDirectory } from "./learner-files.ts";

/** The incident or paper to open for an id. The first session records the learner's name in the work's directory, and later ones reuse it. */
export function openDraw(id: string, learnerFlag: string | undefined, path: string, terminal: Terminal): string {
  if (!isPersonal(id)) return idForLearner(id, undefined);
  const directory = findWorkDirectory(id, path);
  const record = drawRecordIn(directory?.list() ?? [], id);
  const learner = record?.learner ?? learnerFlag ?? "";
  if (learner.trim() === "") throw new InvalidInput(cliText.needsLearner({ id }));
  const drawn = idForLearner(id, seedOfLearner(learner));
  const marker = directory && fileIn(readSubmissionDirectory(directory), MARKER);
  if (marker === undefined) return drawn;
  const name = printable(learner);
  const location = { file: marker.file };
  if (learnerFlag !== undefined && seedOfLearner(learnerFlag) !== seedOfLearner(learner))
    throw new InvalidInput(cliText.otherLearner({ name, given: printable(learnerFlag) }), location);
  if (record === undefined) {
    writeDrawRecord(marker, { learner, drawn });
    terminal.error(`${cliText.recordedLearner({ name, file: MARKER })}\n`);
  } else if ((record.drawn ?? drawn) !== drawn) throw new InvalidInput(cliText.editedRecord({ name }), location);
  return drawn;
}
