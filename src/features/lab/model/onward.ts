// Where a win leads.
import type { LevelCard, ListedLevel, SeriesChapter } from "../../../runtime/protocol/card.ts";

export interface Offer extends ListedLevel {
  readonly number: number;
  /** Set if the level is in another series. */
  readonly chapter?: SeriesChapter;
}

export interface Onward {
  readonly levels: readonly (Offer & { readonly isSolved: boolean })[];
  /** Whether the win ends the series: it is that of the last level, or of the only one that was open. */
  readonly isEnding: boolean;
  readonly next: Offer | undefined;
}

interface Player {
  /** The id of the level that was just won. */
  readonly won: string;
  /** A replay goes on in order, whereas a first win passes over solved levels. */
  readonly isReplay: boolean;
  readonly hasSolved: (id: string) => boolean;
}

export function findOnward(level: LevelCard | undefined, { won, isReplay, hasSolved }: Player): Onward {
  const mark = (listed: readonly ListedLevel[] = []): Onward["levels"] =>
    listed.map((one, index) => ({ ...one, number: index + 1, isSolved: one.id === won || hasSolved(one.id) }));
  const levels = mark(level?.levels);
  const later = levels.slice(levels.findIndex(({ id }) => id === won) + 1);
  const own = later.find(({ isSolved }) => isReplay || !isSolved) ?? levels.find(({ isSolved }) => !isSolved);
  if (later.length > 0 && own !== undefined) return { levels, isEnding: false, next: own };
  const other = level?.otherSeries
    ?.flatMap((series) => mark(series.levels).map((one) => ({ ...one, chapter: series.chapter })))
    .find(({ isSolved }) => !isSolved);
  return { levels, isEnding: true, next: other ?? own };
}

/** The last of several sentences in `learned` leads to the next level. */
export function withoutNextProblem(learned: string): string {
  return /^.*(?:[.!?](?=\s)|[\u3002\uff01\uff1f](?=.))/s.exec(learned.trim())?.[0] ?? learned;
}
