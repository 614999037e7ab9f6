import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/network-view.json" with { type: "json" };

/** The labels of the Network view. */
export const networkViewText: TextCatalog<typeof english> = textCatalog(english);
