import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { beforeEach, expect, test } from "vitest";
import { hasGit } from "./repository.ts";
import { openMemory } from "./memory.ts";
import type { Unit } from "./tiers.ts";

const units: Unit[] = [
  { id: "fast", kind: "module", file: "test/fast.test.ts", tier: "main" },
  { id: "slow", kind: "module", file: "test/slow.test.ts", tier: "exhaustive" },
  { id: "browser", kind: "browser", file: "test/e2e/a.e2e.ts", tier: "ci" },
  { id: "lab", kind: "answers", file: "labs/chapters/a/b/verdicts.txt", tier: "exhaustive" },
];
const passes = units.map((unit) => ({ unit, seconds: 1 }));
const ALL = "fast slow browser lab";
let root: string;

function write(file: string, text: string) {
  mkdirSync(dirname(join(root, file)), { recursive: true });
  writeFileSync(join(root, file), text);
}

function outstanding(environment = "linux") {
  const memory = openMemory(root, environment);
  return units.flatMap((unit) => (memory.recall(unit) === undefined ? [unit.id] : [])).join(" ");
}

beforeEach(({ skip }) => {
  skip(!hasGit(), "needs Git");
  root = mkdtempSync(join(tmpdir(), "workbook-memory-"));
  execFileSync("git", ["init", "--quiet", root]);
  for (const file of [...units.map(({ file }) => file), "engine/a.ts", "src/page.tsx", "src/deep.ts"])
    write(file, "old");
  write(".gitignore", ".cache\nbuild\n");
  write("test/labs/test-lab.ts", 'await import("../../src/replay.ts");');
  write("src/replay.ts", 'import "./deep.ts";');
  return () => rmSync(root, { recursive: true });
});

test("an interrupted run continues with the units that have not passed", () => {
  openMemory(root, "linux").remember(passes.slice(0, 2));
  expect(outstanding()).toBe("browser lab");
  expect(outstanding("linux with helm")).toBe(ALL);
});

test.each([
  ["engine/a.ts", ALL],
  ["test/data/added.yaml", ALL],
  ["package-lock.json", ALL],
  ["src/deep.ts", ALL],
  ["src/page.tsx", "fast slow browser"],
  ["test/slow.test.ts", "fast slow"],
  ["test/e2e/a.e2e.ts", "fast browser"],
  ["build/index.html", ""],
])("a change to %s repeats: %s", (file, expected) => {
  openMemory(root, "linux").remember(passes);
  write(file, "new");
  expect(outstanding()).toBe(expected);
});

test("a deleted file counts, and its passes return with its content", () => {
  openMemory(root, "linux").remember(passes);
  rmSync(join(root, "engine/a.ts"));
  expect(outstanding()).toBe(ALL);
  write("engine/a.ts", "old");
  expect(outstanding()).toBe("");
});

test("a pass is dropped if its dependency was edited during the run, even if the edit was undone", () => {
  const memory = openMemory(root, "linux");
  utimesSync(join(root, "src/page.tsx"), 1, 1);
  memory.remember(passes);
  expect(outstanding()).toBe("fast slow browser");
});

test("a unit that runs again loses its earlier pass", () => {
  const memory = openMemory(root, "linux");
  memory.remember(passes);
  memory.forget(units[1]!);
  expect(outstanding()).toBe("slow");
});
