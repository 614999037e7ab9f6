import { mkdtempSync, readdirSync, rmSync, statSync, symlinkSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { isCurrent, removeOld } from "./bundle.ts";

test("old files are removed, even if a listed file has gone in the meantime", () => {
  const directory = mkdtempSync(join(tmpdir(), "workbook-bundle-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  // A dangling link is listed but cannot be examined, like a draft that another command has just renamed.
  symlinkSync("gone", join(directory, "draft"), "junction");
  for (const name of ["new", "old"]) writeFileSync(join(directory, name), "");
  utimesSync(join(directory, "old"), 0, 0);
  removeOld(directory);
  expect(readdirSync(directory).toSorted()).toEqual(["draft", "new"]);
});

test("a bundle that was copied with its clone is out of date", () => {
  const directory = mkdtempSync(join(tmpdir(), "workbook-bundle-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  writeFileSync(join(directory, "package-lock.json"), "");
  const isCurrentIfMadeIn = (clone: string) => {
    const file = join(clone, "package-lock.json");
    writeFileSync(join(directory, "sources.json"), JSON.stringify({ [file]: statSync(file).mtimeMs }));
    return isCurrent(directory);
  };
  expect(isCurrentIfMadeIn(join(import.meta.dirname, "../.."))).toBe(true);
  expect(isCurrentIfMadeIn(directory)).toBe(false);
});
