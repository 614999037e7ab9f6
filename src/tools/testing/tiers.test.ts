import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { parseOptions } from "./options.ts";
import { findFiles, isCheckout, listFiles, ROOT } from "./repository.ts";
import { listTestFiles, NEED_UNIX_SHELL, PATHS, PLAYED_LABS, tierOf } from "./tiers.ts";

function filesOf(line: string): readonly string[] {
  const { tier, shard } = parseOptions(line.split(" ").filter(Boolean));
  return Object.values(listTestFiles(tier, shard)).flat().map(String).toSorted();
}

test.each([
  ["engine/api/new.test.ts", "main"],
  ["test/sessions/new.test.tsx", "ci"],
  ["labs/chapters/probes/new/verdicts.txt", "main"],
  ["labs/chapters/packet/new/verdicts.txt", "main"],
  ["labs/chapters/audit/new/verdicts.txt", "ci"],
  ["docs/book/audit.mdx", "ci"],
  ["test/compatibility/new.test.ts", "ci"],
  ["test/new/new.test.ts", "ci"],
  ["engine/api/new.slow.test.ts", "all"],
  ["test/sessions/new.slow.test.tsx", "all"],
])("%s is in the tier %s", (file, tier) => {
  expect(tierOf(file)).toBe(tier);
});

test.skipIf(!isCheckout(ROOT))("the last tier has every test file, lab and chapter of the repository", () => {
  const isTested = /\.(?:test|spec|e2e)\.[cm]?[jt]sx?$|^labs\/chapters\/.*\/lab\.yaml$|^docs\/book\/.*\.mdx?$/;
  const tested = listFiles(ROOT).filter((file) => isTested.test(file));
  expect(filesOf("--all")).toEqual(tested.map((file) => file.replace(/lab\.yaml$/, "verdicts.txt")).toSorted());
});

test("the workflow's shards together have each file once", () => {
  const { strategy, steps } = parse(readFileSync(join(ROOT, ".github/workflows/test.yml"), "utf8")).jobs.test;
  const line = steps.find(({ run }) => run?.startsWith(".ci/run")).run.replace(".ci/run", "");
  const shards = strategy.matrix.shard.flatMap((shard) => filesOf(line.replace("${{ matrix.shard }}", shard)));
  expect(shards.toSorted()).toEqual(filesOf("--all"));
});

test("CI opens the stored data of every release in a browser", () => {
  const released = findFiles(["test/e2e/released*.e2e.ts"]);
  expect(filesOf("--ci"), 'Give one test of each file the tag "@ci".').toEqual(expect.arrayContaining([...released]));
});

test("the lists name no path that is gone", () => {
  const named = [
    ...PATHS.map(([glob]) => glob),
    ...NEED_UNIX_SHELL,
    ...PLAYED_LABS.map((id) => `labs/chapters/${id}/lab.yaml`),
  ];
  expect(named.filter((glob) => findFiles([glob]).length === 0)).toEqual([]);
});

test.each([
  ["--all --shard 0/2", 'found "0/2"'],
  ["--all --shard 3/2", 'found "3/2"'],
  ["--all --shard 2", "such as 2/6"],
  ["--all --ci", "Choose one"],
  ["--all engine", "engine"],
])("%s is refused", (line, message) => {
  expect(() => filesOf(line)).toThrow(message);
});
