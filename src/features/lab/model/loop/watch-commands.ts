// Notices when commands in the learner's terminal have ended or were undone, so that the lab can be graded again.
import type { CommandSummary } from "../../../../runtime/protocol/command-summary.ts";
import type { SessionFrame, Session } from "../../../../runtime/protocol/session.ts";
import { isSame } from "../grade/submission.ts";

/** How the terminal's history has changed since the last call of `onEnded`. */
export interface EndedCommands {
  /** All command lines so far. */
  readonly lines: readonly string[];
  readonly added: readonly CommandSummary[];
  /** Whether earlier commands are gone, as after Undo. */
  readonly isRewound: boolean;
}

/** Calls `onEnded` for each change of the history once the prompt is back. Returns a function that stops watching. */
export function watchCommands(
  session: Pick<Session, "state" | "subscribe">,
  onEnded: (commands: EndedCommands) => void,
): () => void {
  // A frame is the worker's latest summary of the session. `typed` has the lines, and `commands` what each has done.
  let previous: Pick<SessionFrame, "typed" | "commands"> = session.state().frame ?? { typed: [], commands: [] };
  return session.subscribe(() => {
    const { frame } = session.state();
    if (frame === undefined || isNewestRunning(frame)) return;
    const isUnchanged = frame.typed === previous.typed || isSame(frame.typed, previous.typed);
    if (isUnchanged) return;
    const keptCount = countKept(previous.commands, frame.commands);
    const isRewound = keptCount < previous.commands.length;
    previous = frame;
    onEnded({ lines: frame.typed, added: frame.commands.slice(keptCount), isRewound });
  });
}

/** How many commands at the beginning of the history are still the same. */
function countKept(before: readonly CommandSummary[], now: readonly CommandSummary[]): number {
  const firstDifference = before.findIndex(({ line }, at) => line !== now[at]?.line);
  return firstDifference < 0 ? before.length : firstDifference;
}

/**
 * Only the newest command is waited for. An older command may go on in another terminal, as `kubectl get --watch` does.
 */
function isNewestRunning({ lastCommand }: SessionFrame): boolean {
  return lastCommand === "running";
}
