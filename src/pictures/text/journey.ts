import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/journey.json" with { type: "json" };

/** The labels of the Journey drawing. */
export const journeyText: TextCatalog<typeof english> = textCatalog(english);
