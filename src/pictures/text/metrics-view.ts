import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/metrics-view.json" with { type: "json" };

/** The labels of the Metrics view. */
export const metricsViewText: TextCatalog<typeof english> = textCatalog(english);
