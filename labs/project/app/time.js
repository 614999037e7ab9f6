import { setImmediate, setTimeout } from "node:timers/promises";

/** Waits, but no longer than until the signal is aborted. */
export async function pause(millis, signal) {
  await setTimeout(millis, undefined, { signal }).catch(() => {});
}

let lastWork = Promise.resolve();

/**
 * Keeps the CPU busy. It stands for real work, and gives an autoscaler something to measure.
 * Callers take turns, and connections are served meanwhile, so that they do not time out.
 */
export function compute(millis) {
  lastWork = lastWork.then(() => spin(millis));
  return lastWork;
}

async function spin(millis) {
  const end = performance.now() + millis;
  while (performance.now() < end) await setImmediate();
}
