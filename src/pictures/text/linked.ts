import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/linked.json" with { type: "json" };

export const linkedText: TextCatalog<typeof english> = textCatalog(english);
