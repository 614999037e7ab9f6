import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/gates.json" with { type: "json" };

/** The labels of the Gates and Relay drawings. */
export const gatesText: TextCatalog<typeof english> = textCatalog(english);
