import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/time-views.json" with { type: "json" };

/** The labels of the Timeline and Charts views. */
export const timeViewsText: TextCatalog<typeof english> = textCatalog(english);
