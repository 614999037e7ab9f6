import { filesBelow, type FileTexts } from "@workbook/labs";
import {
  finishedFilesOf,
  firstFilesOf,
  isSameFiles,
  isSameSet,
  versionsIn,
  withoutGitData,
} from "../../../kinds/project/project-history.ts";
import { filesOfSet } from "../../../kinds/project/saved-files.ts";
import { ownFilesIn } from "../../../workbench/files/stage-files.ts";
import type { StageWork } from "./stage-work.ts";

/** The download is handed in, so it stays small. An export has the whole history. */
const VERSIONS_MAX = 20;

/** The files, with the solved and the latest versions as a directory's saved sets. Real Git could not read the simulated `.git`. */
export function downloadedFiles({ card, sync, project }: StageWork): FileTexts {
  const own = withoutGitData(ownFilesIn(card, sync.files()));
  const finished = card.stage.scorecard
    .flatMap((_, index) => (index === 0 ? firstFilesOf(project()) : finishedFilesOf(project(), index + 1)) ?? [])
    .filter(({ stage, files }) => stage === 1 || stage < card.stage.number || !isSameFiles(files, own));
  const latest = versionsIn(project())
    .filter((version) => !isSameFiles(version.files, own) && !finished.some((set) => isSameSet(version, set)))
    .toSorted((one, other) => Number(one.reason === "solved") - Number(other.reason === "solved"))
    .slice(-Math.max(1, VERSIONS_MAX - finished.filter(({ stage }) => stage > 1).length))
    .toSorted((one, other) => one.editedAt - other.editedAt);
  // The command line plays the year with the last set of a stage.
  const sets = [...latest, ...finished].toSorted((one, other) => one.stage - other.stage);
  const saved = sets.flatMap(({ stage, files }, index) => {
    const graded = filesBelow(card.stage.allDirectories, withoutGitData(files));
    return Object.entries(filesOfSet({ number: index + 1, stage, files: graded }));
  });
  return { ...Object.fromEntries(saved), ...own };
}
