// Feeds a drawing's reader with a recording, the run of a figure, or the worlds of a lab.
import { keyframesOf, type LabPicture, type Recording, runToEnd, withSteps } from "@workbook/labs";
import type { Snapshot } from "../../runtime/protocol/explorable.ts";
import type { LabDrawing, Measure, Sighting } from "../../runtime/protocol/lab-picture.ts";
import type { PictureResult, PictureRun, Reader, RecordedRun, Replay, Run } from "./contract.ts";
import { READERS } from "./readers.ts";
import { executionOf } from "./reading/execution.ts";
import { listFacts } from "./reading/facts.ts";
import { createSight, SEES_ALL } from "./reading/sight.ts";

type AnyReader = Reader<string, unknown>;

/** How far the learner has come. */
export interface Standing {
  readonly isSolved?: boolean | undefined;
  readonly failedCheck?: string | undefined;
  readonly seen?: readonly Sighting[] | undefined;
}

/** Undefined if the picture has nothing to show. Throws if the run lacks what the options name. */
export function drawRecording(
  recording: Recording,
  picture: LabPicture,
  moment: PictureRun["moment"] = "passed",
  { isSolved, failedCheck, seen }: Standing = {},
): (LabDrawing & Omit<Replay, "isEmpty">) | undefined {
  const reader = findReader(picture);
  const { start, frames } = recording;
  const waitMillis = Number(picture["extraSeconds"] ?? 0) * 1000;
  const execution = runToEnd(withSteps(executionOf(recording), waitMillis > 0 ? [{ waitMillis }] : []));
  // A quiz shows its situation as a live picture, which must not answer the question.
  const sight =
    moment === "live" || (moment === "failed" && seen !== undefined)
      ? createSight(listFacts(execution.world, picture), seen ?? [])
      : SEES_ALL;
  const { data, facts } = reader.read(
    { ...runOf({ start, execution }, moment), sight, isSolved, failedCheck },
    picture,
  );
  const { isEmpty, ...replay } = reader.replay?.(data, moment) ?? { isEmpty: false };
  const drawing = drawingOf(picture, data, execution.world.simulation.now - start.simulation.now, facts);
  // A failed check is never drawn by a picture in which all is well.
  const hasFailed = frames.some((frame) => frame.kind === "mark" && frame.mark.kind === "failed");
  if (isEmpty || (hasFailed && !drawing.showsTrouble)) return undefined;
  return { ...drawing, ...replay, ...(sight.unseen.length > 0 && { isCovered: true }) };
}

/** A drawing that judges its content gives the figure the fact `showsTrouble`, besides its own facts. */
export function readForFigure(run: RecordedRun, picture: LabPicture): PictureResult<unknown> {
  const { read, showsTrouble } = findReader(picture);
  const result = read(runOf(run, run.figure?.spec.speed === undefined ? "passed" : "live"), picture);
  if (showsTrouble === undefined) return result;
  return { ...result, facts: { showsTrouble: showsTrouble(result.data), ...result.facts } };
}

/** A reader that has its lab's options. */
export interface LabReader extends Omit<AnyReader, "read"> {
  readonly read: (run: PictureRun) => unknown;
  readonly showsTrouble: (content: unknown) => boolean;
  readonly measures: (content: unknown) => readonly Measure[];
  readonly drawingOf: (content: unknown) => LabDrawing;
}

/** Undefined for a drawing that needs a recording. */
export function readerOf(picture: LabPicture, testDays?: PictureRun["testDays"]): LabReader | undefined {
  const reader = findReader(picture);
  const { showsTrouble, measures, replay } = reader;
  if (replay !== undefined) return undefined;
  if (showsTrouble === undefined || measures === undefined)
    throw new Error(`the reader of ${picture.view} needs showsTrouble and measures to draw a lab`);
  const factsOf = new Map<unknown, Snapshot["values"] | undefined>();
  return {
    ...reader,
    showsTrouble,
    measures,
    read: (run) => {
      const frames = run.worlds.slice(1).map((world) => ({ kind: "wait", world }) as const);
      const execution = executionOf({ start: run.start, frames });
      const { data, facts } = reader.read({ ...run, testDays, execution }, picture);
      factsOf.set(data, facts);
      return data;
    },
    // The options stay in the worker, because they say what the task wants.
    drawingOf: (content) => ({
      ...drawingOf(picture, content, 0, factsOf.get(content)),
      options: { view: picture.view },
    }),
  };
}

/** Draws what the learner has seen of a run. */
export function drawRun(reader: LabReader, run: PictureRun): LabDrawing {
  const drawing = reader.drawingOf(reader.read(run));
  const isCovered = run.sight.unseen.length > 0;
  const hasQuestionMark = isCovered && JSON.stringify(drawing.snapshot.pictures).includes('"uncoveredBy":');
  return { ...drawing, isCovered, hasQuestionMark };
}

export function findReader(picture: LabPicture): AnyReader {
  const { view } = picture;
  if (!Object.hasOwn(READERS, view)) throw new Error(`there is no drawing "${view}"`);
  // The options have been validated, and a content only ever returns to the reader that made it.
  const reader = READERS[view] as AnyReader;
  return (reader.variant?.(picture) as AnyReader | undefined) ?? reader;
}

/** No answer is applied at the start of a recording, so its first two worlds are the same. */
function runOf(recorded: RecordedRun, moment: PictureRun["moment"]): Run {
  const { start, execution } = recorded;
  const { world } = execution;
  return {
    ...recorded,
    moment,
    sight: SEES_ALL,
    world,
    worlds: [start, ...new Set([...keyframesOf(execution), world])],
  };
}

function drawingOf(options: LabPicture, content: unknown, length: number, values: Snapshot["values"] = {}): LabDrawing {
  const { showsTrouble, measures, playMillis } = findReader(options);
  return {
    options,
    snapshot: { now: length, length, pictures: [content], values, commands: [] },
    showsTrouble: showsTrouble?.(content) ?? false,
    measure: measures?.(content)[0],
    ...(playMillis && { playMillis: playMillis(content) }),
  };
}
