import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/workbench.json" with { type: "json" };

/** Interface texts of the workbench. */
export const workbenchText: TextCatalog<typeof english> = textCatalog(english);
