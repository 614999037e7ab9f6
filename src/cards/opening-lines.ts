import { type Lab, taskOf, words } from "@workbook/labs";

/** How many lines from a field a change may be, and still be about that field. */
const DISTANCE_MAX = 3;

/**
 * For each file, the line that the editor scrolls to: a field such as `livenessProbe`, at which the reference's changes
 * begin. The task or its first step must name it and the file have it once, so that the position gives nothing away.
 */
export function openingLinesOf({ id, files, solution }: Lab): Readonly<Record<string, number>> {
  const task = [taskOf(id), ...Object.values(words.labs[id]?.steps ?? {}).slice(0, 1)]
    .join()
    .toLowerCase()
    .replaceAll(" ", "");
  const entries = files.flatMap(({ path, text }) => {
    const lines = text.split("\n");
    const solved = (solution.files[path] ?? text).split("\n");
    const changed = lines.findIndex((line, index) => line !== solved[index]);
    const named = lines.findIndex((line, index) => {
      const field = /^ +([a-z]+[A-Z]\w+):/.exec(line)?.[1];
      if (field === undefined || text.indexOf(field) !== text.lastIndexOf(field)) return false;
      return Math.abs(index - changed) <= DISTANCE_MAX && task.includes(field.toLowerCase());
    });
    return changed < 0 || named < 0 ? [] : [[path, named + 1] as const];
  });
  return Object.fromEntries(entries);
}
