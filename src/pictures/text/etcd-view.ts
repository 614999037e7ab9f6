import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/etcd-view.json" with { type: "json" };

/** The labels of the etcd view. */
export const etcdViewText: TextCatalog<typeof english> = textCatalog(english);
