import { casesText } from "@workbook/labs/files";
import { parseCases } from "../format/cases.ts";
import { errorOf } from "../format/parse-chapter.ts";
import type { Lab } from "../model/lab.ts";
import type { Cases } from "../format/mistake.ts";

/** The answers in a built-in lab's `cases.yaml`. Throws if the file has a mistake. */
export function casesOf(lab: Lab): Cases {
  const parsed = parseCases(lab, casesText(lab.id) ?? "{}");
  if ("problem" in parsed) throw errorOf(lab.id, parsed.problem);
  return parsed.cases;
}
