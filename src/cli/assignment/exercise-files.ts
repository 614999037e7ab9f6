import { type Lab, phraseOf, taskOf, titleOf } from "@workbook/labs";
import { readSolution } from "../custom-labs/lab-directory.ts";
import { allWords, customLabOf } from "../custom-labs/loaded-labs.ts";
import { shellWord } from "../printable.ts";
import { answersText } from "../submission/answers-file.ts";
import { ANSWERS, COMMANDS, HINTS, MARKER, TASK } from "../submission/submission-folder.ts";
import type { Exercise } from "./exercise.ts";
import { quizText } from "./quiz-file.ts";
import type { Files } from "./write-files.ts";

/** The directory of one exercise, as the learner gets it or with the reference solution filled in. `labs` is the path from there to the custom labs. */
export function exerciseFiles(exercise: Exercise, isSolution: boolean, labs = "DIR"): Files {
  const marker = `# Tells the grader what this directory answers.\nlab: ${exercise.id}\n`;
  if ("quiz" in exercise) return { [MARKER]: marker, [ANSWERS]: quizText(exercise.quiz, isSolution) };
  const { lab } = exercise;
  const { files, answers, commands } = isSolution ? solutionOf(lab) : { files: {}, answers: {}, commands: [] };
  return {
    [MARKER]: `${marker}version: ${lab.version}\n`,
    [TASK]: taskText(lab, customLabOf(lab.id) === undefined ? "" : ` --labs ${shellWord(labs)}`),
    [HINTS]: hintsText(lab),
    ...Object.fromEntries(lab.files.filter(isInHome).map(({ path, text }) => [path, text])),
    ...files,
    ...(lab.predictions.length === 0 ? {} : { [ANSWERS]: answersText(lab, answers) }),
    ...(lab.takesCommands === true
      ? { [COMMANDS]: [`# ${phraseOf("commandsHead")}`, ...commands, ""].join("\n") }
      : {}),
  };
}

function solutionOf(lab: Lab): Lab["solution"] {
  const custom = customLabOf(lab.id);
  return custom === undefined ? lab.solution : readSolution(custom);
}

/** Files elsewhere on the simulated machine are available in `workbook shell` only. */
function isInHome({ path }: Lab["files"][number]): boolean {
  return !path.startsWith("/") && !path.split("/").includes("..");
}

function taskText(lab: Lab, options: string): string {
  const uses = [
    ...lab.files.filter(isInHome).map(({ path, isEditable }) => {
      return `\`${path}\`: ${isEditable ? "edit this file." : "provided by the lab. Changes to it are not graded."}`;
    }),
    ...(lab.predictions.length === 0 ? [] : [`\`${ANSWERS}\`: answer the questions here.`]),
    ...(lab.takesCommands === true ? [`\`${COMMANDS}\`: write your commands here, one per line.`] : []),
    `\`${HINTS}\`: hints, in case you get stuck.`,
  ];
  return [
    `# ${titleOf(lab.id, allWords())}`,
    taskOf(lab.id, allWords()),
    "## Files",
    uses.map((use) => `- ${use}`).join("\n"),
    "## Commands",
    ...(lab.handIn.length === 0 ? [] : ["In the book, **Apply** runs:", ["```sh", ...lab.handIn, "```"].join("\n")]),
    `Explore the lab's cluster with \`workbook shell${options} --lab ${lab.id}\`. To check your work, run \`workbook grade${options}\` in this directory.\n`,
  ].join("\n\n");
}

function hintsText(lab: Lab): string {
  const hints = (allWords().labs[lab.id]?.hints ?? []).map((hint, index) => `## Hint ${index + 1}\n\n${hint}\n`);
  return [
    `# Hints: ${titleOf(lab.id, allWords())}\n\nRead one at a time, because each reveals more than the last.\n`,
    ...hints,
  ].join("\n");
}
