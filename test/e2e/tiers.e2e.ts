// This needs no browser, but listing the browser tests needs the built site.
import { expect, test } from "@playwright/test";
import { readDurations } from "../../src/tools/testing/tiers/durations.ts";
import { FLOWS } from "../../src/tools/testing/tiers/flows.ts";
import { listBrowserUnits, MAIN_BROWSER_FILES } from "../../src/tools/testing/tiers/inventory.ts";
import { listFiles, ROOT } from "../../src/tools/testing/tiers/repository.ts";
import { takeShard } from "../../src/tools/testing/tiers/shards.ts";
import { type Unit, unitsUpTo } from "../../src/tools/testing/tiers/tiers.ts";

const files = (units: readonly Unit[]) => [...new Set(units.map(({ file }) => file))].toSorted();
const ids = (units: readonly Unit[]) => units.map(({ id }) => id).toSorted();

test("every browser test belongs to a tier and a shard, and CI runs one of each flow", () => {
  const units = listBrowserUnits([]);
  expect(files(units)).toEqual(listFiles(ROOT).filter((file) => /\.e2e\.\w+$/.test(file)));
  const shards = [1, 2, 3].flatMap((number) => takeShard(units, { number, count: 3 }, readDurations()));
  expect(ids(shards)).toEqual([...new Set(ids(units))]);
  expect(files(unitsUpTo("main", units))).toEqual(MAIN_BROWSER_FILES.map((name) => `test/e2e${name}`));

  const inCi = unitsUpTo("ci", units);
  expect(files(inCi), "Give each file a line in flows.ts").toEqual(files(unitsUpTo("exhaustive", units)));
  for (const [name, titles] of Object.entries(FLOWS))
    for (const title of titles)
      expect(ids(inCi.filter(({ file }) => file === `test/e2e/${name}.e2e.ts`)).join("\n")).toContain(title);
});
