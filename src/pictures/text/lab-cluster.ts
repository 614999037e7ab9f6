import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/lab-cluster.json" with { type: "json" };

/** The labels of the labs' drawings about nodes, the control plane and the network. */
export const labClusterText: TextCatalog<typeof english> = textCatalog(english);
