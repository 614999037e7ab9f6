import { readFileSync } from "node:fs";
import { join } from "node:path";
import { isRetired, quizzes } from "@workbook/labs";
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { chooseUnits } from "./choose.ts";
import { estimateSeconds, readDurations } from "./durations.ts";
import { findFiles, listVitestUnits } from "./inventory.ts";
import { parseOptions } from "./options.ts";
import { isCheckout, listFiles, ROOT } from "./repository.ts";
import { BUDGET, selectForCi } from "./selection.ts";
import { IN_MAIN, NEED_UNIX_SHELL, NOT_IN_MAIN, type Unit } from "./tiers.ts";

// Browser tests can be listed only after a build, so test/e2e/tiers.e2e.ts has their part.
const durations = readDurations();
const units = listVitestUnits(durations);
const ids = (list: readonly Unit[]) => list.map(({ id }) => id).toSorted();
const choose = (line: string) => chooseUnits(units, parseOptions(line.split(" ").filter(Boolean), {}), durations);
const seconds = (list: readonly Unit[]) => list.reduce((sum, unit) => sum + estimateSeconds(unit, durations), 0);
const isOfRetiredLab = (file: string) => isRetired(file.split("/").slice(2, 4).join("/"));
const testInCheckout = test.skipIf(!isCheckout(ROOT));

testInCheckout("every test file, lab, chapter and quiz in the repository belongs to a tier", () => {
  const expected = listFiles(ROOT).flatMap((file) => {
    if (/^labs\/(?:chapters|retired)\/.*\/lab\.yaml$/.test(file))
      return ["basics", "answers"].map((half) => file.replace("lab.yaml", `verdicts.txt › ${half}`));
    if (/^docs\/book\/.*\.mdx?$/.test(file)) return [`${file} › basics`];
    return /\.(?:test|spec)\.[cm]?[jt]sx?$/.test(file) ? [file] : [];
  });
  const answers = quizzes.map(({ chapter }) => `docs/book/${chapter}.mdx › answers`);
  expect(ids(choose("--all").units)).toEqual([...expected, ...answers].toSorted());
  expect(ids([...choose("").units, ...choose("--rest").units])).toEqual(ids(units));
});

test("a retired lab is tested only in the exhaustive tier", () => {
  const tiers = units.filter(({ file }) => isOfRetiredLab(file)).map(({ tier }) => tier);
  expect([...new Set(tiers)]).toEqual(["exhaustive"]);
});

test("the lists name no file that is gone", () => {
  const named = [...IN_MAIN, ...NOT_IN_MAIN, ...NEED_UNIX_SHELL, ...Object.keys(durations)];
  expect(named.filter((glob) => findFiles([glob]).length === 0)).toEqual([]);
});

test("the workflow's shards together are the whole, and about equally long", () => {
  const { strategy, steps } = parse(readFileSync(join(ROOT, ".github/workflows/test.yml"), "utf8")).jobs.test;
  const line = steps.find(({ run }) => run?.startsWith(".ci/run")).run.replace(".ci/run", "");
  const shards = strategy.matrix.shard.map((shard) => choose(line.replace("${{ matrix.shard }}", shard)).units);
  expect(ids(shards.flat())).toEqual(ids(units));
  expect(Math.max(...shards.map(seconds)) / Math.min(...shards.map(seconds))).toBeLessThan(1.1);
});

testInCheckout(
  "CI has the main tier, the basics of offered labs and the released files, and names everything else or runs it",
  () => {
    const { units: chosen, details } = choose("--ci");
    const required = units.filter(
      ({ tier, kind, file }) =>
        tier === "main" || (kind === "basics" && !isOfRetiredLab(file)) || file.startsWith("test/compatibility/"),
    );
    expect(ids(required.filter((unit) => !chosen.includes(unit)))).toEqual([]);
    expect([...ids(chosen), ...details.map((line) => line.replace("Left out: ", ""))].toSorted()).toEqual(ids(units));
  },
);

testInCheckout("the command that CI prints repeats its selection", () => {
  const first = choose("--ci --commit HEAD");
  expect(choose(first.summary.at(-1)!.split("npm test -- ")[1]!)).toEqual(first);
});

describe("what CI adds", () => {
  const candidates = units.filter(({ kind }) => kind === "answers");
  const select = (seed: string, changes: string[][] = [], from = candidates, times = {}) =>
    selectForCi(from, { commit: "", seed, changes }, times);

  test("a changed lab comes before a changed chapter, and a newer change before an older one", () => {
    const changes = [
      ["labs/chapters/probes/worst-case.ts", "labs/chapters/first-steps/run-a-pod/lab.yaml"],
      ["labs/retired/ip-classes/cidr-plan/lab.yaml"],
    ];
    expect(
      select("a", changes)
        .closest.slice(0, 3)
        .map(({ file }) => file.split("/")[2]),
    ).toEqual(["first-steps", "ip-classes", "probes"]);
  });

  test("a change to everything stays within the budget", () => {
    const { closest, share } = select("a", [candidates.map(({ file }) => file)]);
    const each = estimateSeconds(candidates[0]!, {});
    expect([closest.length * each, share.length * each]).toEqual([BUDGET.closest, BUDGET.share]);
  });

  test("the shares of many commits reach every unit, even one that exceeds the budget", () => {
    const few = candidates.slice(0, 50);
    const shares = Array.from(
      { length: 100 },
      (_, seed) => select(String(seed), [], few, { [few[0]!.file]: 999 }).share,
    );
    expect(ids([...new Set(shares.flat())])).toEqual(ids(few));
  });
});

test.each([
  ["--all", {}, true],
  ["--all", { CI: "true" }, false],
  ["--all --fresh", {}, false],
  ["--ci", {}, false],
])("%s with %j trusts earlier passes: %s", (line, env, expected) => {
  expect(parseOptions(line.split(" "), env).trustsMemory).toBe(expected);
});

test.each([
  ["--all --shard 0/2", 'found "0/2"'],
  ["--all --shard 3/2", 'found "3/2"'],
  ["--all --shard 2", "such as 2/6"],
  ["--all --ci", "Choose one"],
  ["--all --commit HEAD", "needs --ci"],
  ["--ci --walk", "needs --all"],
  ["--all engine", "engine"],
])("%s is refused", (line, message) => {
  expect(() => choose(line)).toThrow(message);
});
