import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/spread.json" with { type: "json" };

export const spreadText: TextCatalog<typeof english> = textCatalog(english);
