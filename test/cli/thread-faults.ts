import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, vi } from "vitest";

/** A task that contains a fault's name really has that effect on its thread, and is then performed if the thread is still alive. */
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

/** Makes each new grading thread load the faults, so that tests of its limits need no fault in the engine. */
export function loadThreadFaults(): void {
  const directory = mkdtempSync(join(tmpdir(), "workbook-faults-"));
  beforeAll(() => {
    writeFileSync(join(directory, "faults.cjs"), FAULTS);
    vi.stubEnv("NODE_OPTIONS", `--require ${JSON.stringify(join(directory, "faults.cjs"))}`);
  });
  afterAll(() => {
    vi.unstubAllEnvs();
    rmSync(directory, { recursive: true });
  });
}
