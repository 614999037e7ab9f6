import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/incident-report.json" with { type: "json" };

/** The texts of an incident's diagram, replay and result. They load with an incident, and not with the list of them. */
export const incidentReportText: TextCatalog<typeof english> = textCatalog(english);
