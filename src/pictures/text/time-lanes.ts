import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/time-lanes.json" with { type: "json" };

/** The drawings that have a time axis. */
export const timeLanesText: TextCatalog<typeof english> = textCatalog(english);

/** A name that is not translated, or an entry of the catalog. */
export type Phrase = string | { readonly key: keyof typeof english; readonly value?: string | number };

/** A phrase without a value of its own shows the duration, in seconds. */
export function formatPhrase(phrase: Phrase, millis = 0): string {
  if (typeof phrase === "string") return phrase;
  return timeLanesText[phrase.key]({ value: phrase.value ?? Math.round(millis / 1000) });
}
