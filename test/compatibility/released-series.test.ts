// A series may retire, add and reorder levels. That must take nothing from the classes of a release.
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { isRetired, labOf, labs, words } from "@workbook/labs";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import series080 from "../../labs/catalog/series-0.8.0.json" with { type: "json" };
import series090 from "../../labs/catalog/series-0.9.0.json" with { type: "json" };
import { levelCardOf } from "../../src/cards/level-cards.ts";
import { idsChosenBy, idsExpectedBy } from "../../src/cli/grade/chosen-labs.ts";
import { levelsNamed } from "../../src/cli/input/series-named.ts";
import type { Lock } from "../../src/cli/lock/lock-file.ts";
import { labItems } from "../../src/ui/contents/course.ts";
import { runWorkbook } from "../cli/run-workbook.ts";

vi.mock("@generated/workbook/default/book.json", async () => (await import("../site/generated-data.ts")).book);
vi.mock("@generated/workbook/default/labs.json", async () => (await import("../site/generated-data.ts")).course);

const RELEASED = Object.entries({ "0.8.0": series080, "0.9.0": series090 }).flatMap(([release, all]) =>
  Object.entries(all).map(([series, names]) => ({ release, series, names })),
);

describe.each(RELEASED)("the series $series of $release", ({ series, names }) => {
  const levels = names.split(" ").map((name) => `${series}/${name}`);
  const finale = levels.at(-1)!;
  const listed = labItems.filter(({ page }) => page === series);
  const item = listed.find(({ level }) => level?.series === series)!;
  const today = item.levels!.map(({ id }) => id);

  test("has the same levels in the index, on each level's card and on the command line, and no retired one", () => {
    expect(today.filter(isRetired)).toEqual([]);
    expect(levelsNamed(`${series}/series`).map(({ id }) => id)).toEqual(today);
    for (const id of levels)
      expect(levelCardOf(labOf(id)!, labs, words).level?.levels.map((level) => level.id)).toEqual(today);
  });

  test("names on each level's card the retired levels that a download must include", () => {
    for (const id of levels) {
      const retired = levelCardOf(labOf(id)!, labs, words).level?.retired ?? [];
      expect([...today, ...retired]).toEqual(expect.arrayContaining([...levels]));
    }
  });

  test("requires of a class without a lock file the levels that it was handed", () => {
    const name = `${series}/series`;
    expect(idsChosenBy(name, undefined)).toEqual(expect.arrayContaining([...levels, ...today]));
    for (const handed of [levels, today]) expect(idsExpectedBy(name, handed).toSorted()).toEqual(handed.toSorted());
    expect(idsChosenBy(series, undefined)).toContain(finale);
    expect(idsExpectedBy(series, [finale]).filter((id) => labOf(id)?.level)).toEqual([finale]);
  });

  test("is handed out with its retired levels as optional work", async () => {
    const home = mkdtempSync(join(tmpdir(), "workbook-series-"));
    onTestFinished(() => rmSync(home, { recursive: true }));
    await runWorkbook(home, ["start", `${series}/series`, "week"]);
    const lock = JSON.parse(readFileSync(join(home, "week/workbook.lock.json"), "utf8")) as Lock;
    const handed = Object.keys(lock.labs).filter((id) => labOf(id)?.level);
    expect(handed).toEqual(expect.arrayContaining([...levels]));
    expect(handed.filter((id) => !lock.optional?.includes(id))).toEqual(today);
  });
});
