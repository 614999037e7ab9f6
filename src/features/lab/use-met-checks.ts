import { useEffect, useState } from "react";
import type { Session } from "../../runtime/protocol/session.ts";

/** The minimum time between two polls. Slow checks are polled less often, so that they do not monopolize the worker. */
const PAUSE_MILLIS = 700;
/** A check can become true without an event, as when a server begins to listen. So judging continues this long after the last one. */
const SETTLING_SECONDS = 10;

/** The checks that hold in the learner's cluster, judged again after something has happened in it. */
export function useMetChecks(session: Session, isEnabled: boolean): readonly string[] {
  const [met, setMet] = useState<readonly string[]>([]);
  useEffect(() => {
    if (!isEnabled) return undefined;
    let timer: ReturnType<typeof setTimeout> | undefined;
    // Starts as the fingerprint of an untouched cluster.
    let lastFingerprint = "0 undefined 0";
    const judge = async (): Promise<void> => {
      const { frame, log } = session.state();
      const event = log.findLast((line) => !line.isSystem);
      const age = event === undefined ? 0 : Math.floor(((frame?.now ?? 0) - event.at) / 1000);
      const fingerprint = `${frame?.ended} ${event?.id} ${Math.min(age, SETTLING_SECONDS)}`;
      const before = performance.now();
      if (fingerprint !== lastFingerprint) {
        lastFingerprint = fingerprint;
        const checks = await session.met();
        setMet((last) => (last.join() === checks.join() ? last : checks));
      }
      if (timer !== undefined) timer = setTimeout(() => void judge(), PAUSE_MILLIS + 10 * (performance.now() - before));
    };
    timer = setTimeout(() => void judge(), PAUSE_MILLIS);
    return () => {
      clearTimeout(timer);
      timer = undefined;
    };
  }, [session, isEnabled]);
  return met;
}
