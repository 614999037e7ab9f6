import type { Frame, Session } from "../../../runtime/protocol/session.ts";
import { isSame } from "./submission.ts";

export interface EndedCommands {
  /** The whole history, as `commands.sh` has it. */
  readonly lines: readonly string[];
  readonly added: readonly string[];
  /** Whether earlier lines are gone. */
  readonly isRewound: boolean;
  /** Whether the last line ended with an error. */
  readonly hasFailed: boolean;
}

/** Reports each change of the history once the prompt is back, until the result is called. */
export function watchCommands(
  session: Pick<Session, "state" | "subscribe">,
  onEnded: (commands: EndedCommands) => void,
): () => void {
  let known = session.state().frame?.typed ?? [];
  return session.subscribe(() => {
    const { frame } = session.state();
    if (frame === undefined || frame.typed === known || isNewestRunning(frame) || isSame(frame.typed, known)) return;
    const lines = frame.typed;
    const differsAt = lines.findIndex((line, index) => line !== known[index]);
    const added = differsAt < 0 ? [] : lines.slice(differsAt);
    const isRewound = lines.length < known.length;
    known = lines;
    onEnded({ lines, added, isRewound, hasFailed: frame.lastCommand === "failed" });
  });
}

/** An older command may go on in another terminal, as a watch does. */
function isNewestRunning({ lastCommand }: Frame): boolean {
  return lastCommand === "running";
}
