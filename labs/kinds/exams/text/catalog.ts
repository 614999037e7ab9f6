import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import { catalogIn, type Translation } from "../../../text/translation.ts";
import english from "./en.json" with { type: "json" };

export type ExamText = TextCatalog<typeof english>;

export const examText: ExamText = /* @__PURE__ */ textCatalog(english);

export function examTextIn(translation: Translation | undefined): ExamText {
  return textCatalog(catalogIn(translation, "labs/kinds/exams/text/en.json", english));
}
