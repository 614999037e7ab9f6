// A project's files as one of its stages shows and changes them.
import { carriedInto, type FileTexts, isBelow } from "@workbook/labs";
import { saveLab } from "../session/save-lab.ts";
import { progressStore } from "../../runtime/storage/progress-store.ts";
import {
  filesWhere,
  isEdited,
  isGitData,
  isSameFiles,
  newProject,
  versionsIn,
  withoutGitData,
  withReplaced,
} from "../../kinds/project/project-history.ts";
import type { Project, FileSet } from "../../runtime/storage/work/project-format.ts";
import { projectStore } from "../../kinds/project/project-store.ts";
import { setAt } from "../../kinds/project/file-sets.ts";
import { dropCopies, projectWithCopies } from "../../kinds/upgrade/stage-copies.ts";
import { givenFilesOf, type StageBench } from "./lab-files.ts";

/** Until the learner edits a file, the project has this stage's checkpoint or starter files, and no date. */
export function readProject(card: StageBench): Project {
  const stored = projectWithCopies(card.stage.project, stagesOf(card));
  if (stored !== undefined && isEdited(stored)) return stored;
  const current = startOf(card);
  return { ...(stored ?? newProject(card.stage.project, current)), current };
}

export function writeProject(card: StageBench, project: Project): void {
  if (!isEdited(project) && project.history.length === 0) return projectStore.remove(project.id);
  projectStore.put(project);
  if (!projectStore.isUnsaved(project.id)) dropCopies(stagesOf(card));
  const isBegun = isEdited(project) && project.current.stage === card.stage.number;
  if (isBegun && progressStore().state().progress.labs[card.id] === undefined) saveLab(progressStore(), card, {});
}

function stagesOf({ stage }: StageBench): readonly string[] {
  return stage.scorecard.map(({ id }) => id);
}

export function startOf(card: StageBench): FileSet {
  const { number, checkpoint } = card.stage;
  return setAt(number, checkpoint ?? carriedInto(card, 0, {}), 0);
}

/** The set with the starter files that came since. Opening a stage stores none of them. */
export function filesAt(card: StageBench, { reached, files }: FileSet): FileTexts {
  return ownFilesIn(card, carriedInto(card, reached, files));
}

export function ownFilesIn(card: StageBench, files: FileTexts): FileTexts {
  const given = givenFilesOf(card);
  return filesWhere(files, (path) => !Object.hasOwn(given, path));
}

/** The first edit in another stage keeps a version, and so does deleting or overwriting a file. */
export function withEdit(card: StageBench, project: Project, files: FileTexts): Project {
  const { current } = project;
  const next = editOf(card, current, files);
  if (current.stage !== next.stage) return withReplaced(project, next, "left");
  const texts = new Set(["", ...Object.values(files)]);
  const gone = Object.entries(current.files).filter(([, text]) => !texts.has(text));
  if (gone.some(([path]) => !Object.hasOwn(files, path))) return withReplaced(project, next, "deleted");
  if (gone.some(([path, text]) => !isGitData(path) && isOverwritten(text, files[path] ?? "")))
    return withReplaced(project, next, "overwritten");
  return withoutUndoneEdits(card, { ...project, current: next });
}

/** A keystroke changes one line, or joins two. */
const TYPED_LINES_MAX = 2;

/** Indenting a block loses none of its lines. */
function isOverwritten(before: string, after: string): boolean {
  const remaining = new Set(after.split("\n").map((line) => line.trim()));
  return before.split("\n").filter((line) => !remaining.has(line.trim())).length > TYPED_LINES_MAX;
}

/** Typing a character and deleting it neither moves the files to this stage nor makes the book's files the learner's. */
function withoutUndoneEdits(card: StageBench, project: Project): Project {
  const { current } = project;
  const versions = versionsIn(project);
  const last = versions.at(-1);
  if (last === undefined)
    return isSameFiles(current.files, startOf(card).files) ? { ...project, current: startOf(card) } : project;
  const { reason, ...before } = last;
  const isUndone = before.stage !== current.stage && isSameFiles(filesAt(card, before), withoutGitData(current.files));
  if (!isUndone || (reason !== "left" && reason !== "solved")) return project;
  const files = { ...before.files, ...filesWhere(current.files, isGitData) };
  return { ...project, current: { ...before, files, editedAt: current.editedAt } };
}

export function editOf({ stage }: StageBench, current: FileSet, files: FileTexts): FileSet {
  return {
    ...current,
    files,
    // Imported files may come from a device whose clock is ahead.
    editedAt: Math.max(Date.now(), current.editedAt + 1),
    stage: stage.number,
    reached: Math.max(current.reached, stage.number),
  };
}

/** The offer replaces the stage's directories, and whatever else it has. Notes and a repository that it lacks stay. */
export function withOffer(card: StageBench, own: FileTexts, offer: FileSet): FileTexts {
  const offered = filesAt(card, offer);
  const directories = [...card.stage.directories, ...Object.keys(offered).map(topOf)];
  const repositories = Object.keys(offered).filter(isGitData).map(topOf);
  const stays = (path: string): boolean => !isBelow(isGitData(path) ? repositories : directories, `${path}/`);
  return { ...filesWhere(own, stays), ...offered };
}

/** The first name of a path, with a slash. */
export function topOf(path: string): string {
  return `${path.split("/")[0]}/`;
}
