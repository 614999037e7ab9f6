import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/questions.json" with { type: "json" };

/** Interface texts of the page of interview questions. */
export const questionsText: TextCatalog<typeof english> = textCatalog(english);
