import type { Misconception } from "./misconception.ts";
import type { Lab } from "./lab.ts";
import type { Values } from "./phrase.ts";

/**
 * Answers a quiz question by simulating it in a small world. Returns the id of the right option, a number, or an order.
 * `workbook verify` compares the result with the key. `facts` are those of the item,
 * so one experiment serves all variants of a question.
 */
export type Experiment = (facts: Values) => string | number | readonly string[];

/** A lab of the same chapter, by the name of its directory. */
export type LabNamed = (name: string) => Lab;

/** What a chapter's `experiments.ts` exports as `experiments`, by names that are unique in the book. */
export type Experiments = Readonly<Record<string, (facts: Values, lab: LabNamed) => ReturnType<Experiment>>>;

/** The optional `models` export of `experiments.ts`: the misconceptions that can be simulated or calculated, by id. */
export type Models = Readonly<Record<string, Pick<Misconception, "asIf" | "model">>>;

/** The text of a file in a lab's `start/`. */
export function startFile({ id, files }: Lab, name: string): string {
  const file = files.find(({ path }) => path === name);
  if (file === undefined) throw new Error(`${id}/start/${name} does not exist`);
  return file.text;
}
