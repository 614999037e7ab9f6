import { playYear, type YearStep } from "@workbook/labs";
import type { YearProgress, YearRequest } from "../../../kinds/project/year-protocol.ts";
import { findLab } from "../../../runtime/simulation/labs/labs.ts";

/** The sides take turns, so that the page can show each day as soon as both have played it. */
export function serveYear(
  { stages, sides, days, known = [] }: YearRequest,
  onProgress: (progress: YearProgress) => void,
): { readonly kind: "done" } {
  const labs = stages.map((id) => findLab(id));
  const years = sides.map(({ lab, files }) => playYear(labs, { lab: findLab(lab), files }));
  for (let day = 0; day < days; day++)
    for (const [side, year] of years.entries())
      if (!known.includes(side)) playNextDay(year, (step) => onProgress({ ...step, side }));
  return { kind: "done" };
}

function playNextDay(year: Iterator<YearStep, undefined>, onStep: (step: YearStep) => void): void {
  const step = year.next().value;
  if (step !== undefined) onStep(step);
  if (step?.kind === "refused") playNextDay(year, onStep);
}
