import type { Session } from "../../runtime/protocol/session.ts";

/** Keeps a fork at the same simulated time as its original. Only the original's clock runs. Returns a function that ends this. */
export function keepInStep(original: Session, fork: Session): () => void {
  fork.setPace(0);
  let forkReached = 0;
  const follow = (): void => {
    const first = original.state().frame;
    const second = fork.state().frame;
    if (first === undefined || second === undefined) return;
    // A command takes time in its own branch, so the fork can get ahead.
    const isAhead = second.latest > forkReached && second.latest > first.latest;
    forkReached = second.latest;
    if (isAhead) original.catchUp(second.latest);
    else if (second.now < first.now) fork.catchUp(first.now);
  };
  const stops = [original.subscribe(follow), fork.subscribe(follow)];
  return () => {
    for (const stop of stops) stop();
  };
}

/** The session for a time control that moves both branches. */
export function sharedClock(original: Session, fork: Session): Session {
  return {
    ...original,
    seek: (at) => {
      original.seek(at);
      fork.seek(at);
    },
  };
}
