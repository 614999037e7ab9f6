import type { Values } from "../model/phrase.ts";
import type { Item, ItemWords } from "../model/quiz.ts";
import { fill } from "./words.ts";

/** The words of an item with its facts filled in. */
export function itemWordsFor(item: Item, words: ItemWords): ItemWords {
  if (item.facts === undefined) return words;
  const { stem, options, explanations, phrases = {} } = words;
  const facts = Object.fromEntries(Object.entries(item.facts).map(([name, fact]) => [name, phrases[fact] ?? fact]));
  return {
    ...words,
    stem: fill(stem, facts),
    options: fillAll(options, facts),
    explanations: fillAll(explanations, facts),
  };
}

function fillAll(texts: Readonly<Record<string, string>>, facts: Values): Readonly<Record<string, string>> {
  return Object.fromEntries(Object.entries(texts).map(([id, text]) => [id, fill(text, facts)]));
}
