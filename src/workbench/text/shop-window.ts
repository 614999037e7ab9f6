import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/shop-window.json" with { type: "json" };

/** The text of the shop's page in miniature. */
export const shopWindowText: TextCatalog<typeof english> = textCatalog(english);
