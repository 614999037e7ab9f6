// What `npm run pictures` simulates: a lab at its start, after wrong answers, and solved.
import { sharedSteps } from "@workbook/engine";
import { isPrediction, type Lab, type Report, starterOf } from "@workbook/labs";
import { countDays, daysOfChecks, withOnlyDays } from "../../labs/grading/bad-days.ts";
import { type Grading, isFinished, reportOf, startOf, step, wholeStartOf } from "../../labs/grading/grade.ts";
import { truthOf } from "../../labs/grading/truth.ts";
import { casesOf } from "../../labs/verify/cases.ts";
import type { Mistake } from "../../labs/format/mistake.ts";
import { createSharedStarter } from "../../labs/verify/shared-work.ts";
import { PlainError } from "../../src/tools/run.ts";
import { type Begin, checkedDrawing } from "../../src/pictures/worker/lab-picture/checked.ts";
import { liveDrawing } from "../../src/pictures/worker/lab-picture/live.ts";
import type { Photograph } from "./photograph-page.tsx";
import { requestFor } from "./drawn-report.ts";
import { isAidedLevel } from "../../src/runtime/protocol/card.ts";

/** Without names, it goes through the wrong answers until the picture has a mark for one. */
export function photographsOf(lab: Lab, names: readonly string[] | undefined): readonly Photograph[] {
  lab.prepare?.();
  const { world: start, remember } = sharedSteps(startOf(lab));
  const seeds = { seed: lab.seed, count: lab.play.schedules };
  const begin = createSharedStarter(lab, seeds, { start, truth: truthOf(lab, start) });
  const isDrawn = typeof lab.picture === "object";
  const photographOf = (mistake: Mistake): Photograph => {
    const { id: title, submission } = mistake;
    const refuse = (): Report => refusalOf(begin(submission), mistake);
    if (!isDrawn) return { title, submission, report: refuse(), drawing: undefined };
    const report = remember(refuse);
    const checked = checkedDrawing(lab, begin, requestFor(lab, submission, report));
    return { title, submission, report, drawing: checked?.kind === "failed" ? checked.drawing : undefined };
  };
  const mistakes: Photograph[] = [];
  for (const mistake of mistakesOf(lab, names)) {
    mistakes.push(photographOf(mistake));
    if (names === undefined && (!isDrawn || mistakes.at(-1)?.drawing?.showsTrouble === true)) break;
  }
  if (!isDrawn) return mistakes;
  const repair = checkedDrawing(lab, begin, { submission: lab.solution });
  const { before, after } = repair?.kind === "passed" ? repair : {};
  const live = liveDrawing(lab, [wholeStartOf(lab, start)]);
  return [
    live === undefined && isAidedLevel(lab) ? openingOf(lab, begin) : { title: "start", drawing: live },
    ...mistakes,
    { title: "solved", drawing: after },
    ...(isAidedLevel(lab) ? [] : [{ title: "before the repair", drawing: before }]),
  ];
}

/** A level without a live picture opens with the run of its starter. */
function openingOf(lab: Lab, begin: Begin): Photograph {
  const starter = starterOf(lab);
  let grading = begin(starter);
  while (!isFinished(grading)) grading = step(grading, 1);
  const report = reportOf(grading);
  const checked = checkedDrawing(lab, begin, requestFor(lab, starter, report));
  return { title: "start", report, drawing: checked?.kind === "failed" ? checked.drawing : undefined };
}

/** The scenes that a lab must have, and that would otherwise go unchecked. */
export function gapsIn({ picture }: Lab, photographs: readonly Photograph[]): readonly string[] {
  const hasStart = typeof picture === "object" && picture.checksOnly !== true;
  const undrawn = photographs
    .filter(({ title, report, drawing }) => (report ?? drawing) === undefined && (title !== "start" || hasStart))
    .map(({ title }) => `${title} must be drawn`);
  return photographs.some(({ report }) => report?.passed === false) ? undrawn : [...undrawn, "no wrong answer fails"];
}

/** Without names, the mistakes in the work, or else the first wrong prediction. */
function mistakesOf(lab: Lab, names: readonly string[] | undefined): readonly Mistake[] {
  const known = casesOf(lab).mistakes;
  const practical = known.filter(({ refusedBy }) => !isPrediction(lab.checks.find(({ id }) => id === refusedBy)));
  if (names === undefined) return practical.length > 0 ? practical : known.slice(0, 1);
  return names.map((name) => {
    const mistake = known.find(({ id }) => id === name);
    if (mistake !== undefined) return mistake;
    throw new PlainError(`There is no wrong case ${name}. The lab has ${known.map(({ id }) => id).join(", ")}.`);
  });
}

/** Grades only until the mistake's check has failed, and then shrinks that failure as a whole grade does. */
function refusalOf(initial: Grading, { refusedBy }: Mistake): Report {
  const lab = withOnlyDays(initial.lab, daysOfChecks(initial.lab, [refusedBy]));
  let grading: Grading = { ...initial, lab, isRunAgain: true };
  while (!isFinished(grading)) {
    grading = step(grading, 1);
    const ended = { ...grading, seeds: { ...grading.seeds, count: grading.run } };
    const isRefused = reportOf(ended).findings.some(({ id, passed }) => id === refusedBy && !passed);
    if (isRefused && grading.run >= countDays(lab)) grading = ended;
  }
  return reportOf(grading);
}
