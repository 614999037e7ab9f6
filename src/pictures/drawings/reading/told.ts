// Finds the failure that the sentence tells among the marks of a picture.
import type { PictureRun, Told } from "../contract.ts";

/** The mark that has the most names of the failure's subject. Of equal ones, the first. */
export function findSubject<Mark>(
  told: Told | undefined,
  marks: readonly Mark[],
  namesOf: (mark: Mark) => readonly (string | undefined)[],
): Mark | undefined {
  const subject = new Set(told?.subject.flatMap((text) => wordsOf(text) ?? []));
  const isNamed = (name = ""): boolean => wordsOf(name)?.every((word) => subject.has(word)) === true;
  const counts = marks.map((mark) => new Set(namesOf(mark).filter((name) => isNamed(name))).size);
  return marks[counts.indexOf(Math.max(...counts))];
}

/** An IP address is one word. */
function wordsOf(text: string): readonly string[] | null {
  return text.match(/\d+(?:\.\d+){3}|\w[\w-]*/g);
}

/** Beside other faults, a ring could blame one of them for a rule that the learner has broken. */
export function hasRing({ moment, hasOtherFaults }: PictureRun): boolean {
  return moment === "failed" && hasOtherFaults !== true;
}

/** The run, continued by what the failed check itself has done. */
export function withExperiment(run: PictureRun): PictureRun {
  const later = run.told?.experiment?.worlds ?? [];
  return { ...run, world: later.at(-1) ?? run.world, worlds: [...run.worlds, ...later] };
}
