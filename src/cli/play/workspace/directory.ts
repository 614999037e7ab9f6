// Chooses the directory in which `workbook play` keeps a learner's work.
import { dirname, join } from "node:path";
import { shownPath } from "../../invalid.ts";
import { lockNear } from "../../lock/lock-near.ts";
import { shellWord } from "../../output/printable.ts";
import { programInvocation, type Terminal } from "../../terminal.ts";
import type { Course } from "../course.ts";

export const DEFAULT_DIRECTORY = "my-answer";

/** The command line that begins another of the book's nine subjects, such as `workbook play probes my-answer`. */
export function commandToBegin(subject: string, course: Course, terminal: Terminal): string {
  const { workingDirectory } = terminal;
  const directory = ownDirectoryOf(course) ?? newDirectoryNear(workingDirectory);
  return `${programInvocation(terminal)} play ${subject} ${shellWord(shownPath(directory, workingDirectory))}`;
}

/**
 * The course's directory, if the learner has created it by choosing subjects. Undefined for a teacher's assignment,
 * because the teacher's grade would report an added subject as an error.
 */
function ownDirectoryOf({ subjects, lockFile }: Course): string | undefined {
  return subjects.length > 0 && lockFile !== undefined ? dirname(lockFile) : undefined;
}

/** A new directory in the working directory. Inside an assignment, which has a lock file, it goes beside that. */
function newDirectoryNear(workingDirectory: string): string {
  const lockFile = lockNear(workingDirectory);
  if (lockFile === undefined) return join(workingDirectory, DEFAULT_DIRECTORY);
  const assignment = dirname(lockFile);
  return join(dirname(assignment), DEFAULT_DIRECTORY);
}
