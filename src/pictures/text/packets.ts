import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/packets.json" with { type: "json" };

/** What happens to a packet at each hop of the Network view. */
export const packetsText: TextCatalog<typeof english> = textCatalog(english);
