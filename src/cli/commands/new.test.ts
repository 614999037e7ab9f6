import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describeFailure, grade, starterOf } from "@workbook/labs";
import { afterAll, expect, test } from "vitest";
import { runWorkbook } from "../../../test/cli/run-workbook.ts";
import { readLabs } from "../custom-labs/lab-directory.ts";
import { allWords, loadCustomLabs } from "../custom-labs/loaded-labs.ts";
import type { Terminal } from "../terminal.ts";

const home = mkdtempSync(join(tmpdir(), "workbook-new-"));
const copy = (directory: string, example: string) => runWorkbook(home, ["new", directory, "--example", example]);
afterAll(() => rmSync(home, { recursive: true }));

test.each([
  [
    "small-series",
    "goodbye hello",
    "goodbye/drag-the-pause goodbye/write-the-hook hello/hello-drag-the-pause hello/hello-write-the-hook",
  ],
  [
    "small-series",
    "a goodbye",
    "goodbye/drag-the-pause goodbye/write-the-hook goodbye-2/goodbye-2-drag-the-pause goodbye-2/goodbye-2-write-the-hook",
  ],
  [
    "small-project",
    "cafe shop",
    "cafe/cafe-open cafe/cafe-hang cafe/cafe-release shop/shop-open shop/shop-hang shop/shop-release",
  ],
  ["four-at-once", "a 2027", "2027/2027 cni/a"],
  ["four-at-once", "one two", "cni/one two/two"],
])("a second copy of %s in %s gets names of its own", async (example, directories, expected) => {
  const parent = directories.replace(" ", "-");
  for (const name of directories.split(" "))
    expect(await copy(`${parent}/${name}`, example)).toMatchObject({ code: 0 });
  const names = readLabs(join(home, parent)).map(({ lab }) => `${lab.level?.series ?? lab.stage?.project}/${lab.id}`);
  expect(names.join(" ").replaceAll("custom/", "")).toBe(expected);
});

test("copies of two levels of one series stay in it", async () => {
  await copy("row/a", "four-at-once");
  await copy("row/b", "plug-it-in");
  expect(readLabs(join(home, "row")).map(({ lab }) => lab.level?.series)).toEqual(["custom/cni", "custom/cni"]);
});

test.each(["cafe", "cafe-open"])("a lab is not written under the name %s, which a project has", async (name) => {
  await copy(`${name}-taken/first`, "small-project");
  const refusal = await copy(`${name}-taken/${name}`, "run-a-pod");
  expect(refusal).toMatchObject({ code: 2, error: expect.stringContaining("has the same name as") });
  expect(existsSync(join(home, `${name}-taken`, name))).toBe(false);
});

test("the example series counts the lost requests in a whole sentence", async () => {
  await copy("reply", "small-series");
  loadCustomLabs("reply", { workingDirectory: home } as Terminal);
  for (const { lab } of readLabs(join(home, "reply"))) {
    const lost = grade(lab, starterOf(lab)).findings.find(({ id }) => id === "no-lost")!;
    const { labs, phrases } = allWords(lab.id);
    expect(describeFailure(labs[lab.id]!, lost, phrases)).toMatch(/exited: \d+ lost\.$/);
  }
});
