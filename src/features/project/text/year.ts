import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/year.json" with { type: "json" };

/** The text of a project's page, with its year. */
export const yearText: TextCatalog<typeof english> = textCatalog(english);
