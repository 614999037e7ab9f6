// A level's rule is the sentence with which it is won. The rules of a teacher's series are the answer that it ends with.
import type { BenchCard } from "../../runtime/protocol/card.ts";

export interface LevelRule {
  readonly id: string;
  readonly title: string;
  readonly rule: string;
}

/** Each series among these labs, with its levels in order. */
export function listRules(
  cards: readonly BenchCard[],
): readonly Readonly<{ id: string; levels: readonly LevelRule[] }>[] {
  const levels = cards.flatMap((card) =>
    card.level?.levels.some(({ id }) => id === card.id) === true ? [{ ...card.level, card }] : [],
  );
  const ordered = levels.toSorted((one, other) => one.number - other.number);
  return Array.from(
    Map.groupBy(ordered, ({ series }) => series),
    ([id, own]) => ({
      id,
      levels: own.map(({ card }) => ({ id: card.id, title: card.words.title, rule: ruleOf(card) })),
    }),
  );
}

/** What a level's win says, without the last of several sentences if that leads to the next level. */
export function ruleOf({ id, level, words }: Pick<BenchCard, "id" | "level" | "words">): string {
  const learned = words.level?.learned.trim() ?? "";
  const isLast = level?.finale === true || level?.levels.at(-1)?.id === id;
  if (isLast && !/[?\uff1f]$/.test(learned)) return learned;
  const rule = /^.*(?:[.!?](?=\s)|[\u3002\uff01\uff1f](?=.))/s.exec(learned)?.[0];
  // A bold term is not a sentence.
  return rule === undefined || /^\*\*[^*]+\*\*.?$/.test(rule) ? learned : rule;
}

/** That last sentence, or else an empty string. */
export function leadOnOf(card: Pick<BenchCard, "id" | "level" | "words">): string {
  return (card.words.level?.learned.trim() ?? "").slice(ruleOf(card).length).trim();
}
