import { isPrediction, type Lab, type Submission } from "@workbook/labs";
import type { Cases } from "../../labs/format/mistake.ts";

/** The first mistake in the work, or else in a prediction. A stage's own mistakes would each play all bad days. */
export function chooseWrongAnswer(lab: Lab, { mistakes }: Cases): Submission {
  if (lab.stage !== undefined)
    return {
      ...lab.solution,
      files: Object.fromEntries(Object.keys(lab.solution.files).map((path) => [path, "a: ["])),
    };
  const inWork = mistakes.find(({ refusedBy }) => !isPrediction(lab.checks.find(({ id }) => id === refusedBy)));
  return (inWork ?? mistakes[0]!).submission;
}
