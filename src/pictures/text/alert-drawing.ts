import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/alert-drawing.json" with { type: "json" };

/** The drawing of an alerting rule. */
export const alertDrawingText: TextCatalog<typeof english> = textCatalog(english);
