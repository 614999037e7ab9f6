import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/raft.json" with { type: "json" };

/** The drawing of Raft. */
export const raftText: TextCatalog<typeof english> = textCatalog(english);
