import { isDeepStrictEqual } from "node:util";
import type { Words } from "@workbook/labs";
import type { BenchCard } from "../../runtime/protocol/card.ts";
import { COMMON_TEXT, type CommonCard } from "../../ui/loading/common-text.ts";
import type { DataFile } from "../../cards/lab-cards.ts";

/** Moves the texts that all labs share from their cards to one file. `withCommonText` is the inverse. */
export function splitCommonText(files: readonly DataFile[], { common, phrases }: Words): readonly DataFile[] {
  const words = { messages: common.messages, story: common.story, phrases: common.phrases };
  const reduced = files.map(({ name, data }) => {
    if (!name.startsWith("bench-")) return { name, data };
    const card = data as BenchCard;
    const labSpecific = (["messages", "story", "phrases"] as const).map(
      (part) => [part, difference(card.words[part] ?? {}, words[part])] as const,
    );
    return {
      name,
      data: { ...card, phrases: undefined, words: { ...card.words, ...Object.fromEntries(labSpecific) } },
    };
  });
  return [...reduced, { name: `${COMMON_TEXT}.json`, data: { phrases, words } satisfies CommonCard }];
}

function difference(texts: object, common: Readonly<Record<string, unknown>>): object {
  return Object.fromEntries(Object.entries(texts).filter(([id, text]) => !isDeepStrictEqual(text, common[id])));
}
