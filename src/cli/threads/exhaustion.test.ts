import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parse } from "csv-parse/sync";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { runWorkbook } from "../../../test/cli/run-workbook.ts";
import { performAll } from "./pool.ts";
import type { ThreadTask } from "./task.ts";

vi.mock(import("../limits.ts"), async (original) => ({ ...(await original()), MEMORY_BYTES_MAX: 200 * 1024 * 1024 }));

const LAB = "ip-classes/room-for-pods";
const home = mkdtempSync(join(tmpdir(), "workbook-exhaustion-"));

/**
 * Each thread loads these first, so that the tests need no fault in the engine. A task that contains one's name
 * really has that effect on the thread, and is then performed if the thread is still alive.
 */
const FAULTS = `const { parentPort } = require("node:worker_threads");
const kept = [];
const faults = {
  "grows-slowly": () => { for (;;) kept.push(new Array(10_000).fill(0)); },
  "aborts-v8": () => Array.from({ length: 2 ** 28 }, (_, at) => at),
  "fills-buffers": () => { for (let count = 0; ; count++) if (count < 150) kept.push(Buffer.alloc(10_000_000, 1)); },
  "keeps-half": () => { for (let count = 0; count < 1280; count++) kept.push(new Array(10_000).fill(0)); },
  "never-ends": () => { for (;;); },
  "is-killed": () => process.kill(process.pid, "SIGKILL"),
};
const on = parentPort?.on.bind(parentPort);
if (on) parentPort.on = (event, listener) => on(event, event !== "message" ? listener : (task) => {
  for (const [name, cause] of Object.entries(faults)) if (JSON.stringify(task).includes(name)) cause();
  listener(task);
});`;

beforeAll(() => {
  writeFileSync(join(home, "faults.cjs"), FAULTS);
  vi.stubEnv("NODE_OPTIONS", `--require ${JSON.stringify(join(home, "faults.cjs"))}`);
});
afterAll(() => {
  vi.unstubAllEnvs();
  rmSync(home, { recursive: true });
});

test("a class of 30 in which one answer aborts V8 gets a whole gradebook, which names the learner and the file", async () => {
  await runWorkbook(home, ["start", LAB, "answer", "--solution"]);
  const solution = readFileSync(join(home, "answer/pods.json"), "utf8");
  const names = Array.from({ length: 30 }, (_, index) => `learner-${index + 10}`);
  for (const [index, name] of names.entries()) {
    cpSync(join(home, "answer"), join(home, "class", name), { recursive: true });
    const text = index === 0 ? solution.replace("{", '{ "note": "aborts-v8",') : solution + "\n".repeat(index % 3);
    writeFileSync(join(home, "class", name, "pods.json"), text);
  }
  const { code, out } = await runWorkbook(home, ["grade", "class", "--class", "--threads=1", "--reporter=csv"]);
  const note = `stopped: ${LAB} (the limit of 200 MiB of memory) in class/learner-10/pods.json`;
  const rows = parse<Record<string, string>>(out, { columns: true });
  expect(rows.map(({ learner, points, notes }) => [learner, points, notes])).toEqual(
    names.map((name, index) => (index === 0 ? [name, "0", note] : [name, "3", ""])),
  );
  expect(code).toBe(3);
});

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
