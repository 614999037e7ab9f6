import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/punctuation.json" with { type: "json" };

/** The marks between texts that the page joins. Use them through `src/text/join.ts`. */
export const punctuationText: TextCatalog<typeof english> = textCatalog(english);
