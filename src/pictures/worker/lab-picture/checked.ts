// The picture of a graded submission. It repeats the test run, and reads its marks from the worlds of that run.
import { advance, type World } from "@workbook/engine";
import {
  areRelated,
  begin,
  type Drawn,
  type Finding,
  givenBy,
  type Grading,
  isPrediction,
  keyframesOf,
  type Lab,
  type LabPicture,
  recordFailure,
  type Recording,
  recordTestRun,
  type Report,
  runSchedule,
  simplestOf,
  starterOf,
  type Submission,
} from "@workbook/labs";
import type { CheckedDrawing, Measure } from "../../../runtime/protocol/lab-picture.ts";
import { figureDrawing } from "./figure-drawing.ts";
import type { PictureRun } from "../../drawings/contract.ts";
import { drawRun, type LabReader, readerOf } from "../../drawings/read.ts";
import { SEES_ALL, type Sight } from "../../drawings/reading/sight.ts";

/** Applies an answer to the lab's cluster, as a grade does. */
export type Begin = (submission: Submission) => Grading;

/** A grade stops the processes that its checks do not need, but a trial may need them. It keeps the last answer. */
export function beginForPicture(lab: Lab, start: World): Begin {
  const awake = { ...lab, play: { ...lab.play, idle: [] } };
  let last: { readonly key: string; readonly grading: Grading } | undefined;
  return (submission) => {
    const key = JSON.stringify(submission);
    if (last?.key !== key)
      last = { key, grading: begin(awake, submission, { seed: lab.seed, count: 1 }, { start, truth: {} }) };
    return last.grading;
  };
}

interface Verdict extends Pick<Report, "passed" | "findings"> {
  /** What the picture of a failure may show. By default, everything. */
  readonly hasSeen?: Sight;
}

/** Undefined if the picture would contradict the report: it has no mark for the failure, or the repair does not show. */
export function checkedDrawing(
  lab: Lab,
  apply: Begin,
  submission: Submission,
  { hasSeen = SEES_ALL, ...report }: Verdict,
): CheckedDrawing | undefined {
  const failures = report.findings.filter(
    ({ id, passed }) => !passed && !isPrediction(lab.checks.find((check) => check.id === id)),
  );
  const failure = failures.find(({ blockedBy }) => blockedBy === undefined) ?? failures[0];
  if (lab.picture === "none" || (failure === undefined && !report.passed)) return undefined;
  if (failure === undefined) return repairedDrawing(lab, apply, submission);
  const reader = lab.picture && readerOf(lab.picture, lab.testDays);
  if (reader !== undefined) return failedRun(lab, { reader, apply, submission }, failure, hasSeen);
  for (const { id, drawn } of failures) {
    const picture = figureFor(lab, id);
    if (picture === undefined || drawn === undefined) continue;
    const drawing = figureDrawing(recordFailure(givenBy(apply(submission)), id, drawn), picture);
    if (drawing !== undefined) return { kind: "failed", drawing };
  }
  return undefined;
}

/** The starter beside an answer that has passed. */
export function repairedDrawing(lab: Lab, apply: Begin, submission: Submission): CheckedDrawing | undefined {
  const reader = typeof lab.picture === "object" ? readerOf(lab.picture, lab.testDays) : undefined;
  if (reader === undefined) return repairedFigure(lab, apply, submission);
  return repairedRun(lab, { reader, apply, submission });
}

function figureFor({ replayPictures = [], picture }: Lab, check: string): LabPicture | undefined {
  const listed = replayPictures.find((candidate) => candidate.for.some((name) => areRelated(check, name)));
  return listed ?? (typeof picture === "object" ? { ...picture } : undefined);
}

function repairedFigure(lab: Lab, apply: Begin, submission: Submission): CheckedDrawing | undefined {
  const picture = lab.checks.flatMap((check) => (isPrediction(check) ? [] : (figureFor(lab, check.id) ?? [])))[0];
  if (picture === undefined) return undefined;
  const gradings = [starterOf(lab), submission].map((answer) => apply(answer));
  // A test run may end in a fault that the lab injects. The answer is then drawn as it is applied.
  for (const record of [testRunOf, applicationOf]) {
    const [before, after] = gradings.map((grading) => figureDrawing(record(grading), picture));
    if (before?.showsTrouble === true && after?.showsTrouble === false) return { kind: "passed", before, after };
  }
  return undefined;
}

function testRunOf(grading: Grading): Recording {
  return recordTestRun(grading, 0).recording;
}

/** Long enough for a container to crash, or to become ready. */
const APPLICATION_MILLIS = 30_000;

function applicationOf({ staged: { world } }: Grading): Recording {
  return { start: world, frames: [{ kind: "wait", world: advance(world, { for: APPLICATION_MILLIS }) }] };
}

interface Answer {
  readonly reader: LabReader;
  readonly apply: Begin;
  readonly submission: Submission;
}

/** The worlds of a test run, from the untouched lab until the check has decided, or else to its end. */
function worldsOf(grading: Grading, drawn: Drawn, check?: string): readonly World[] {
  const context = givenBy(grading);
  const decisive = context.lab.checks.filter(({ id, isScope }) => id === check && isScope !== true);
  const undecided = { id: "", kind: "at the end", points: 0, judge: () => ({ kind: "undecided" }) as const } as const;
  const lab = { ...context.lab, checks: decisive.length > 0 ? decisive : [undecided], diagnoses: [] };
  const { frames } = runSchedule({ ...context, lab }, drawn);
  return [grading.start, ...keyframesOf({ start: context.before, frames })];
}

function runOf(worlds: readonly World[], moment: PictureRun["moment"]): PictureRun {
  const [start] = worlds;
  const world = worlds.at(-1);
  if (start === undefined || world === undefined) throw new Error("a test run has a start and an end");
  return { start, world, worlds, moment, hasSeen: SEES_ALL };
}

function failedRun(
  lab: Lab,
  { reader, apply, submission }: Answer,
  failure: Finding,
  sight: Sight,
): CheckedDrawing | undefined {
  const grading = apply(submission);
  // The cluster of an answer that could not be applied says nothing about that answer.
  if (grading.staged.refusal !== undefined) return undefined;
  const readers = readersFor(lab, reader, grading);
  // A project's stage has nothing to diagnose, because all of its files are the learner's own.
  const hasSeen = lab.stage === undefined ? sight : SEES_ALL;
  const failedAt = failure.at === undefined ? undefined : givenBy(grading).before.simulation.now + failure.at;
  // A check that reads the manifest decides at once, and its harm shows only later in the run.
  for (const until of [failure.id, undefined]) {
    const worlds = recallWorlds(grading, failure.drawn ?? simplestOf(lab), until);
    const run = { ...runOf(worlds, "failed"), hasSeen, failedAt };
    for (const candidate of readers) {
      const drawing = drawRun(candidate, run);
      if (drawing.showsTrouble) return { kind: "failed", drawing };
    }
  }
  return undefined;
}

const played = new WeakMap<Grading, Map<string, readonly World[]>>();

/** The same run is drawn again after each look. */
function recallWorlds(grading: Grading, drawn: Drawn, check: string | undefined): readonly World[] {
  const runs = played.get(grading) ?? new Map<string, readonly World[]>();
  const key = JSON.stringify([drawn, check]);
  const worlds = runs.get(key) ?? worldsOf(grading, drawn, check);
  played.set(grading, runs.set(key, worlds));
  return worlds;
}

/** A fault that shows before the bad day begins is the stage's own subject. Any other may be that of an earlier stage's picture. */
function readersFor(lab: Lab, own: LabReader, { start, staged }: Grading): readonly LabReader[] {
  const all = (lab.projectPictures ?? []).flatMap((picture) => readerOf(picture, lab.testDays) ?? []);
  return all.length < 2 || own.showsTrouble(own.read(runOf([start, staged.world], "failed"))) ? [own] : all;
}

/** How much longer a passing run may go on until its repair shows. */
const EXTRA_MILLIS = [5000, 25_000, 90_000];

function repairedRun(lab: Lab, { reader, apply, submission }: Answer): CheckedDrawing | undefined {
  let run = runOf(worldsOf(apply(submission), simplestOf(lab)), "passed");
  let solved = reader.read(run);
  for (const millis of EXTRA_MILLIS) {
    if (!reader.showsTrouble(solved) && reader.isAtRest?.(solved) !== false) break;
    run = runOf([...run.worlds, advance(run.world, { for: millis })], "passed");
    solved = reader.read(run);
  }
  const untouched = reader.read(runOf(worldsOf(apply(starterOf(lab)), simplestOf(lab)), "passed"));
  if (reader.showsTrouble(solved) || !reader.showsTrouble(untouched)) return undefined;
  const [earlier, later] = changedMeasure(reader.measures(untouched), reader.measures(solved));
  const [before, after] = reader.pair?.(untouched, solved) ?? [untouched, solved];
  return {
    kind: "passed",
    before: { ...reader.drawingOf(before), measure: earlier },
    after: { ...reader.drawingOf(after), measure: later },
  };
}

/** The first number that the repair has changed, before and after it. Without one, the page counts the checks. */
function changedMeasure(before: readonly Measure[], after: readonly Measure[]): readonly [Measure?, Measure?] {
  const pairs = after.flatMap((later) =>
    before.filter(({ kind }) => kind === later.kind).map((earlier) => [earlier, later] as const),
  );
  return pairs.find(([earlier, later]) => earlier.count !== later.count) ?? [];
}
