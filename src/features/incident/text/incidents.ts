import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/incidents.json" with { type: "json" };

/** The texts of incidents and their postmortems. */
export const incidentsText: TextCatalog<typeof english> = textCatalog(english);
