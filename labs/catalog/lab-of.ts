import type { Lab } from "../model/lab.ts";
import type { Run } from "../model/run.ts";
import { chapterOf } from "../chapters/index.ts";

export function labOf(id: string): Lab | undefined {
  return chapterOf(chapterIdOf(id))?.labsById[id];
}

/** The runs that show a lab's experiment. */
export function demonstrationsOf(id: string): readonly Run[] {
  return labOf(id)?.runs ?? [];
}

/** A lab, a belief and a question are named `<chapter>/<name>`. */
export function chapterIdOf(id: string): string {
  return id.slice(0, id.indexOf("/"));
}

/** The lab's maximum score. */
export function pointsOf(lab: Lab): number {
  return lab.checks.reduce((sum, check) => sum + check.points, 0);
}
