// A picture plays in three parts: things travel, their results appear, and the cause gets its ring.
import { during, progress } from "./motion.ts";

export interface Phases {
  readonly travel: number;
  readonly result: number;
  readonly ring: number;
}

export const TRAVEL_END = 0.7;
const RESULT_END = 0.85;

/** A lower picture leaves out headings, and the parts that are well. */
export const ROOMY_HEIGHT = 200;
/** Room for a ring at the edge. */
export const MARGIN = 6;

export function phasesOf(share: number): Phases {
  return {
    travel: progress(share, 0, TRAVEL_END),
    result: during(share, TRAVEL_END, RESULT_END),
    ring: during(share, RESULT_END, 1),
  };
}

/** The progress of one of `count` legs that follow each other. */
export function legOf(travel: number, index: number, count: number): number {
  return progress(travel, index / count, (index + 1) / count);
}

/** As many items as fit, in their order. The most important ones are kept. */
export function keep<Item>(items: readonly Item[], count: number, rankOf: (item: Item) => number): readonly Item[] {
  const kept = items.toSorted((one, other) => rankOf(other) - rankOf(one)).slice(0, Math.max(1, Math.floor(count)));
  return items.filter((item) => kept.includes(item));
}

/** For `keep`: the subject of the failure, and then the other lanes that go wrong. */
export function rankLane({ isGood, isSubject }: { readonly isGood: boolean; readonly isSubject?: boolean }): number {
  return Number(!isGood) + Number(isSubject === true);
}
