// Reads a learner's directory as a `Course`: the labs and quizzes that can be played there. `play`, `next`, `hint` and
// the other commands for playing all begin here.
//
// Each exercise (a lab or a quiz) has its own directory, `ROOT/chapter/lab`. If the root has a lock file, it is an
// assignment: that file says which exercises are required, and pins the version of each.
import { existsSync, statSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { exerciseOf } from "../exercises/exercise.ts";
import { ASSIGNED_LABS, loadCustomLabs } from "../custom-labs/loaded-labs.ts";
import { idsMarkedBy } from "../collect/grade-targets.ts";
import { refuseRetired } from "../exercises/retired-work.ts";
import { InvalidInput } from "../invalid.ts";
import { isPinRefused } from "../lock/changed-pins.ts";
import { LOCK, type Lock, readLock } from "../lock/lock-file.ts";
import { diskDirectory } from "../input/file-tree.ts";
import { resolveDirectory } from "../input/submission-directory.ts";
import type { Terminal } from "../terminal.ts";
import { poolOf } from "../threads/start-thread.ts";
import { playText, projectText } from "../text.ts";
import { findParts, pinnedIds, playableLab } from "./course-parts.ts";
import type { Course } from "./course.ts";
import { learnerOf } from "./learner.ts";

interface Options {
  /** The value of `--labs`: the directory of custom labs, which are those that are not from the book. */
  readonly labs?: string | undefined;
  readonly playsQuizzes?: boolean;
}

/** Opens the course in the directory that a command line names. Throws if there is nothing to play. */
export function openCourse(paths: readonly string[], options: Options, terminal: Terminal): Course {
  if (paths.length > 1) throw new InvalidInput(projectText.oneDirectory());
  const [name = "."] = paths;
  const course = findCourse(name, options, terminal);
  if (course !== undefined) return course;
  throw new InvalidInput(playText.nothingToPlay(), { file: resolve(terminal.workingDirectory, name) });
}

/** Like `openCourse`, but returns undefined if there is nothing to play. */
export function findCourse(name: string, options: Options, terminal: Terminal): Course | undefined {
  const namedPath = resolveDirectory(name, terminal.workingDirectory);
  const lockFile = findHereOrAbove(namedPath, LOCK);
  // The custom labs in the learner's own directory can be trusted here, because playing gives no points.
  const customLabsDirectory = options.labs ?? findHereOrAbove(namedPath, ASSIGNED_LABS);
  loadCustomLabs(customLabsDirectory, terminal, lockFile);

  const location = locateCourse(namedPath);
  if (location === undefined) return undefined;
  const lock = lockFile === undefined ? undefined : readLock(lockFile);
  const playsQuizzes = options.playsQuizzes === true;
  const parts = findParts({ ...location, namedPath, lock, lockFile, playsQuizzes }, terminal);
  if (parts === undefined) return undefined;
  return {
    root: location.root,
    ...parts,
    lockFile,
    ...settingsOf(lock),
    learner: lockFile === undefined || lock === undefined ? undefined : learnerOf(lockFile, lock),
    customLabsDirectory,
    wasLabsOptionGiven: options.labs !== undefined,
    pool: poolOf(terminal),
  };
}

/** Looks for a file in a directory and in the two above it, because a lab's directory is `ROOT/chapter/lab`. */
function findHereOrAbove(path: string, file: string): string | undefined {
  return [".", "..", "../.."].map((up) => join(path, up, file)).find((found) => existsSync(found));
}

interface CourseLocation {
  readonly root: string;
  /** Whether the root should have every exercise of the lock file. One chapter of an assignment, say, does not. */
  readonly isWholeAssignment: boolean;
}

/** Finds the root of the course that `path` belongs to. Undefined if the path is missing or cannot be played. */
function locateCourse(path: string): CourseLocation | undefined {
  if (!existsSync(path)) return undefined;
  const id = exerciseIdIn(path);
  const hasOwnLockFile = existsSync(join(path, LOCK));
  if (id === undefined) return { root: path, isWholeAssignment: hasOwnLockFile };
  refuseRetired(id, { file: path });
  if (playableLab(id) === undefined) return undefined;
  // A single lab is played as a part of the assignment around it, if there is one.
  const assignment = findAssignmentAround(path, id);
  if (assignment !== undefined) return { root: assignment, isWholeAssignment: true };
  return { root: path, isWholeAssignment: hasOwnLockFile };
}

/** The directory `ROOT` that has a lock file, if the lab's directory is `ROOT/id`. */
function findAssignmentAround(labPath: string, id: string): string | undefined {
  const lockFile = findHereOrAbove(labPath, LOCK);
  if (lockFile === undefined) return undefined;
  const root = dirname(lockFile);
  return join(root, id) === labPath ? root : undefined;
}

/** The directory of a single exercise has a marker file with that exercise's id. Undefined for any other directory. */
function exerciseIdIn(path: string): string | undefined {
  return idsMarkedBy(diskDirectory(path).list())[0];
}

/** Whether the directory is that of one lab or quiz. */
export function isLabDirectory(path: string): boolean {
  return existsSync(path) && statSync(path).isDirectory() && exerciseIdIn(path) !== undefined;
}

function settingsOf(lock: Lock | undefined): Pick<Course, "outdatedPins" | "subjects" | "hidesAnswers"> {
  const refusedPins = pinnedIds(lock).filter((id) => {
    const exercise = exerciseOf(id);
    return exercise !== undefined && lock !== undefined && isPinRefused(exercise, lock);
  });
  return {
    outdatedPins: [...refusedPins, ...Object.keys(lock?.retired ?? {})],
    subjects: lock?.subjects ?? [],
    hidesAnswers: lock?.hideAnswers === true,
  };
}
