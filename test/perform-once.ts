import { perform } from "../src/cli/threads/perform.ts";
import type { Outcome, Task } from "../src/cli/threads/task.ts";

const known = new Map<string, Outcome>();

/** Replaces the thread pool: it performs the real tasks in this thread, and each only once. */
export async function performAll(tasks: readonly Task[]): Promise<Outcome[]> {
  return tasks.map((task) => {
    const key = JSON.stringify(task);
    const outcome = known.get(key) ?? perform(task, () => {});
    known.set(key, outcome);
    return outcome;
  });
}
