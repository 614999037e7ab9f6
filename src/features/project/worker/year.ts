import { playYear } from "@workbook/labs";
import type { YearAnswer, YearRequest } from "../../../runtime/protocol/year.ts";
import { findLab } from "../../../runtime/simulation/labs/labs.ts";

/** The sides take turns, so that the page can show each day as soon as both have played it. */
export function serveYear({ stages, sides, known = [] }: YearRequest, answer: (answer: YearAnswer) => void): void {
  const labs = stages.map((id) => findLab(id));
  const years = sides.map(({ lab, files }) => playYear(labs, { lab: findLab(lab), files }));
  for (let isOver = false; !isOver;) {
    const steps = years.map((year, side) => (known.includes(side) ? undefined : year.next().value));
    for (const [side, step] of steps.entries()) if (step !== undefined) answer({ ...step, side });
    isOver = steps.every((step) => step === undefined);
  }
  answer({ kind: "done" });
}
