// Chooses the level that is offered after a win, and decides whether the series has ended.
import type { LevelCard, ListedLevel } from "../../../../runtime/protocol/card.ts";

/** A level with its number in the series, counted from 1. */
export interface NumberedLevel extends ListedLevel {
  readonly number: number;
}

/** What the panel of a win needs to know about the series. */
export interface Onward {
  readonly levels: readonly (NumberedLevel & { readonly isSolved: boolean })[];
  /** Whether the win ends the series: the level is the last one, or was the only unsolved one. */
  readonly isEnding: boolean;
  /** The level to offer. After the last level, it is an earlier one that is still unsolved. */
  readonly next: NumberedLevel | undefined;
}

interface Player {
  /** The id of the level that was just won. */
  readonly won: string;
  /** Whether it was solved before. The next level is then offered even if that is solved too. */
  readonly isReplay: boolean;
  readonly hasSolved: (id: string) => boolean;
}

/** Offers the next unsolved level after the one that was won, or else the first one that was skipped. */
export function findOnward(level: LevelCard | undefined, { won, isReplay, hasSolved }: Player): Onward {
  const levels = (level?.levels ?? []).map((one, index) => ({
    ...one,
    number: index + 1,
    isSolved: one.id === won || hasSolved(one.id),
  }));
  const firstUnsolved = levels.find(({ isSolved }) => !isSolved);
  const wonIndex = levels.findIndex(({ id }) => id === won);
  const later = levels.slice(wonIndex + 1);
  const next = later.find(({ isSolved }) => isReplay || !isSolved) ?? firstUnsolved;
  return { levels, isEnding: later.length === 0 || next === undefined, next };
}
