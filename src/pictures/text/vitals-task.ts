import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/vitals-task.json" with { type: "json" };

/** The words that only a level's picture has, so that a chapter does not load them. */
export const vitalsTaskText: TextCatalog<typeof english> = textCatalog(english);
