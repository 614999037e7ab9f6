import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/player.json" with { type: "json" };

/** The controls of every run that can be played. */
export const playerText: TextCatalog<typeof english> = textCatalog(english);
