// The picture of a graded submission. It draws the run that was judged, whatever that shows.
import { advance } from "@workbook/engine";
import {
  areRelated,
  type Finding,
  givenBy,
  type Grading,
  isPrediction,
  type Lab,
  type LabPicture,
  recordFailure,
  type Recording,
  recordTestRun,
  simplestOf,
  starterOf,
  type Submission,
} from "@workbook/labs";
import { isAidedLevel } from "../../../runtime/protocol/card.ts";
import type {
  CheckedDrawing,
  LabDrawing,
  Measure,
  RunRequest,
  Sighting,
} from "../../../runtime/protocol/lab-picture.ts";
import { drawRun, type LabReader, readerOf, type Standing } from "../../drawings/read.ts";
import { listFacts } from "../../drawings/reading/facts.ts";
import { createSight, SEES_ALL } from "../../drawings/reading/sight.ts";
import { figureDrawing } from "./figure-drawing.ts";
import { recordSchedule, runOfFailure, runOfSchedule } from "./judged-run.ts";

/** Applies an answer to the lab's cluster, as a grade does. */
export type Begin = (submission: Submission) => Grading;

/** Undefined if the lab has no drawing for this run. Without `seen`, nothing is hidden. */
export function checkedDrawing(
  lab: Lab,
  apply: Begin,
  request: RunRequest,
  seen?: readonly Sighting[],
): CheckedDrawing | undefined {
  const { submission, failure, hasOtherFaults } = request;
  if (lab.picture === "none") return undefined;
  const picture = findStagePicture(lab, failure) ?? lab.picture;
  const reader = picture && readerOf(picture, lab.testDays);
  if (picture !== undefined && (reader === undefined ? lab.level !== undefined : isAidedLevel(lab)))
    return levelDrawing(lab, picture, apply, { ...request, seen });
  if (picture === undefined || reader === undefined)
    return failure === undefined
      ? repairedFigure(lab, apply, submission)
      : failedFigure(lab, apply, submission, failure);
  if (failure === undefined) return repairedRun(reader, apply, request);
  const run = runOfFailure(apply(submission), failure);
  // A project's stage has nothing to diagnose, because all of its files are the learner's own.
  const sight = seen && lab.stage === undefined ? createSight(listFacts(run.world, picture), seen) : SEES_ALL;
  return { kind: "failed", drawing: drawRun(reader, { ...run, sight, hasOtherFaults }) };
}

/** A level's drawing has the report's verdict. One with a time axis gets the whole run, so that it keeps its scale from one edit to the next. */
function levelDrawing(
  lab: Lab,
  picture: LabPicture,
  apply: Begin,
  request: RunRequest & Pick<Standing, "seen">,
): CheckedDrawing | undefined {
  const { submission, failure, starterFailure, hasOtherFaults, seen } = request;
  const reader = readerOf(picture, lab.testDays);
  // With several schedules, a pass plays the one that the learner was shown first.
  const drawn = (failure ?? starterFailure)?.drawn ?? simplestOf(lab);
  const draw = (answer: Submission, isSolved: boolean): LabDrawing | undefined => {
    const grading = apply(answer);
    const run = reader && (failure ? runOfFailure(grading, failure) : runOfSchedule(grading, drawn));
    const sight = run && seen && !isSolved ? createSight(listFacts(run.world, picture), seen) : SEES_ALL;
    const drawing =
      reader && run
        ? drawRun(reader, { ...run, sight, isSolved, hasOtherFaults })
        : figureDrawing(
            recordSchedule(grading, drawn),
            picture,
            { isSolved, seen, failedCheck: failure?.id },
            failure && "failed",
          );
    return drawing && { ...drawing, showsTrouble: !isSolved };
  };
  const drawing = draw(submission, failure === undefined);
  if (drawing === undefined || failure !== undefined) return drawing && { kind: "failed", drawing };
  return { kind: "passed", before: isAidedLevel(lab) ? undefined : draw(starterOf(lab), false), after: drawing };
}

function findStagePicture({ projectPictures = [] }: Lab, failure: Finding | undefined): LabPicture | undefined {
  return failure && (projectPictures.find((one) => one.for?.includes(failure.id)) ?? projectPictures[0]);
}

/** How much longer a passing run may go on until it is at rest. A level's ends with its test. */
const EXTRA_MILLIS = [5000, 25_000, 90_000];

/** The answer plays the simplest schedule, because in a harder one even a right answer may leave Pods pending. */
function repairedRun(reader: LabReader, apply: Begin, { submission, starterFailure }: RunRequest): CheckedDrawing {
  const grading = apply(submission);
  const { lab } = grading;
  const drawn = simplestOf(lab);
  const starter = apply(starterOf(lab));
  const untouched = reader.read(
    starterFailure === undefined ? runOfSchedule(starter, drawn) : runOfFailure(starter, starterFailure),
  );
  let run = runOfSchedule(grading, drawn);
  let solved = reader.read(run);
  for (const millis of lab.level === undefined ? EXTRA_MILLIS : []) {
    // A check may accept a repair before it has taken effect. A lab that asks for an outage has none to wait for.
    const isPending = reader.showsTrouble(untouched) && reader.showsTrouble(solved);
    if (!isPending && reader.isAtRest?.(solved) !== false) break;
    const world = advance(run.world, { for: millis });
    run = { ...run, world, worlds: [...run.worlds, world] };
    solved = reader.read(run);
  }
  const [earlier, later] = changedMeasure(reader.measures(untouched), reader.measures(solved));
  const [before, after] = reader.pair?.(untouched, solved) ?? [untouched, solved];
  return {
    kind: "passed",
    // Without the starter's run, the learner has not seen this number.
    before: { ...reader.drawingOf(before), measure: starterFailure && earlier },
    after: { ...reader.drawingOf(after), measure: later },
  };
}

/** The first number that the repair has changed, before and after it. */
function changedMeasure(before: readonly Measure[], after: readonly Measure[]): readonly [Measure?, Measure?] {
  const pairs = after.flatMap((later) =>
    before.filter(({ kind }) => kind === later.kind).map((earlier) => [earlier, later] as const),
  );
  return pairs.find(([earlier, later]) => earlier.count !== later.count) ?? [];
}

function failedFigure(lab: Lab, apply: Begin, answer: Submission, { id, drawn }: Finding): CheckedDrawing | undefined {
  const picture = figureFor(lab, id);
  const drawing =
    picture && drawn && figureDrawing(recordFailure(givenBy(apply(answer)), id, drawn), picture, { isSolved: false });
  return drawing && { kind: "failed", drawing };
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
    const [before, after] = gradings.map((grading, index) =>
      figureDrawing(record(grading), picture, { isSolved: index === 1 }),
    );
    const showsRepair = before?.showsTrouble === true && after?.showsTrouble === false;
    // One of the `replayPictures` is about a single check, and may have nothing to say about the repair.
    if (before && after && (showsRepair || lab.picture !== undefined)) return { kind: "passed", before, after };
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
