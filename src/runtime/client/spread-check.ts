import type { PlayedSchedule, SpreadPlan } from "@workbook/labs";
import type { CheckRequest, FromWorker, ToWorker } from "../protocol/protocol.ts";
import { makeWorker } from "./new-worker.ts";
import type { CheckProgress, RunResults } from "../protocol/session.ts";

export interface SpreadOptions {
  /** The checker's own worker, whose failure ends the check. */
  readonly first: Worker;
  /** The runs that failed in this earlier check are played first. */
  readonly previous: RunResults;
  readonly onProgress: CheckProgress;
  /** Ends the other workers. */
  readonly signal: AbortSignal;
}

/** Plays a stage's bad days on several workers. The result lacks any day whose worker has failed. */
export async function spreadCheck(
  { lab, submission }: CheckRequest,
  plan: SpreadPlan,
  { first, previous, onProgress, signal }: SpreadOptions,
): Promise<readonly PlayedSchedule[]> {
  signal.throwIfAborted();
  const rankOf = (batch: readonly number[]): number => (batch.some((run) => previous[run] === false) ? 0 : 1);
  const queue = plan.batches.toSorted((one, other) => rankOf(one) - rankOf(other));
  const runs = queue.flat().map((): boolean | undefined => undefined);
  const played: PlayedSchedule[] = [];
  const drainQueue = async (worker: Worker): Promise<void> => {
    for (let schedules = queue.shift(); schedules !== undefined; schedules = queue.shift()) {
      const batch = await requestBatch(worker, { kind: "play", lab, submission, schedules });
      // An answer that could not be applied has no runs.
      if (batch === undefined || batch.length === 0 || signal.aborted) return;
      played.push(...batch);
      for (const { schedule, passed } of batch) runs[schedule] = passed;
      onProgress(played.length / runs.length, [...runs]);
    }
  };
  const others = Array.from({ length: plan.threads - 1 }, makeWorker);
  const endOthers = (): void => others.forEach((worker) => worker.terminate());
  signal.addEventListener("abort", endOthers);
  // Another worker joins once it has applied the answer, so a short check never waits for one to start.
  const joined: Promise<void>[] = [];
  for (const worker of others)
    void requestBatch(worker, { kind: "play", lab, submission, schedules: [] }).then(
      (batch) => batch !== undefined && joined.push(drainQueue(worker)),
    );
  await drainQueue(first);
  await Promise.all(joined);
  endOthers();
  return played;
}

/** Undefined if the worker fails. */
function requestBatch(worker: Worker, request: ToWorker): Promise<readonly PlayedSchedule[] | undefined> {
  return new Promise((resolve) => {
    const listeners = new AbortController();
    const finish = (played?: readonly PlayedSchedule[]): void => {
      listeners.abort();
      resolve(played);
    };
    const onMessage = ({ data }: MessageEvent<FromWorker>): void => {
      if (data.kind === "played") finish(data.played);
      if (data.kind === "failed") finish();
    };
    worker.addEventListener("message", onMessage, listeners);
    worker.addEventListener("error", () => finish(), listeners);
    worker.postMessage(request);
  });
}
