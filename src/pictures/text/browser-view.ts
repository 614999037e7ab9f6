import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/browser-view.json" with { type: "json" };

/** The labels of the Browser view. */
export const browserViewText: TextCatalog<typeof english> = textCatalog(english);
