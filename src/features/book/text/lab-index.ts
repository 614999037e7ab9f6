import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/lab-index.json" with { type: "json" };

/** The index of all labs. */
export const labIndexText: TextCatalog<typeof english> = textCatalog(english);
