import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/replicas.json" with { type: "json" };

/** The labels of the drawings `replicas` and `placement`. */
export const replicasText: TextCatalog<typeof english> = textCatalog(english);
