import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/lanes.json" with { type: "json" };

/** The actors and the steps of a sequence diagram. */
export const lanesText: TextCatalog<typeof english> = textCatalog(english);
