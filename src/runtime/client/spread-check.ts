import type { PlayedSchedule, SpreadPlan, Submission } from "@workbook/labs";
import type { Reply } from "../protocol/calls.ts";
import type { OnProgress, RunResults } from "../protocol/evaluation.ts";
import type { EngineWorker, Unanswered } from "./engine-worker.ts";
import { makeWorker } from "./new-worker.ts";

interface SpreadOptions {
  /** The checker's own worker, whose failure ends the check. */
  readonly first: EngineWorker;
  /** The runs that failed in this earlier check are played first. */
  readonly previous: RunResults;
  readonly onProgress: OnProgress;
  readonly signal: AbortSignal;
  readonly secondsMax: number;
}

/** Plays a stage's bad days on several workers. The result lacks any day that has failed on a further worker. */
export async function spreadCheck(
  answer: { readonly lab: string; readonly submission: Submission },
  plan: SpreadPlan,
  { first, previous, onProgress, ...limits }: SpreadOptions,
): Promise<Reply<readonly PlayedSchedule[]>> {
  if (limits.signal.aborted) return { kind: "cancelled" };
  const rankOf = (batch: readonly number[]): number => (batch.some((run) => previous[run] === false) ? 0 : 1);
  const queue = plan.batches.toSorted((one, other) => rankOf(one) - rankOf(other));
  const runs = queue.flat().map((): boolean | undefined => undefined);
  const played: PlayedSchedule[] = [];
  const drainQueue = async (worker: EngineWorker): Promise<Unanswered | undefined> => {
    for (let schedules = queue.shift(); schedules !== undefined; schedules = queue.shift()) {
      const batch = await worker.call("play", { ...answer, schedules }, limits);
      if (batch.kind !== "done") return batch;
      // An answer that could not be applied has no runs.
      if (batch.value.length === 0) break;
      played.push(...batch.value);
      for (const { schedule, passed } of batch.value) runs[schedule] = passed;
      onProgress({ share: played.length / runs.length, runs: [...runs] });
    }
    return undefined;
  };
  const others = Array.from({ length: plan.threads - 1 }, makeWorker);
  // Another worker joins once it has applied the answer, so a short check never waits for one to start.
  const joined: Promise<unknown>[] = [];
  for (const worker of others)
    void worker
      .call("play", { ...answer, schedules: [] }, limits)
      .then(({ kind }) => kind === "done" && joined.push(drainQueue(worker)));
  const failure = await drainQueue(first);
  if (failure === undefined) await Promise.all(joined);
  for (const worker of others) worker.close();
  return failure ?? { kind: "done", value: played };
}
