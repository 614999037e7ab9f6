// The texts that every running lab needs are a file of their own. Repeated in each card, they would be most of its size.
import type { LabWords } from "@workbook/labs";
import type { BenchCard } from "../../runtime/protocol/card.ts";

export const COMMON_TEXT = "bench-common";

export interface CommonCard extends Pick<BenchCard, "phrases"> {
  readonly words: Pick<LabWords, "messages" | "story" | "phrases">;
}

/** A data file, with the common texts put back if it is the card of a running lab. */
export async function withCommonText(name: string, load: (name: string) => Promise<unknown>): Promise<unknown> {
  if (!name.startsWith("bench-")) return load(name);
  const [card, { phrases, words }] = (await Promise.all([name, COMMON_TEXT].map(load))) as [BenchCard, CommonCard];
  const joined = (["messages", "story", "phrases"] as const).map(
    (part) => [part, { ...words[part], ...card.words[part] }] as const,
  );
  return { ...card, phrases, words: { ...card.words, ...Object.fromEntries(joined) } };
}
