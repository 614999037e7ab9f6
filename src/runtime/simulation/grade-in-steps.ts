import { type Grading, isFinished, type Report, reportOf, step } from "@workbook/labs";
import { type Evaluation, failsAlike, type OnProgress } from "../protocol/evaluation.ts";

/** While runs pass, progress is reported at most this many times. */
const PROGRESS_REPORTS_MAX = 50;

/** Finishes a grade that a learner waits for. It pauses after each run, so that it can be cancelled. */
export function* gradeInSteps(
  begun: Grading,
  describe: (report: Report, grading: Grading) => Evaluation,
  onProgress?: OnProgress,
): Generator<void, Evaluation & { readonly final: Report }> {
  // A stage lists its checks instead of replying to each action.
  const reportsProgress = begun.lab.stage === undefined && begun.lab.traits?.isUnaided !== true;
  // The labs' own tests show that a run is repeatable.
  let grading: Grading = { runs: new Map(), ...begun, reportsProgress, prefersClearFailure: true, isRunAgain: true };
  const { count } = begun.seeds;
  const runs: boolean[] = [];
  let shown: Evaluation | undefined;
  while (!isFinished(grading)) {
    const before = grading;
    grading = step(before, 1);
    if (grading.run > before.run) runs.push(grading.passed > before.passed);
    // The page already shows the runs that were played in advance.
    if (grading.played?.has(before.run) === true && !isFinished(grading)) continue;
    const report = interimReport(before, grading);
    const interim = report && describe(report, grading);
    shown = interim ?? shown;
    if (interim !== undefined || isWorthTelling(runs, grading))
      onProgress?.({ share: runs.length / count, runs: [...runs], interim });
    yield;
  }
  const final = reportOf(grading);
  const evaluation = shown !== undefined && failsAlike(shown.report, final) ? shown : describe(final, grading);
  return { ...evaluation, final };
}

function isWorthTelling(runs: readonly boolean[], grading: Grading): boolean {
  const batch = Math.ceil(grading.seeds.count / PROGRESS_REPORTS_MAX);
  return runs.length % batch === 0 || runs.at(-1) === false || isFinished(grading);
}

/** The report of the runs so far, after the first one and whenever another check fails. A stage's run decides only some checks. */
function interimReport(before: Grading, grading: Grading): Report | undefined {
  const countFailures = ({ failures }: Grading): number => failures.filter((one) => one !== undefined).length;
  const isNews = before.run === 0 || countFailures(grading) > countFailures(before);
  if (!isNews || grading.seeds.count === 1 || grading.lab.stage !== undefined) return undefined;
  return reportOf({ ...grading, seeds: { ...grading.seeds, count: grading.run } });
}
