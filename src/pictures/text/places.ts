import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/places.json" with { type: "json" };

/** The labels in the drawings of Pods, nodes, zones and their wiring. */
export const placesText: TextCatalog<typeof english> = textCatalog(english);
