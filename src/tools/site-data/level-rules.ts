import type { DataFile } from "../../cards/lab-cards.ts";
import { takeawayOf } from "../../features/lab/model/levels/takeaway.ts";
import type { Rule } from "../../features/progress/map/rule.ts";
import type { BenchCard } from "../../runtime/protocol/card.ts";

/** What the win of each level says, by the level's id. The progress page keeps these. */
export function listLevelRules(cards: readonly DataFile[]): Readonly<Record<string, Rule>> {
  const levels = cards
    .filter(({ name }) => name.startsWith("bench-"))
    .map(({ data }) => data as BenchCard)
    .filter(({ level }) => level !== undefined);
  return Object.fromEntries(
    levels.map((card) => {
      const { term, rule } = takeawayOf(card);
      return [card.id, { term, rule }];
    }),
  );
}
