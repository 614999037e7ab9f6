import { availableParallelism } from "node:os";
import type { SpreadPlan } from "@workbook/labs";
import { MEMORY_BYTES_MAX } from "../limits.ts";
import { spreadGrade } from "./spread-grade.ts";
import { type Pool, processPool, type TaskMonitor, type Thread } from "./start-thread.ts";
import type { GradeTask, TaskOutcome, ThreadTask } from "./task.ts";

interface Options {
  readonly pool?: Pool | undefined;
  /** How many threads at most; as many as there are cores when absent. */
  readonly threads?: number | undefined;
  /** How to spread a grade over the cores that the other tasks leave it. */
  readonly planOf?: (task: GradeTask, cores: number) => SpreadPlan | undefined;
  /** The memory of one thread; that of one grade when absent. */
  readonly memoryBytesMax?: number;
  /** Called with the completed fraction of all tasks. */
  readonly onShare?: (fraction: number) => void;
  /** Called with each outcome as it comes. */
  readonly onDone?: (index: number, outcome: TaskOutcome) => void;
  /** How long a task may go without reporting progress before it is stopped. */
  readonly silenceMillisMax: (task: ThreadTask) => number;
}

/**
 * Runs tasks on a pool of threads and returns their outcomes in task order. A task that runs out of memory, crashes or hangs is
 * stopped, and its thread is replaced.
 */
export async function performAll(tasks: readonly ThreadTask[], options: Options): Promise<readonly TaskOutcome[]> {
  const outcomes: (TaskOutcome | undefined)[] = tasks.map(() => undefined);
  const progress = tasks.map(() => 0);
  const { memoryBytesMax = MEMORY_BYTES_MAX, pool = processPool, planOf } = options;
  const { nextThread, release } = pool;
  const threads = Math.min(options.threads ?? availableParallelism(), pool.threadsMax);
  let next = 0;
  let done = 0;
  const reportProgress = (index: number, fraction: number): void => {
    done += fraction - (progress[index] ?? 0);
    progress[index] = fraction;
    options.onShare?.(done / tasks.length);
  };
  const cores = Math.floor(threads / tasks.length);
  const perform = (first: Thread, task: ThreadTask, monitor: TaskMonitor): Promise<TaskOutcome> => {
    const plan = task.kind === "grade" && cores > 1 ? planOf?.(task, cores) : undefined;
    if (task.kind !== "grade" || plan === undefined || plan.threads === 1) return first.perform(task, monitor);
    const others = Array.from({ length: plan.threads - 1 }, () => nextThread(memoryBytesMax));
    return spreadGrade(task, plan, { first, others }, monitor);
  };
  const drainQueue = async (): Promise<void> => {
    let thread = nextThread(memoryBytesMax);
    const performOnce = (task: ThreadTask, index: number): Promise<TaskOutcome> => {
      if (thread.state() === "ended") thread = nextThread(memoryBytesMax);
      const onShare = (fraction: number): void => reportProgress(index, fraction);
      return perform(thread, task, { silenceMillisMax: options.silenceMillisMax(task), onShare });
    };
    for (let index = next++; index < tasks.length; index = next++) {
      const task = tasks[index];
      if (task === undefined) break;
      const wasUsed = thread.state() === "used";
      let outcome = await performOnce(task, index);
      // Earlier tasks may have left the memory full, so only a fresh thread shows that this one is the cause.
      if (wasUsed && thread.state() === "ended" && !isTimeout(outcome)) outcome = await performOnce(task, index);
      outcomes[index] = outcome;
      reportProgress(index, 1);
      options.onDone?.(index, outcome);
    }
    release(thread, memoryBytesMax);
  };
  const threadCount = Math.min(threads, tasks.length);
  await Promise.all(Array.from({ length: threadCount }, drainQueue));
  return outcomes.map((outcome) => outcome ?? { kind: "stopped", limit: "NotRun" });
}

function isTimeout(outcome: TaskOutcome): boolean {
  return outcome.kind === "stopped" && /^(?:CpuSeconds|SilenceMillis)Max/.test(outcome.limit);
}
