import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/quiz.json" with { type: "json" };

/** The text of the quizzes and their runs. */
export const quizText: TextCatalog<typeof english> = textCatalog(english);
