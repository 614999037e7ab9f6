import generated from "@generated/workbook/default/replacements.json";
import type { TitledPath } from "../../../runtime/protocol/card.ts";

/** The lab or page that takes the place of each retired lab, by its id. */
export const REPLACEMENTS = generated as Readonly<Record<string, TitledPath>>;
