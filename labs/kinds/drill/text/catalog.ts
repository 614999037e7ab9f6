import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import type { Values } from "../../../model/phrase.ts";
import { catalogIn, type Translation } from "../../../text/translation.ts";
import english from "./en.json" with { type: "json" };

/** The sentences that the page and the command share. Backticks mark code. */
export type DrillText = TextCatalog<typeof english>;

/** A sentence as data, so that a result is the same in every language. */
export interface DrillSentence {
  readonly id: keyof typeof english;
  readonly facts?: Values;
}

export function sentence(id: DrillSentence["id"], facts?: Values): DrillSentence {
  return facts === undefined ? { id } : { id, facts };
}

/** A drill has the entries `title ID`, `event ID` and `passes ID`. */
export function drillTextIn(translation: Pick<Translation, "catalogs"> | undefined): DrillText {
  return textCatalog(catalogIn(translation, "labs/kinds/drill/text/en.json", english));
}

export function drillSentence({ id, facts }: DrillSentence, text: DrillText): string {
  return text[id](facts);
}
