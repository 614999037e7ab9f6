import type { Session } from "../../runtime/protocol/session.ts";

/** A grade repeats every pause between two commands, so a cluster with customers must not run unattended for long. */
const IDLE_MILLIS_MAX = 180_000;

/**
 * Starts the cluster's clock, and pauses it while the learner is idle. Returns a function that stops it permanently.
 */
export function runWhileUsed(session: Pick<Session, "state" | "subscribe" | "setPace">): () => void {
  let last = session.state().frame;
  let usedAt = last?.latest ?? 0;
  let isIdle = false;
  session.setPace(1);
  const unsubscribe = session.subscribe(() => {
    const before = last;
    const { frame } = session.state();
    last = frame;
    if (frame === undefined || before === undefined) return;
    const hasTyped = frame.ended !== before.ended || frame.typed.length !== before.typed.length;
    const isResumed = frame.pace !== before.pace && frame.pace !== 0;
    if (hasTyped || isResumed) {
      const wasIdle = isIdle;
      usedAt = frame.latest;
      isIdle = false;
      if (wasIdle && !isResumed) session.setPace(1);
    } else if (!isIdle && frame.pace !== 0 && frame.latest - usedAt >= IDLE_MILLIS_MAX) {
      isIdle = true;
      session.setPace(0);
    }
  });
  return () => {
    unsubscribe();
    session.setPace(0);
  };
}
