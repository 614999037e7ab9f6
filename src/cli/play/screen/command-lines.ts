// Builds the `workbook` command lines that a message offers the learner to copy, such as `workbook next my-answer`.
import { labsOptionFor } from "../../custom-labs/loaded-labs.ts";
import { shownPath } from "../../invalid.ts";
import { shellWord } from "../../output/printable.ts";
import { programInvocation, type Terminal } from "../../terminal.ts";
import type { Course, CourseLevel } from "../course.ts";

/** The command line that runs `workbook NAME` on `path`. It repeats the `--labs` option if the learner gave one. */
export function commandFor(name: string, course: Course, terminal: Terminal, path: string = course.root): string {
  const labs = course.wasLabsOptionGiven ? ` --labs ${shellWord(course.customLabsDirectory ?? "")}` : "";
  return `${programInvocation(terminal)} ${name} ${shellWord(shownPath(path, terminal.workingDirectory))}${labs}`;
}

/** The command line that grades the whole course, by its lock file if it has one. */
export function commandToGradeCourse(course: Course, terminal: Terminal): string {
  const command = commandFor("grade", course, terminal) + learnerOption(course);
  if (course.lockFile === undefined) return command;
  return `${command} --locked ${shellWord(shownPath(course.lockFile, terminal.workingDirectory))}`;
}

/** The command line that grades one level. */
export function commandToGradeLevel(course: Course, level: CourseLevel, terminal: Terminal): string {
  const command = commandFor("grade", course, terminal, level.path) + learnerOption(course);
  if (course.wasLabsOptionGiven) return command;
  // Playing finds a teacher's own lab by itself, but a grade needs `--labs`. For a lab of the book, nothing is added.
  return command + labsOptionFor(level.lab.id);
}

function learnerOption({ learner }: Course): string {
  return learner === undefined ? "" : ` --learner ${shellWord(learner.name)}`;
}
