import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/watch.json" with { type: "json" };

/** The text of the demonstration player. */
export const watchText: TextCatalog<typeof english> = textCatalog(english);
