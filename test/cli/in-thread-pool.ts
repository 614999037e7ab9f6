import type { Pool } from "../../src/cli/threads/start-thread.ts";
import type { LevelTask, TaskOutcome, ThreadTask } from "../../src/cli/threads/task.ts";

/** Performs the real tasks in the test's own thread, without a process and its limits. */
export const inThreadPool: Pool = poolThatPerforms(performOnce);

export function poolThatPerforms(perform: (task: ThreadTask | LevelTask) => Promise<TaskOutcome>): Pool {
  return {
    threadsMax: 1,
    startEarly: () => {},
    nextThread: () => ({ perform, state: () => "fresh", stop: () => {} }),
    release: () => {},
  };
}

/** Test files share this module, and many of them grade the same answers. */
const known = new Map<string, TaskOutcome>();

export async function performOnce(task: ThreadTask | LevelTask): Promise<TaskOutcome> {
  // A level's calls depend on those before them.
  if (task.kind === "level") {
    const { performCall } = await import("../../src/cli/threads/level/calls.ts");
    return structuredClone(await performCall(task, () => {}));
  }
  const { perform } = await import("../../src/cli/threads/perform.ts");
  return structuredClone(known.getOrInsertComputed(JSON.stringify(task), () => perform(task, () => {})));
}
