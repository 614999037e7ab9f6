// The drawings' own words, in the command's language.
import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import journey from "../../pictures/text/en/journey.json" with { type: "json" };
import lanes from "../../pictures/text/en/time-lanes.json" with { type: "json" };
import vitalsTask from "../../pictures/text/en/vitals-task.json" with { type: "json" };
import vitals from "../../pictures/text/en/vitals.json" with { type: "json" };
import { inLanguage } from "../text.ts";

const DIRECTORY = "src/pictures/text";

export const journeyText: TextCatalog<typeof journey> = textCatalog(inLanguage("journey", journey, DIRECTORY));
export const lanesText: TextCatalog<typeof lanes> = textCatalog(inLanguage("time-lanes", lanes, DIRECTORY));
export const vitalsText: TextCatalog<typeof vitals> = textCatalog(inLanguage("vitals", vitals, DIRECTORY));
export const vitalsTaskText: TextCatalog<typeof vitalsTask> = textCatalog(
  inLanguage("vitals-task", vitalsTask, DIRECTORY),
);
