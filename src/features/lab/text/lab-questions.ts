import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/lab-questions.json" with { type: "json" };

/** The texts of a lab's question steps. */
export const labQuestionsText: TextCatalog<typeof english> = textCatalog(english);
