import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/views.json" with { type: "json" };

/** The labels of the Cluster view. */
export const clusterViewText: TextCatalog<typeof english> = textCatalog(english);
