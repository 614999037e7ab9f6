import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parse } from "csv-parse/sync";
import { afterAll, expect, test, vi } from "vitest";
import { runWithProcesses } from "../../../test/cli/run-workbook.ts";
import { loadThreadFaults } from "../../../test/cli/thread-faults.ts";

vi.mock(import("../limits.ts"), async (original) => ({ ...(await original()), MEMORY_BYTES_MAX: 200 * 1024 * 1024 }));

const LAB = "termination/save-the-requests";
const home = mkdtempSync(join(tmpdir(), "workbook-exhaustion-"));

loadThreadFaults();
afterAll(() => rmSync(home, { recursive: true }));

test("a class of 30 in which one answer aborts V8 gets a whole gradebook, which names the learner and the file", async () => {
  await runWithProcesses(home, ["start", LAB, "answer", "--solution"]);
  await runWithProcesses(home, ["start", LAB, "--assignment", "week"]);
  const solution = readFileSync(join(home, "answer/web.yaml"), "utf8");
  const names = Array.from({ length: 30 }, (_, index) => `learner-${index + 10}`);
  for (const [index, name] of names.entries()) {
    cpSync(join(home, "answer"), join(home, "class", name), { recursive: true });
    const text = index === 0 ? `${solution}# aborts-v8\n` : solution + "\n".repeat(index % 3);
    writeFileSync(join(home, "class", name, "web.yaml"), text);
  }
  const { code, out } = await runWithProcesses(home, [
    "grade",
    "class",
    "--class",
    "--locked=week",
    "--threads=1",
    "--reporter=csv",
  ]);
  const note = `stopped: ${LAB} (the limit of 200 MiB of memory) in class/learner-10/web.yaml`;
  const rows = parse<Record<string, string>>(out, { columns: true });
  expect(rows.map(({ learner, points, notes }) => [learner, points, notes])).toEqual(
    names.map((name, index) => (index === 0 ? [name, "0", note] : [name, "2", ""])),
  );
  expect(code).toBe(3);
});
