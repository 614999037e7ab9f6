// A tab keeps its place in each deck of the review, so that a reload returns to it. The answers are in the progress.
import { isLines } from "../../protocol/record.ts";
import { readTabList, writeTabList } from "../tab-list.ts";
import { upgradeItemId } from "../upgrade/upgrade.ts";

const KEY = "workbook.review-rounds";

export type Outcome = "right" | "wrong" | "skipped";

export interface RoundState {
  readonly ids: readonly string[];
  /** One for each turn so far: first for `ids`, and then for the repeats of those that were missed. */
  readonly outcomes: readonly Outcome[];
  /** The questions of the deck's earlier rounds. */
  readonly earlier: readonly string[];
}

export interface StoredRound extends RoundState {
  readonly deck: string;
  /** The key of the browser's history entry, which a reload and Back keep, but a link does not. */
  readonly visit: string | undefined;
}

export function storedRound(deck: string): StoredRound | undefined {
  const round = readRounds().find((stored) => stored.deck === deck);
  return round && { ...round, ids: round.ids.map(upgradeItemId), earlier: round.earlier.map(upgradeItemId) };
}

export function storeRound(round: StoredRound): void {
  writeTabList(KEY, [...readRounds().filter(({ deck }) => deck !== round.deck), round]);
}

function readRounds(): readonly StoredRound[] {
  return readTabList<StoredRound>(KEY, ({ ids, outcomes, earlier }) => [ids, outcomes, earlier].every(isLines));
}
