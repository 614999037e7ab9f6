// Records the run that a replay shows, and draws it in the lab's own picture.
import type { World } from "@workbook/engine";
import {
  areRelated,
  begin,
  type Drawn,
  type Finding,
  givenBy,
  type Lab,
  pathsOf,
  recordFailure,
  type Recording,
  recordRuns,
  recordTestRun,
  type StoryEvent,
} from "@workbook/labs";
import type { DemonstrationTarget, ReplayDrawing } from "../../../runtime/protocol/session.ts";
import { drawRecording } from "../../drawings/read.ts";
import { prepareLab } from "../../../runtime/simulation/labs/labs.ts";
import { catchLoadFailure } from "../../../runtime/simulation/parts.ts";

interface ReplayedRun {
  readonly recording: Recording;
  /** The checks that it decides, or the paths of the answers that it observes. */
  readonly subjects: readonly string[];
  readonly drawn?: Drawn;
  readonly finding?: Finding;
}

export function replayedRun(lab: Lab, watched: DemonstrationTarget, opened: World): ReplayedRun {
  if (typeof watched === "number") {
    const run = lab.runs?.[watched];
    if (run === undefined) throw new Error(`${lab.id} has no run ${watched}`);
    const [recording = { start: opened, frames: [] }] = recordRuns(lab, [run], opened);
    return { recording, subjects: pathsOf(run) };
  }
  const seeds = { seed: lab.seed, count: 1 };
  if ("schedule" in watched) {
    const run = recordTestRun(begin(lab, watched.submission, seeds, prepareLab(lab.id)), watched.schedule);
    return { ...run, subjects: run.finding === undefined ? lab.checks.map(({ id }) => id) : [run.finding.id] };
  }
  const { submission, check, drawn } = watched;
  const grading = begin(lab, submission, seeds, { start: opened, truth: {} });
  return { recording: recordFailure(givenBy(grading), check, drawn), subjects: [check], drawn };
}

/** Undefined if the replay has to use the cluster's views instead. */
export function drawingOf(lab: Lab, run: ReplayedRun): ReplayDrawing | undefined {
  let drawing: ReplayDrawing | undefined;
  try {
    const failure = catchLoadFailure(() => {
      drawing = draw(lab, run);
    });
    return failure === undefined ? drawing : undefined;
  } catch {
    // The learner's answer may lack an object that the picture names.
    return undefined;
  }
}

function draw(lab: Lab, { recording, subjects, drawn }: ReplayedRun): ReplayDrawing | undefined {
  const isSubject = (name: string): boolean => subjects.some((subject) => areRelated(subject, name));
  const picture = lab.replayPictures?.find((candidate) => candidate.for.some(isSubject));
  if (picture === undefined) return undefined;
  const { for: _, ...options } = picture;
  const content = drawRecording(recording, options);
  if (content === undefined) return undefined;
  const { start, frames } = recording;
  const marks = frames.flatMap((frame) =>
    frame.kind === "mark" ? [{ mark: frame.mark, atMillis: frame.at - start.simulation.now }] : [],
  );
  const { window, isSample = false } = content;
  return { ...content, window, isSample, marks, faults: drawn === undefined ? [] : faultsOf(lab, drawn, start) };
}

function faultsOf(lab: Lab, drawn: Drawn, start: World): readonly StoryEvent[] {
  return lab.play
    .moves(drawn, start)
    .flatMap(({ atMillis, told }) => (told === undefined ? [] : [{ atMillis, told, facts: drawn }]));
}
