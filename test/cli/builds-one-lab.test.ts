import { execFileSync } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import type { Profiler } from "node:inspector";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { ROOT } from "../../src/cli/root.ts";

const program = join(ROOT, "src/cli/bin.mjs");
const home = mkdtempSync(join(tmpdir(), "workbook-one-lab-"));
writeFileSync(join(home, "workbook.yaml"), "lab: first-steps/run-a-pod\n");
writeFileSync(join(home, "commands.sh"), "kubectl run greeter --image=httpd:2.4\nkubectl delete pod leftover\n");

// The first run may have to bundle the command.
beforeAll(() => void execFileSync(process.execPath, [program, "version"]), 240_000);
afterAll(() => rmSync(home, { recursive: true }));

test("grading one lab builds no other, and loads neither other chapters nor unused parts of the engine", async () => {
  // V8 writes one file for each thread, with its scripts and the number of calls of each function.
  const coverage = join(home, ".coverage");
  const env = { ...process.env, NODE_V8_COVERAGE: coverage, NODE_DISABLE_COMPILE_CACHE: "1", WORKBOOK_CACHE: "off" };
  expect(execFileSync(process.execPath, [program, "grade", home], { env, encoding: "utf8" })).toContain("5 of 5");
  const readThreads = (): Profiler.ScriptCoverage[][] =>
    readdirSync(coverage).map((thread) => JSON.parse(readFileSync(join(coverage, thread), "utf8")).result);
  // The grading process exits after the command. Its own main thread loads no engine.
  await expect.poll(readThreads, { timeout: 60_000 }).toHaveLength(3);
  const threads = readThreads().filter((scripts) => scripts.some(({ url }) => basename(url).startsWith("core-")));
  expect(threads).toHaveLength(2);
  for (const scripts of threads) {
    const builds = scripts.flatMap(({ functions }) => functions.filter((one) => one.functionName === "buildLab"));
    expect(builds.map(({ ranges }) => ranges[0]?.count)).toEqual([1]);
    const chunks = scripts.map(({ url }) => basename(url).replace(/-.{8}\.cjs$/, ""));
    const optional = chunks.filter((name) => /^(?:chapter-.*|data-.*|lab-cases|helm|prometheus|tea-shop)$/.test(name));
    expect(optional).toEqual(["chapter-first-steps"]);
  }
});
