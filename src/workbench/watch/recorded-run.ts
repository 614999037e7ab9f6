// The worker takes all steps of an experiment before the page plays it, so that the track can go to any of them.
import type { DemonstrationFrame, Session } from "../../runtime/protocol/session.ts";

/** How long a step stays on the screen: long enough to read a line, or to see time pass. */
const DWELL_MILLIS = { acting: 1100, waiting: 150, over: 150 };

interface PlaybackStep {
  /** The simulated time. */
  readonly now: number;
  /** How much of the transcript has been printed. */
  readonly lineCount: number;
  /** When the playback leaves it. */
  readonly endMillis: number;
}

export interface RecordedRun {
  readonly shown: DemonstrationFrame;
  readonly steps: readonly PlaybackStep[];
  readonly last: PlaybackStep;
}

/** Returns a function that cancels it. A drawing contains its whole run, and needs no further steps. */
export function recordRun(session: Session, run: number, onRecorded: (recorded: RecordedRun) => void): () => void {
  const steps: PlaybackStep[] = [];
  const stop = session.subscribe(() => {
    const { frame } = session.state();
    const shown = frame?.demonstration;
    if (frame === undefined || shown?.watched !== run) return;
    const lineCount = shown.transcript.length;
    // Frames from an earlier playback of the same run may still arrive.
    if (steps.length === 0 && lineCount > 0) return;
    const last = { now: frame.now, lineCount, endMillis: (steps.at(-1)?.endMillis ?? 0) + DWELL_MILLIS[shown.state] };
    steps.push(last);
    if (shown.state !== "over" && shown.drawing === undefined) {
      session.demonstrate("step");
      return;
    }
    stop();
    onRecorded({ shown, steps, last });
  });
  session.demonstrate(run);
  return stop;
}

export function stepAt({ steps, last }: RecordedRun, share: number): PlaybackStep {
  return steps.find(({ endMillis }) => endMillis > share * last.endMillis) ?? last;
}
