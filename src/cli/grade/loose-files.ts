import { assignedPaper } from "@workbook/labs";
import type { Exercise } from "../assignment/exercise.ts";
import { installedItems } from "../assignment/quiz-file.ts";
import { MATERIALS } from "../generated-labs.ts";
import type { TreeFile } from "../submission/file-tree.ts";
import type { LooseFiles } from "../submission/search.ts";
import { ANSWERS, COMMANDS, isMeant, MARKER, textIn } from "../submission/submission-folder.ts";
import { idsMarkedBy } from "./grade-targets.ts";

/** The files of one directory that answer an exercise, although no marker says so. */
export interface Placed extends LooseFiles {
  readonly id: string;
}

/** Assigns files to exercises by their names, and an `answers.yaml` by its keys. A file that fits two exercises equally well goes to neither. */
export function placed(
  { directory, files }: LooseFiles,
  exercises: readonly Exercise[],
): { readonly answers: readonly Placed[]; readonly rest: readonly TreeFile[] } {
  const named = (name: string): readonly TreeFile[] => files.filter((file) => isMeant(file.name, name));
  const keys = new Map(named(ANSWERS).map((file) => [file, keysIn(file)]));
  const marked = idsMarkedBy(files);
  const claims = exercises.flatMap((exercise) => {
    const { id } = exercise;
    if ("exam" in exercise) {
      // Only an assignment's paper is known without its marker.
      const own = files.filter(({ name }) => /^task-\d\d.*\.sh\b/i.test(name));
      const isAssigned = assignedPaper(id, MATERIALS) !== undefined;
      return isAssigned && own.length > 0 ? [{ id, own, rank: marked.includes(id) ? 2 : 0 }] : [];
    }
    const asked =
      "quiz" in exercise ? [...exercise.quiz.items, ...installedItems(exercise.quiz)] : exercise.lab.predictions;
    const questions = asked.map((one) => one.id);
    const answers = [...keys].filter(([, own]) => own.length > 0 && own.every((key) => questions.includes(key)));
    const edited = editedNames(exercise).map(named);
    const script = "lab" in exercise && exercise.lab.takesCommands === true ? named(COMMANDS) : [];
    const own = [...edited.flat(), ...script, ...answers.map(([file]) => file)];
    const isNamed = marked.includes(id) || directory.name.toLowerCase().endsWith(id.replace(/.*\//, ""));
    const rank = (isNamed ? 2 : 0) + Math.min(answers.length, 1);
    return own.length === 0 || edited.some((all) => all.length === 0) ? [] : [{ id, own, rank }];
  });
  const winners = claims.filter((claim) =>
    claims.every(
      (other) => other === claim || other.rank < claim.rank || !other.own.some((one) => claim.own.includes(one)),
    ),
  );
  const reserved = [...named(MARKER), ...named(ANSWERS), ...(claims.length > 1 ? named(COMMANDS) : [])];
  return {
    answers: winners.map(({ id, own }) => {
      return { id, directory, files: files.filter((file) => own.includes(file) || !reserved.includes(file)) };
    }),
    rest: files.filter((file) => !isMeant(file.name, MARKER) && !winners.some(({ own }) => own.includes(file))),
  };
}

export function editedNames(exercise: Exercise): readonly string[] {
  return "lab" in exercise ? exercise.lab.files.filter((file) => file.isEditable).map(({ path }) => path) : [];
}

function keysIn(file: TreeFile): readonly string[] {
  return (textIn(file)?.match(/^[\w-]+(?=[:：])/gm) ?? []).map((key) => key.toLowerCase());
}
