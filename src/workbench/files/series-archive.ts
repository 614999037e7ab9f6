import type { BenchCard } from "../../runtime/protocol/card.ts";
import { findBest } from "../../runtime/storage/best-work.ts";
import { workOn } from "../../runtime/storage/lab-versions.ts";
import type { Progress } from "../../runtime/storage/progress.ts";
import { editedFiles, givenFilesOf } from "./lab-files.ts";
import { type ArchivedWork, combinedArchive } from "./work-archive.ts";

/** A zip file with the best work on each level. A level that was never begun is left out, so a grade calls it missing. */
export function seriesArchive(levels: readonly BenchCard[], progress: Progress): Uint8Array<ArrayBuffer> {
  return combinedArchive(levels.map((card) => storedWorkOn(card, progress)).filter((work) => work !== undefined));
}

function storedWorkOn(card: BenchCard, progress: Progress): ArchivedWork | undefined {
  const best = findBest(progress, card);
  if (best !== undefined) return [{ id: card.id, version: best.version }, best];
  // Not all work has a best copy, such as work without points.
  const saved = workOn(progress, card);
  if (saved === undefined) return undefined;
  const asked = Object.entries(saved.answers).filter(([id]) => card.predictions.some((question) => question.id === id));
  const work = {
    files: editedFiles(card, { ...givenFilesOf(card), ...saved.files }),
    answers: Object.fromEntries(asked),
    commands: card.takesCommands ? (saved.commands ?? []) : [],
  };
  return [card, work];
}
