import { expect, test, vi } from "vitest";
import { loadThreadFaults } from "../../../test/cli/thread-faults.ts";
import { performAll } from "./pool.ts";
import type { ThreadTask } from "./task.ts";

vi.mock(import("../limits.ts"), async (original) => ({ ...(await original()), MEMORY_BYTES_MAX: 200 * 1024 * 1024 }));

loadThreadFaults();

/** It ends at once unless its name is that of a fault. */
const taskNamed = (chapter: string): ThreadTask => ({ kind: "verify-quiz", chapter });
const DONE = { kind: "verified", trials: [] };
const OUT_OF_MEMORY = { kind: "stopped", limit: "MemoryBytesMax 209715200" };

test("each way to end a thread costs only its own task", async () => {
  const tasks = ["grows-slowly", "fills-buffers", "is-killed", "harmless"].map(taskNamed);
  expect(await performAll(tasks, { threads: 2, silenceMillisMax: () => 120_000 })).toMatchObject([
    OUT_OF_MEMORY,
    OUT_OF_MEMORY,
    { kind: "broken" },
    DONE,
  ]);
});

test("a task is not blamed for the memory that an earlier one has kept, and an endless one is stopped", async () => {
  const tasks = ["keeps-half", "keeps-half", "never-ends"].map(taskNamed);
  const silenceMillisMax = (task: ThreadTask): number => (task === tasks[2] ? 300 : 120_000);
  expect(await performAll(tasks, { threads: 1, silenceMillisMax })).toEqual([
    DONE,
    DONE,
    { kind: "stopped", limit: "SilenceMillisMax 300" },
  ]);
});
