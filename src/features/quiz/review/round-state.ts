import type { Mark } from "../../../runtime/storage/work/quiz-progress.ts";
import type { RoundState } from "../../../runtime/storage/work/review-rounds.ts";

/** The question of each turn: all of the round's, and then the missed ones once more. */
export function turnsOf(round: RoundState): readonly string[] {
  return [...round.ids, ...missedIn(round)];
}

export function missedIn({ ids, outcomes }: RoundState): readonly string[] {
  return ids.filter((_, turn) => outcomes[turn] === "wrong");
}

export function marksOf(round: RoundState): readonly (Mark | undefined)[] {
  const { ids, outcomes } = round;
  const turns = turnsOf(round);
  return ids.map((id, turn) => {
    if (outcomes[turn] === "wrong") return outcomes[turns.lastIndexOf(id)] === "right" ? "corrected" : "wrong";
    return outcomes[turn] === "right" ? "right" : undefined;
  });
}

export function isOver(round: RoundState): boolean {
  return round.outcomes.length >= turnsOf(round).length;
}

export function askedUpTo({ earlier, ids }: RoundState): readonly string[] {
  return [...new Set([...earlier, ...ids])];
}

interface Today {
  readonly inDeck: readonly string[];
  /** The questions that have a stored answer. */
  readonly answered: readonly string[];
}

/**
 * A stored round without the coming questions that have left its deck, as after an answer in another tab. Undefined if
 * one of its past questions has gone, because the book has changed or the progress was deleted.
 */
export function resumed(round: RoundState, { inDeck, answered }: Today): RoundState | undefined {
  const ids = round.ids.filter((id, turn) => turn < round.outcomes.length || inDeck.includes(id));
  const isIntact = ids.length > 0 && ids.every((id) => inDeck.includes(id) || answered.includes(id));
  return isIntact ? { ...round, ids } : undefined;
}
