import { type DrillSentence, drillSentence, type DrillText, drillTextIn } from "@workbook/labs";
import type { ReactNode } from "react";

/** The sentences that the command has too. The bundler has put the page's language in place of the English. */
export const resultText: DrillText = drillTextIn(undefined);

/** Only code is marked up, because a sentence may quote the reader's files. */
export function Sentence({ of }: { readonly of: DrillSentence }): ReactNode {
  return drillSentence(of, resultText)
    .split(/`([^`]+)`/)
    .map((part, index) => (index % 2 === 0 ? part : <code key={index}>{part}</code>));
}
