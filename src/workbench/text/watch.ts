import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/watch.json" with { type: "json" };

/** The text of experiments and test runs. */
export const watchText: TextCatalog<typeof english> = textCatalog(english);
