import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/explore.json" with { type: "json" };

/** The frame around an explorable, the gallery, and the pictures that only explorables have. */
export const exploreText: TextCatalog<typeof english> = textCatalog(english);
