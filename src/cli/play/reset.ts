// Puts a level's files back as they were handed out. The learner's version is copied first, so no work is lost.
import { existsSync, readFileSync } from "node:fs";
import { join, relative, resolve, sep } from "node:path";
import { exerciseFiles } from "../assignment/exercise-files.ts";
import { hintsWithoutAnswers } from "../assignment/hints-file.ts";
import { markAsOptional } from "../assignment/scoring-notes.ts";
import type { Files } from "../assignment/write-files.ts";
import { shownPath } from "../invalid.ts";
import { withWriteError, writeWhole } from "../output/write-whole.ts";
import { HINTS, TASK } from "../submission/submission-directory.ts";
import type { Terminal } from "../terminal.ts";
import { playText } from "../text.ts";
import type { Course, CourseLevel, CoursePart } from "./course.ts";
import { HIDDEN_DIRECTORY, writeHiddenFile } from "./hidden-directory.ts";

/** Restores the level's starter files, and returns the message for the learner. */
export function reset(course: Course, level: CourseLevel, { workingDirectory }: Terminal): string {
  const isMissing = (name: string): boolean => !existsSync(join(level.path, name));
  // The task and the hints are no part of the answer, and the assignment may have changed them, so they stay.
  const isLeftAlone = (name: string): boolean => (name === TASK || name === HINTS) && !isMissing(name);
  const files = Object.entries(handedOutFiles(course, level, workingDirectory)).filter(([name]) => !isLeftAlone(name));
  const wasIncomplete = files.some(([name]) => isMissing(name));
  const backup = replaceFiles(course, level, Object.fromEntries(files));
  if (backup !== undefined) return playText.wasReset({ directory: shownPath(backup, workingDirectory) });
  return wasIncomplete ? playText.wasRestored() : playText.nothingToReset();
}

/**
 * Writes these files of a level or a quiz, after making a backup of each that it overwrites.
 * Returns the directory of the backup, or undefined if nothing was overwritten.
 */
export function replaceFiles(course: Course, { exercise, path }: CoursePart, files: Files): string | undefined {
  const backupName = unusedBackupName(course, exercise.id);
  return withWriteError(path, () => {
    const changed = Object.entries(files)
      .map(([name, text]) => ({ name, text, file: join(path, name) }))
      .filter(({ file, text }) => !existsSync(file) || readFileSync(file, "utf8") !== text);
    const overwritten = changed.filter(({ file }) => existsSync(file));
    for (const { name, file } of overwritten) writeHiddenFile(course, `${backupName}/${name}`, readFileSync(file));
    for (const { file, text } of changed) writeWhole(file, text);
    return overwritten.length === 0 ? undefined : join(course.root, HIDDEN_DIRECTORY, backupName);
  });
}

/** The first of `resets/ID/1`, `resets/ID/2` and so on that does not exist yet. */
function unusedBackupName({ root }: Course, id: string): string {
  for (let number = 1; ; number += 1) {
    const name = `resets/${id}/${number}`;
    if (!existsSync(join(root, HIDDEN_DIRECTORY, name))) return name;
  }
}

/** The files with which a level's directory begins, given the course's settings. */
export function handedOutFiles(
  { customLabsDirectory = ".", hidesAnswers }: Course,
  level: CourseLevel,
  workingDirectory: string,
): Files {
  // The files of a teacher's own lab say where its definition is, relative to the level's directory.
  const labsPath = relative(level.path, resolve(workingDirectory, customLabsDirectory)).replaceAll(sep, "/");
  const isSolution = false;
  const files = exerciseFiles(level.exercise, isSolution, labsPath);
  // These settings each replace some of the files by another version.
  return {
    ...files,
    ...(hidesAnswers ? hintsWithoutAnswers(level.exercise) : {}),
    ...(level.isOptional ? markAsOptional(files) : {}),
  };
}
