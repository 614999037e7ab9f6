// `npm start` installs only some packages. CI installs all, so its build would not notice that one of those is missing.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { importsOf, isCode, isTest, readTree, type SourceFile, top } from "./tree.ts";

const LIST = "src/tools/install/reader/package.json";
const FOR_CONTRIBUTORS = /^src\/tools\/(?:generators|package|testing|translate)\/|\.d\.m?ts$/;

const read = (path: string): string => readFileSync(join(top, path), "utf8");
const pinned = Object.keys(JSON.parse(read("package.json")).devDependencies);
const listed = Object.keys(JSON.parse(read(LIST)).dependencies);

/** The packages that the site's build and the command load, with the files that import them. */
function findImportedPackages(): readonly { readonly name: string; readonly from: string }[] {
  const settings = ["docusaurus.config.ts", "sidebars.ts"].map((path): SourceFile => ({ path, text: read(path) }));
  const code = [...settings, ...readTree("src")].filter((file) => isCode(file) && !isTest(file));
  const files = new Map(code.map(({ path, text }) => [path, text.replace(/^import type [^;]*;/gm, "")]));
  const reached = new Set([...files.keys()].filter((path) => !FOR_CONTRIBUTORS.test(path)));
  const packages = [];
  // The loop also visits the files that it adds.
  for (const path of reached)
    for (const { from, to, isRelative } of importsOf({ path, text: files.get(path) ?? "" }))
      if (isRelative) reached.add(to);
      else packages.push({ name: /^(?:@[^/]+\/)?[^/]+/.exec(to)![0], from });
  return packages;
}

test(`${LIST} has every package that the site or the command imports`, () => {
  const imported = findImportedPackages().filter(({ name }) => pinned.includes(name) && !name.startsWith("@workbook/"));
  expect(imported.map(({ name }) => name)).toContain("react");
  expect(imported.filter(({ name }) => !listed.includes(name))).toEqual([]);
});

test(`package.json pins every package of ${LIST}`, () => {
  expect(listed.filter((name) => !pinned.includes(name))).toEqual([]);
});
