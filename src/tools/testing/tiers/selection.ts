// Chooses what CI adds from the exhaustive tier. Both choices have a budget, so that a large change does not make CI longer.
import { hash } from "node:crypto";
import { affectedTests } from "../affected-tests.ts";
import { type Durations, estimateSeconds } from "./durations.ts";
import type { History } from "./repository.ts";
import type { Unit } from "./tiers.ts";

/** Seconds of one worker, for each of the three kinds: slow files, known answers and browser tests. */
export const BUDGET = { closest: 80, share: 40 } as const;

export interface Selection {
  readonly closest: readonly Unit[];
  readonly share: readonly Unit[];
  readonly leftOut: readonly Unit[];
}

export function selectForCi(candidates: readonly Unit[], { seed, changes }: History, durations: Durations): Selection {
  const lot = ({ id }: Unit): string => hash("sha256", seed + id);
  const shuffled = candidates.toSorted((a, b) => (lot(a) < lot(b) ? -1 : 1));
  const scores = scoreFiles([...new Set(candidates.map(({ file }) => file))], changes);
  const score = ({ file }: Unit): number => scores.get(file) ?? 0;
  const ranked = shuffled.filter((unit) => score(unit) > 0).toSorted((a, b) => score(b) - score(a));
  const closest = takeWithin(BUDGET.closest, ranked, durations);
  const share = takeWithin(
    BUDGET.share,
    shuffled.filter((unit) => !closest.includes(unit)),
    durations,
  );
  return { closest, share, leftOut: candidates.filter((unit) => !closest.includes(unit) && !share.includes(unit)) };
}

/** A test file scores 1 if a file of the newest change points to it alone. It scores less for an older change, and if the changed file points to other tests too. */
function scoreFiles(files: readonly string[], changes: History["changes"]): ReadonlyMap<string, number> {
  const groupsByChange = changes
    .map((change) => change.map((path) => affectedTests([path], files)))
    .filter((groups) => groups.some((group) => group.length > 0));
  const scores = new Map<string, number>();
  for (const [age, groups] of groupsByChange.entries())
    for (const group of groups)
      for (const file of group) scores.set(file, Math.max(scores.get(file) ?? 0, 1 / group.length / (age + 1)));
  return scores;
}

/** The unit that exceeds the budget is still taken. Otherwise, the slowest ones would never run. */
function takeWithin(budget: number, units: readonly Unit[], durations: Durations): readonly Unit[] {
  const spent = { module: 0, basics: 0, answers: 0, browser: 0 };
  const taken: Unit[] = [];
  for (const unit of units) {
    if (spent[unit.kind] >= budget) continue;
    spent[unit.kind] += estimateSeconds(unit, durations);
    taken.push(unit);
  }
  return taken;
}
