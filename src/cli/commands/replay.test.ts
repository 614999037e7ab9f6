import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ENGINE_VERSION } from "@workbook/engine";
import { afterAll, expect, test } from "vitest";
import { run } from "../main.ts";

const home = mkdtempSync(join(tmpdir(), "workbook-replay-"));
afterAll(() => rmSync(home, { recursive: true, force: true }));

const stored = new URL("../../../test/released/stored/probes.slow-starter.recording.json", import.meta.url);

async function replayed(change: object): Promise<{ readonly code: number; readonly error: string }> {
  const recording = JSON.parse(readFileSync(stored, "utf8")) as object;
  writeFileSync(join(home, "run.json"), JSON.stringify({ ...recording, ...change }));
  let error = "";
  const terminal = { out: () => {}, error: (text: string) => void (error += text) };
  const code = await run(["replay", "run.json"], { ...terminal, environment: {}, workingDirectory: home });
  return { code, error };
}

test.each([
  [{}, 0, `recorded by engine 0.1.0, replayed by ${ENGINE_VERSION}`],
  [{ engineVersion: ENGINE_VERSION, steps: 9_999_999 }, 0, "this is not the engine that recorded it"],
  [{ engineVersion: ENGINE_VERSION, digest: "0000000000000000" }, 4, "the result differs"],
  [{ digest: "0000000000000000" }, 0, "the result differs"],
  [{ schema: "workbook.recording/v9" }, 2, "expected workbook.recording/v1"],
  [{ inputs: [{ kind: "unknown", at: 1, step: 1 }] }, 2, "entry 1 is damaged"],
  [{ now: 1e12 }, 2, "simulation limit"],
])("a recording with %j exits %d and says why", async (change, code, message) => {
  expect(await replayed(change)).toEqual({ code, error: expect.stringContaining(message) });
});
