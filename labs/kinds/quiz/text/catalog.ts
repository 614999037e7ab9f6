import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en.json" with { type: "json" };

export const quizRunText: TextCatalog<typeof english> = /* @__PURE__ */ textCatalog(english);
