import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { ROOT } from "./root.ts";

const program = join(ROOT, "src/cli/bin.mjs");
const home = mkdtempSync(join(tmpdir(), "workbook-bundle-"));

// The first run may have to bundle the command.
beforeAll(() => void execFileSync(process.execPath, [program, "version"]), 240_000);
afterAll(() => rmSync(home, { recursive: true }));

test("every part loads", () => {
  const script = `const { main, thread, digest, ...parts } = require("./parts.json");
for (const file of Object.values(parts)) require("./" + file);`;
  const ended = spawnSync(process.execPath, ["-e", script], { cwd: join(ROOT, ".cache/workbook"), encoding: "utf8" });
  expect(ended).toMatchObject({ status: 0, stderr: "" });
});

test("a stage has the same report and digest on one real thread and on two", () => {
  const run = (...args: string[]): string =>
    spawnSync(process.execPath, [program, ...args], { cwd: home, encoding: "utf8" }).stdout;
  run("start", "project/orders", ".stage");
  const [one, two] = ["1", "2"].map((threads) => ({
    ...JSON.parse(run("grade", ".stage", "--seeds=6", "--reporter=json", "--threads", threads)).labs[0],
    durationMs: 0,
  }));
  expect(one).toMatchObject({ passed: false, digest: expect.any(String), seeds: { count: 6 } });
  expect(two).toEqual(one);
});
