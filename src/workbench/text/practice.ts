import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/practice.json" with { type: "json" };

/** The texts that incidents and practice exams share. */
export const practiceText: TextCatalog<typeof english> = textCatalog(english);
