// `--weight ID=POINTS`: how many points a lab, quiz, incident or paper is worth in an assignment.
import { InvalidInput } from "../invalid.ts";
import { printable } from "../output/printable.ts";
import { cliText, joinList } from "../text.ts";
import { isNamedBy } from "./exercise.ts";

/** By the id of an exercise. One that is not listed is worth its own points. */
export type Weights = Readonly<Record<string, number>>;

export const WEIGHT_MAX = 10_000;

export function isWeight(value: unknown): value is number {
  return typeof value === "number" && value >= 0 && value <= WEIGHT_MAX && value === roundedPoints(value);
}

/** Weighted points have two decimals, and so must their sums. */
export function roundedPoints(points: number): number {
  return Math.round(points * 100) / 100;
}

export function sumOfPoints(points: readonly number[]): number {
  return roundedPoints(points.reduce((total, each) => total + each, 0));
}

/** Resolves the options against these exercises. A later option wins. `expand` gives the ids that a name such as `incident/level-1` stands for. */
export function weightsFrom(
  options: readonly string[],
  ids: readonly string[],
  expand: (name: string) => readonly string[] = () => [],
): Weights {
  const entries = options.flatMap((option) => {
    const [, name, number] = /^(.+)=(\d+(?:\.\d+)?)$/.exec(option) ?? [];
    const weight = Number(number);
    if (name === undefined || !isWeight(weight))
      throw new InvalidInput(cliText.invalidWeight({ text: printable(option), max: WEIGHT_MAX }));
    const drawn = expand(name);
    const named = ids.filter((id) => drawn.includes(id) || isNamedBy(id, name));
    if (named.length === 0)
      throw new InvalidInput(cliText.unknownWeight({ name: printable(name), known: joinList(ids) }));
    return named.map((id) => [id, weight] as const);
  });
  return Object.fromEntries(entries);
}
