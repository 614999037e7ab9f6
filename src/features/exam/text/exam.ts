import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/exam.json" with { type: "json" };

/** The texts of the page that offers practice exams. The competencies are in docs/exam.json. */
export const examText: TextCatalog<typeof english> = textCatalog(english);
