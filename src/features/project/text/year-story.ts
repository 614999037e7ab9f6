import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/year-story.json" with { type: "json" };

/** The sentences of a year's story, which the command line has too. */
export const yearStoryText: TextCatalog<typeof english> = textCatalog(english);
