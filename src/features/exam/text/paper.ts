import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/paper.json" with { type: "json" };

/** The texts of a practice paper, from its cover to its result. */
export const paperText: TextCatalog<typeof english> = textCatalog(english);
