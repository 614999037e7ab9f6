import { endsEarly, type PlayedSchedule, type SpreadPlan } from "@workbook/labs";
import type { TaskMonitor, Thread } from "./start-thread.ts";
import type { GradeTask, TaskOutcome } from "./task.ts";

interface Threads {
  readonly first: Thread;
  /** They are stopped at the end. If one fails, the first thread plays its batch, and meets the same limit if the answer is the cause. */
  readonly others: readonly Thread[];
}

/** Grades one answer on several threads, with the outcome that one would have. */
export async function spreadGrade(
  grade: GradeTask,
  plan: SpreadPlan,
  { first, others }: Threads,
  { silenceMillisMax, onShare }: TaskMonitor,
): Promise<TaskOutcome> {
  const monitor = { silenceMillisMax, onShare: () => {} };
  const queue = [...plan.batches];
  const count = queue.flat().length;
  const played: PlayedSchedule[] = [];
  let usedSeconds = 0;
  /** Returns the outcome of a batch that could not be played. */
  const drainQueue = async (thread: Thread): Promise<TaskOutcome | undefined> => {
    for (let schedules = queue.shift(); schedules !== undefined; schedules = queue.shift()) {
      const outcome = await thread.perform({ kind: "play", grade, schedules }, monitor);
      if (outcome.kind !== "played") return outcome;
      played.push(...outcome.played);
      usedSeconds += outcome.usedSeconds;
      onShare(played.length / count);
      if (usedSeconds > grade.cpuSeconds || endsEarly(plan, played)) queue.length = 0;
    }
    return undefined;
  };
  // Another thread joins once it has applied the answer, so a short grade never waits for one to start.
  const joined: Promise<unknown>[] = [];
  for (const thread of others)
    void thread
      .perform({ kind: "play", grade, schedules: [] }, monitor)
      .then(({ kind }) => kind === "played" && joined.push(drainQueue(thread)));
  const failure = await drainQueue(first);
  if (failure === undefined) await Promise.all(joined);
  for (const thread of others) thread.stop();
  return failure ?? first.perform({ kind: "complete", grade, played, usedSeconds }, monitor);
}
