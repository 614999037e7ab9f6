import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/download.json" with { type: "json" };

export const downloadText: TextCatalog<typeof english> = textCatalog(english);
