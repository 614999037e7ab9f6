import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/drill.json" with { type: "json" };

/** The text of the drill's page. The sentences of its results are in `labs/kinds/drill/text`. */
export const drillText: TextCatalog<typeof english> = textCatalog(english);
