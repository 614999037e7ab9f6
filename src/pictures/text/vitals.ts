import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/vitals.json" with { type: "json" };

export const vitalsText: TextCatalog<typeof english> = textCatalog(english);
