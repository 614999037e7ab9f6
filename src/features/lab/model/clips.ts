// Records a failure for a lab that has no drawing, in a cluster of its own.
import type { ClusterView } from "@workbook/engine";
import type { Finding, Submission } from "@workbook/labs";
import type { LabDrawing } from "../../../runtime/protocol/lab-picture.ts";
import type { DemonstrationTarget, Session } from "../../../runtime/protocol/session.ts";
import type { Clip } from "./state.ts";
import { failedRequestsIn, showsTrouble } from "./cluster-facts.ts";

/** A cluster that plays runs, and the signal that it is needed for something else. */
export interface Recorder {
  readonly session: Session;
  readonly signal: AbortSignal;
}

const BEFORE_FAILURE_MILLIS = 4_000;
const AFTER_FAILURE_MILLIS = 1_000;
const FRAME_COUNT = 12;

/** The seconds around a failure. Undefined if no picture of them shows anything wrong. */
export async function failureClip(
  recorder: Recorder,
  submission: Submission,
  finding: Finding,
): Promise<Clip | undefined> {
  const run = await playToEnd(recorder, failingRunOf(submission, finding));
  if (run.drawing !== undefined) return { kind: "picture", drawing: run.drawing };
  const to = Math.min(run.length, (run.failedAt ?? run.length) + AFTER_FAILURE_MILLIS);
  const frames = await framesBetween(recorder, Math.max(0, to - AFTER_FAILURE_MILLIS - BEFORE_FAILURE_MILLIS), to);
  const [first] = frames;
  const last = frames.at(-1);
  if (first === undefined || last === undefined) return undefined;
  const isRelevant = showsTrouble(last) || failedRequestsIn(last) > failedRequestsIn(first);
  return isRelevant ? { kind: "cluster", frames } : undefined;
}

/** The run that a finding's numbers come from, or else the first in which it failed. */
function failingRunOf(submission: Submission, { id: check, drawn, schedule = 0 }: Finding): DemonstrationTarget {
  return drawn === undefined ? { submission, schedule } : { submission, check, drawn };
}

interface PlayedRun {
  readonly drawing: LabDrawing | undefined;
  readonly length: number;
  readonly failedAt: number | undefined;
}

async function playToEnd(recorder: Recorder, target: DemonstrationTarget): Promise<PlayedRun> {
  const { session } = recorder;
  session.demonstrate(target);
  session.demonstrate("finish");
  // The worker answers in order, so the run's last frame has arrived after this.
  await clusterIn(recorder);
  const { latest = 0, demonstration } = session.state().frame ?? {};
  const marks = demonstration?.transcript.filter((line) => line.kind === "mark");
  const failedAt = marks?.find(({ mark }) => mark.kind === "failed")?.atMillis;
  const drawing = demonstration?.drawing && { ...demonstration.drawing, hold: 1, showsTrouble: failedAt !== undefined };
  return { drawing, length: latest, failedAt };
}

async function framesBetween(recorder: Recorder, from: number, to: number): Promise<readonly ClusterView[]> {
  const count = to > from ? FRAME_COUNT : 1;
  const frames: ClusterView[] = [];
  for (let left = count - 1; left >= 0; left--) {
    recorder.session.seek(Math.round(to - ((to - from) * left) / FRAME_COUNT));
    frames.push(await clusterIn(recorder));
  }
  return frames;
}

/** Throws if the cluster has failed, or is needed for something else. */
async function clusterIn({ session, signal }: Recorder): Promise<ClusterView> {
  const result = await session.look({ name: "cluster", options: {} });
  signal.throwIfAborted();
  const failure = result.kind === "failed" ? result.message : session.state().error;
  if (result.kind === "failed" || failure !== undefined) throw new Error(failure);
  return JSON.parse(result.json) as ClusterView;
}
