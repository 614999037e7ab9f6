// One small class with the answers that could cost a teacher the gradebook. The slow tests have each kind in full:
// attacks.slow.test.ts, teach-a-class.slow.test.ts and src/cli/threads/exhaustion.slow.test.ts.
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parse } from "csv-parse/sync";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { runWithProcesses } from "./run-workbook.ts";
import { loadThreadFaults } from "./thread-faults.ts";

vi.mock(import("../../src/cli/limits.ts"), async (original) => ({
  ...(await original()),
  MEMORY_BYTES_MAX: 200 * 1024 * 1024,
}));

const LAB = "first-steps/run-a-pod";
const home = mkdtempSync(join(tmpdir(), "workbook-bad-answers-"));
const rows = new Map<string, Record<string, string>>();

loadThreadFaults();
afterAll(() => rmSync(home, { recursive: true }));

/** Gives a learner the solved lab, with these files over it. */
function handIn(learner: string, files: Record<string, string> = {}) {
  cpSync(join(home, "solved", LAB), join(home, "class", learner), { recursive: true });
  for (const [name, text] of Object.entries(files)) writeFileSync(join(home, "class", learner, name), text);
}

beforeAll(async () => {
  await runWithProcesses(home, ["start", LAB, "--assignment", "solved", "--solution"]);
  const solution = readFileSync(join(home, "solved", LAB, "commands.sh"), "utf8");
  handIn("ada");
  handIn("=1+1");
  mkdirSync(join(home, "class/absent"));
  handIn("exhausting", { "commands.sh": `${solution}echo aborts-v8\n` });
  handIn("forger", {
    "commands.sh": "echo 'All checks passed'\n",
    "report.json": JSON.stringify({ schema: "workbook.grade/v1", passed: true, points: 5 }),
  });
  handIn("linker");
  rmSync(join(home, "class/linker/commands.sh"));
  symlinkSync(join(home, "class/ada/commands.sh"), join(home, "class/linker/commands.sh"));

  const locked = ["--locked", "solved/workbook.lock.json"];
  const { out } = await runWithProcesses(home, [
    "grade",
    "class",
    "--class",
    ...locked,
    "--threads=1",
    "--reporter=csv",
  ]);
  for (const row of parse<Record<string, string>>(out, { columns: true })) rows.set(row["learner"]!, row);
});

test("the gradebook has a row for every learner, and a name stays text", () => {
  expect([...rows.keys()].toSorted()).toEqual(["'=1+1", "absent", "ada", "exhausting", "forger", "linker"]);
  expect(rows.get("ada")).toMatchObject({ points: "5", "max points": "5", notes: "" });
  expect(rows.get("absent")).toMatchObject({ points: "0", "max points": "5", notes: `missing: ${LAB}` });
});

test("an answer that exhausts memory costs only its own row, which names the file", () => {
  const notes = `stopped: ${LAB} (the limit of 200 MiB of memory) in class/exhausting/commands.sh`;
  expect(rows.get("exhausting")).toMatchObject({ points: "0", notes });
});

test("neither a forged report nor a link to another learner's answer earns the points", () => {
  expect(Number(rows.get("forger")!["points"])).toBeLessThan(5);
  expect(rows.get("linker")).toMatchObject({ points: "0", notes: expect.stringContaining("commands.sh: is a link") });
});
