import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/blocks.json" with { type: "json" };

export const blocksText: TextCatalog<typeof english> = textCatalog(english);
