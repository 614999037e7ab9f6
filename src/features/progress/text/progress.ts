import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/progress.json" with { type: "json" };

/** The text of the progress page. */
export const progressText: TextCatalog<typeof english> = textCatalog(english);
