// Chooses the two sets of files that a year compares.
import { carriedInto, filesBelow, yearOf } from "@workbook/labs";
import {
  finishedFilesOf,
  firstFilesOf,
  isEdited,
  isSameFiles,
  withoutGitData,
} from "../../../kinds/project/project-history.ts";
import type { Project, FileSet } from "../../../runtime/storage/work/project-format.ts";
import type { YearRequest } from "../../../kinds/project/year-protocol.ts";
import type { StageBench } from "../../../workbench/files/lab-files.ts";

type Side = YearRequest["sides"][number];

/**
 * The learner's current files, against those that finished the `complete` stage. Up to that stage, or without one, the
 * rival is the first stage. The reference stands in for files that are missing. The year ends with the last day
 * that the current files were written for.
 */
export function yearRequestOf(
  project: Project,
  first: StageBench,
  last: StageBench,
  complete?: StageBench,
): YearRequest {
  const stages = last.stage.scorecard.map(({ id }) => id);
  const sideOf = ({ files }: FileSet, stage: number): Side => ({
    source: "own",
    stage,
    lab: stages[stage - 1] ?? last.id,
    files: withoutGitData(filesBelow(last.stage.allDirectories, files)),
  });
  const { current } = project;
  const firstFiles = firstFilesOf(project);
  const furthest = Math.min(Math.max(current.stage, current.completed), stages.length);
  const starter: Side = { source: "starter", stage: 1, lab: first.id, files: carriedInto(first, 0, {}) };
  const before = firstFiles === undefined ? (referenceOf(first) ?? starter) : sideOf(firstFiles, 1);
  const own: Side = { ...sideOf(current, furthest), isUnsolved: current.completed < furthest };
  const after = isEdited(project) ? own : (referenceOf(last) ?? before);
  const days = yearOf(last.stage)?.days.filter(({ stage }) => stage <= after.stage).length ?? 0;
  if (after.stage === 1) return { stages, days, sides: [after, after] };
  if (complete === undefined || after.stage <= complete.stage.number) return { stages, days, sides: [before, after] };
  const finished = finishedFilesOf(project, complete.stage.number);
  const isSkipped = finished === undefined || isSameFiles(finished.files, complete.stage.checkpoint ?? {});
  const rival = isSkipped ? referenceOf(complete) : sideOf(finished, finished.stage);
  return { stages, days, sides: [rival ?? before, after] };
}

/** The page does not have a teacher's solutions. */
function referenceOf({ id, stage, reference }: StageBench): Side | undefined {
  return reference && { source: "reference", stage: stage.number, lab: id, files: reference.files };
}
