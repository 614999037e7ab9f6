import { spawnSync, type SpawnSyncReturns } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { cliText } from "./text.ts";

const program = join(import.meta.dirname, "bin.mjs");

let home = "";
beforeAll(() => {
  home = mkdtempSync(join(tmpdir(), "workbook program "));
  // The first run may have to bundle the command, which is no part of the time that `typed` allows.
  spawnSync(process.execPath, [program, "list"]);
});
afterAll(() => rmSync(home, { recursive: true, force: true }));

/** What a person types into a shell, in a folder whose name has blanks. */
function typed(line: string): SpawnSyncReturns<string> {
  const words = `set -o pipefail; workbook() { "${process.execPath}" "${program}" "$@"; }; ${line}`;
  const env = { ...process.env, npm_lifecycle_event: "" };
  return spawnSync("bash", ["-c", words], { cwd: home, env, encoding: "utf8" });
}

/** The program itself, as a shell starts it: it must come to an end, whatever it was given. */
test.each([
  ["grade no-such-folder", 2, /^workbook: no-such-folder: cannot read the folder: no such file or directory\n$/],
  ["grade --lab no/lab .", 2, /no lab "no\/lab"; "workbook list" shows all/],
  ["grade --seeds 3 --help", 0, /^$/],
  ["grade ''", 2, cliText.emptyName()],
  ["compare no-such-folder another", 2, /usage: workbook compare/],
  ["verify no/lab", 2, /no\/lab/],
  ["replay no-such-file", 2, /no-such-file: cannot be read: no such file or directory/],
  ["start slow-starter", 2, /no lab "slow-starter"; did you mean probes\/slow-starter\?/],
  ["start probes/slow-starter ''", 2, cliText.emptyName()],
  ["why pod/none --lab no/lab", 2, /no\/lab|usage|unknown/i],
  ["nonsense", 2, /unknown command "nonsense"/],
  ["help nonsense", 2, /unknown command "nonsense"/],
  ["kubectl get nodes -o name", 0, /^$/],
  ["kubectl --lab probes/slow-starter -n default get namespace default", 0, /^$/],
  ["kubectl --seed x get nodes", 2, /--seed: expected a whole number/],
  ["garde", 2, /did you mean grade\?/],
  ["list", 0, /^$/],
])("workbook %s", (line, code, complaint) => {
  const ended = typed(`workbook ${line}`);
  expect({ signal: ended.signal, status: ended.status }).toEqual({ signal: null, status: code });
  expect(ended.stderr).toMatch(complaint);
});

test("a clone without its packages installs those of the command, and keeps npm's lines out of the output", () => {
  for (const name of [
    "src/package.json",
    "src/cli",
    "src/disk",
    "src/platform",
    "src/tools/install",
    "src/tools/run.ts",
    "package-lock.json",
  ])
    cpSync(join(import.meta.dirname, "../..", name), join(home, "clone", name), { recursive: true });
  // The installation looks for npm beside its Node.js.
  writeFileSync(join(home, "clone/npm"), '#!/bin/sh\necho "npm $*"; exit 1', { mode: 0o755 });
  const moved = `--import=data:text/javascript,process.execPath=${JSON.stringify(join(home, "clone/node"))}`;
  const ended = spawnSync(process.execPath, [moved, join(home, "clone/src/cli/bin.mjs"), "list"], { encoding: "utf8" });
  expect(ended).toMatchObject({
    status: 2,
    stdout: "",
    stderr: expect.stringMatching(/^npm ci --omit=dev --workspace=\S+command .*\nnpm ci failed with exit code 1/m),
  });
});

/** A submission in which nothing is answered. */
function unanswered(folder: string): void {
  mkdirSync(join(home, folder), { recursive: true });
  writeFileSync(join(home, folder, "workbook.yaml"), "lab: network-model/nine-proofs\n");
}

test("an answer that fails fails, whoever reads the report", () => {
  unanswered("unanswered");
  expect(typed("workbook grade unanswered | true").status).toBe(1);
  expect(typed("workbook grade unanswered 2>&1 | true").status).toBe(1);
  expect(typed("workbook grade unanswered > /dev/full")).toMatchObject({
    status: 2,
    stderr: expect.stringContaining("cannot write to standard output"),
  });
});

test("the next command is named as the program was called", () => {
  const { stdout } = typed("npm_lifecycle_event=npx workbook start probes/slow-starter 'my answer'");
  expect(stdout).toMatch(/Then: npx --no-install workbook grade 'my answer'\n$/);
  const graded = typed("npm_lifecycle_event=npx workbook grade 'my answer'").stdout;
  const again = /again: npx --no-install (workbook grade 'my answer' --lab .*)/.exec(graded)?.[1] ?? "none";
  expect(typed(again)).toMatchObject({ status: 1, stdout: expect.stringContaining("0 of 9 points · seed 242") });
});

test("a report finds its folder, or is refused before anything is graded", () => {
  unanswered("reported");
  expect(typed("workbook grade reported --output new/folder/report.txt && cat new/folder/report.txt").status).toBe(1);
  expect(readFileSync(join(home, "new/folder/report.txt"), "utf8")).toContain("0 of 11 points");
  const both = typed("workbook grade reported --reporter pretty --reporter json=report.json; cat report.json");
  expect(both.stdout).toMatch(/^○ network-model[^]*"schema": "workbook.grade\/v1"/);
  const refused = typed("workbook grade reported --output reported");
  expect(refused).toMatchObject({
    status: 2,
    stdout: "",
    stderr: expect.stringContaining("reported: cannot be written"),
  });
  expect(typed("workbook grade reported --output /dev/full")).toMatchObject({
    status: 2,
    stdout: expect.stringContaining("0 of 11 points"),
    stderr: expect.stringContaining("no space left on device"),
  });
});

test("where labs are written nobody answers them; one folder that cannot be read leaves the others", () => {
  unanswered("class/ann/first try");
  mkdirSync(join(home, "class/labs/probes/four-mechanisms"), { recursive: true });
  writeFileSync(join(home, "class/labs/probes/four-mechanisms/lab.ts"), "");
  mkdirSync(join(home, "class/bob"));
  writeFileSync(join(home, "class/bob/workbook.yaml"), "lab: none/such\n");
  const graded = typed("workbook grade class --reporter json");
  expect(graded.status).toBe(2);
  expect(JSON.parse(graded.stdout)).toMatchObject({
    labs: [{ path: "class/ann/first try" }],
    invalid: [{ path: "class/bob", file: "class/bob/workbook.yaml" }],
  });
});
