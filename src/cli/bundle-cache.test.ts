import { mkdtempSync, readdirSync, rmSync, symlinkSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { removeOld } from "./bundle.mjs";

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
