import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/search.json" with { type: "json" };

/** Interface texts of the search field. */
export const searchText: TextCatalog<typeof english> = textCatalog(english);
