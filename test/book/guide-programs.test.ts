// What a program that follows the manual relies on: the package's exports, and the commands with their flags.
// test/e2e/package.e2e.ts runs the manual's script.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import * as engine from "../../engine/public.ts";
import * as labs from "../../labs/public.ts";
import { usages } from "../../src/cli/help.ts";
import { readManual } from "./manual.ts";
import { top } from "../structure/tree.ts";

test.each(Object.entries({ engine, labs }))("the manual lists the values that %s publishes", (module, published) => {
  const page = readFileSync(join(top, "docs/guide/install.md"), "utf8");
  const cells = page.match(new RegExp(`(?<=\\| \`${module}\` +\\|).*`, "g")) ?? [];
  expect(cells.join().match(/\w+/g)?.toSorted()).toEqual(Object.keys(published).toSorted());
});

/** The words after `workbook` in a page's code, up to the end of each command. */
function commandsIn(page: string): readonly (readonly string[])[] {
  const lines = page.replaceAll("\\\n", " ").match(/(?<=(?:^ *|`|run: |\$ )workbook )[a-z][^`|;&#\n]*/gm) ?? [];
  return lines.map((line) => line.replaceAll(/"[^"]*"|'[^']*'/g, "").split(/[ =]+/));
}

test("each command in the manual exists, and has the flags that it is given there", () => {
  const pages = [...readManual(top), { id: "README", text: readFileSync(join(top, "README.md"), "utf8") }];
  const commands = pages.flatMap(({ id, text }) => commandsIn(text).map((words) => ({ id, words })));
  expect(commands.length).toBeGreaterThan(80);
  const unknown = commands.flatMap(({ id, words: [name = "", ...rest] }) => {
    const usage = usages()[name];
    if (usage === undefined) return [`${id}: ${name}`];
    // `workbook kubectl` passes its other flags on.
    const given = name === "kubectl" ? [] : rest.filter((word) => word.startsWith("--"));
    const known = ["--help", "--lang", ...Object.keys(usage.options ?? {}).flatMap((option) => option.split(/,? /))];
    return given.filter((flag) => !known.includes(flag)).map((flag) => `${id}: ${name} ${flag}`);
  });
  expect(unknown).toEqual([]);
});
