// Builds and compares submissions: the files, answers and commands that are sent to be graded.
import type { Submission } from "@workbook/labs";
import type { BenchCard } from "../../../../runtime/protocol/card.ts";
import { editedFiles } from "../../../../workbench/files/lab-files.ts";

/** The part of the work that the lab asks for. Answers to the questions of its earlier versions are dropped. */
export function selectSubmission(card: BenchCard, { files, answers, commands }: Submission): Submission {
  const asked = card.predictions.filter(({ id }) => Object.hasOwn(answers, id));
  return {
    files: editedFiles(card, files),
    answers: Object.fromEntries(asked.map(({ id }) => [id, answers[id]])),
    commands: card.takesCommands ? commands : [],
  };
}

export function hasStarterFiles(card: BenchCard, { files }: Pick<Submission, "files">): boolean {
  return card.files.every(({ path, text, isEditable }) => !isEditable || files[path] === text);
}

/** Compares two values by their JSON, so the order of keys matters. */
export function isSame(one: unknown, other: unknown): boolean {
  return JSON.stringify(one) === JSON.stringify(other);
}
