import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/playground.json" with { type: "json" };

/** The text of the playground and of the embedded page. */
export const playgroundText: TextCatalog<typeof english> = textCatalog(english);
