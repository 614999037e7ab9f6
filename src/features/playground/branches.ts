import type { Session } from "../../runtime/protocol/session.ts";

/** Keeps a fork at the same simulated time as its original. Only the original's clock runs or is rewound. Returns a function that ends this. */
export function keepInStep(original: Session, fork: Session): () => void {
  fork.setPace(0);
  let forkReached = 0;
  let originalNow = 0;
  const follow = (): void => {
    const first = original.state().frame;
    const second = fork.state().frame;
    if (first === undefined || second === undefined) return;
    // A command takes time in its own branch, so the fork can get ahead.
    const isAhead = second.latest > forkReached && second.latest > first.latest;
    const isRewound = first.now < originalNow;
    forkReached = second.latest;
    originalNow = first.now;
    if (isAhead) original.catchUp(second.latest);
    else if (isRewound) fork.seek(first.now);
    else if (second.now < first.now) fork.catchUp(first.now);
  };
  const stops = [original.subscribe(follow), fork.subscribe(follow)];
  return () => {
    for (const stop of stops) stop();
  };
}
