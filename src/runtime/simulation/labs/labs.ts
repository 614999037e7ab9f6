// The worker's access to the labs package: finds and grades labs, and simulates misconceptions.
import { eventMessage, type TraceLine } from "@workbook/engine";
import {
  type Answer,
  areRelated,
  begin,
  chapterIdOf,
  chapterOf,
  compareBelief,
  CUSTOM,
  familyOf,
  type Grading,
  isFinished,
  type Lab,
  labOf,
  observedAnswers,
  pathsOf,
  prepare,
  type Prepared,
  type Report,
  reportOf,
  step,
  type Submission,
} from "@workbook/labs";
import type { RunResults } from "../../protocol/evaluation.ts";
import type { MisconceptionOutcome, LogEvent } from "../../protocol/session.ts";
import type { Moment } from "../../protocol/moment.ts";
import { isPlayground } from "../../protocol/playground.ts";
import { customLabOf } from "./custom-lab.ts";
import { playgroundLab } from "./playground-lab.ts";
import { generatedLab } from "./generated-labs.ts";

/** With a stored moment, a playground has the cluster in which that moment was recorded. */
export function findLab(id: string, moment?: Moment): Lab {
  if (isPlayground(id)) return playgroundLab(id, moment);
  if (familyOf(id) !== undefined) return generatedLab(id).lab;
  const lab = chapterIdOf(id) === CUSTOM ? customLabOf(id) : labOf(id);
  if (lab === undefined) throw new Error(`there is no lab ${id}`);
  return lab;
}

let prepared: { readonly id: string; readonly lab: Prepared } | undefined;

/** Returns the starting point of the lab's checks. Only one is cached, because a worker checks a single lab. */
export function prepareLab(id: string): Prepared {
  if (prepared?.id !== id) prepared = { id, lab: { ...prepare(findLab(id)), cache: new WeakMap() } };
  return prepared.lab;
}

/** While runs pass, progress is reported at most this many times. */
const PROGRESS_REPORTS_MAX = 50;

/** Receives the completed share, the results of the runs so far, and their report if that has changed. */
type CheckProgress = (share: number, runs: RunResults, interim?: Report) => void;

export function gradeLab(id: string, submission: Submission, onProgress?: CheckProgress): Report {
  const check = runCheck(beginCheck(id, submission), onProgress);
  let next = check.next();
  while (next.done !== true) next = check.next();
  return next.value;
}

export function beginCheck(id: string, submission: Submission): Grading {
  const lab = findLab(id);
  return begin(lab, submission, { seed: lab.seed, count: lab.play.schedules }, prepareLab(id));
}

/** Finishes a grade, and pauses after each run, so that a newer check can take its place. */
export function* runCheck(begun: Grading, onProgress?: CheckProgress): Generator<void, Report> {
  const { count } = begun.seeds;
  const batch = Math.ceil(count / PROGRESS_REPORTS_MAX);
  const runs: boolean[] = [];
  // Stages, incidents and exam tasks list their checks instead of replying to each action.
  const reportsProgress = begun.lab.stage === undefined && familyOf(begun.lab.id) === undefined;
  // The labs' own tests show that a run is repeatable.
  let grading: Grading = { ...begun, reportsProgress, prefersClearFailure: true, isRunAgain: true };
  while (!isFinished(grading)) {
    const before = grading;
    grading = step(before, 1);
    if (grading.run > before.run) runs.push(grading.passed > before.passed);
    // The page already shows the runs that were played in advance.
    if (grading.played?.has(before.run) === true && !isFinished(grading)) continue;
    const interim = interimReport(before, grading);
    if (interim !== undefined || runs.length % batch === 0 || runs.at(-1) === false || isFinished(grading))
      onProgress?.(runs.length / count, [...runs], interim);
    yield;
  }
  return reportOf(grading);
}

/** The report of the runs so far, after the first one and whenever another check fails. A stage's run decides only some checks. */
function interimReport(before: Grading, grading: Grading): Report | undefined {
  const countFailures = ({ failures }: Grading): number => failures.filter((one) => one !== undefined).length;
  const isNews = before.run === 0 || countFailures(grading) > countFailures(before);
  if (!isNews || grading.seeds.count === 1 || grading.lab.stage !== undefined) return undefined;
  return reportOf({ ...grading, seeds: { ...grading.seeds, count: grading.run } });
}

/** What the lab's runs showed. A truth that is only calculated was not observed, so it is left out. */
export function observedIn(id: string): Readonly<Record<string, Answer>> {
  const lab = findLab(id);
  const paths = lab.runs?.flatMap(pathsOf) ?? [];
  const predictions = lab.predictions.filter((question) => paths.some((path) => areRelated(path, question.id)));
  return observedAnswers({ ...lab, predictions }, prepareLab(id).truth);
}

/**
 * Grades the reference answer, one schedule per step, only to warm up the JIT compiler. This makes the learner's first
 * check about 20% faster.
 */
export function* warmUpGrader(id: string): Generator<void> {
  let grading = beginCheck(id, findLab(id).solution);
  for (; !isFinished(grading); grading = step(grading, 1)) yield;
}

/** Runs a submission twice: under the real rules, and as if a misconception were true. */
export function runBelief(id: string, submission: Submission, belief: string): MisconceptionOutcome {
  const asIf = chapterOf(chapterIdOf(belief))?.misconceptions.find(
    (misconception) => misconception.id === belief,
  )?.asIf;
  if (asIf === undefined) throw new Error(`no model of ${belief} can be run`);
  const { real, changed, divergence } = compareBelief(findLab(id), submission, asIf);
  const toEvent = (line: TraceLine, forkedAt: number): Pick<LogEvent, "at" | "message"> => ({
    at: line.at - forkedAt,
    message: eventMessage(line),
  });
  return {
    kind: "believed",
    truths: Object.keys(real.truth).map(
      (name) => [name, formatValue(real.truth[name]), formatValue(changed.truth[name])] as const,
    ),
    partsAt: divergence?.atMillis,
    real: (divergence?.real ?? []).map((line) => toEvent(line, real.forkedAt)),
    believed: (divergence?.changed ?? []).map((line) => toEvent(line, changed.forkedAt)),
  };
}

/** Shows a dash for something that never happened in the run. */
function formatValue(value: unknown): string {
  if (value === undefined || Number.isNaN(value)) return "–";
  return typeof value === "object" ? JSON.stringify(value) : String(value);
}
