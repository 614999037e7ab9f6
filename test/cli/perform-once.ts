import { perform } from "../../src/cli/threads/perform.ts";
import type { TaskOutcome, ThreadTask } from "../../src/cli/threads/task.ts";

const known = new Map<string, TaskOutcome>();

/** Replaces the thread pool: it performs the real tasks in this thread, and each only once. */
export async function performAll(tasks: readonly ThreadTask[]): Promise<TaskOutcome[]> {
  return tasks.map((task) => {
    const key = JSON.stringify(task);
    const outcome = known.get(key) ?? perform(task, () => {});
    known.set(key, outcome);
    return outcome;
  });
}
