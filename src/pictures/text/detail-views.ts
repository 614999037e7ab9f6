import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/detail-views.json" with { type: "json" };

/** The labels of the Scheduler, Pod, Object and Address views. */
export const detailViewsText: TextCatalog<typeof english> = textCatalog(english);
