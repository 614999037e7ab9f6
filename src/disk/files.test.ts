import { existsSync, readdirSync, readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { directoryWith } from "../../test/drill/directory.ts";
import { copyPath, removeFile, removePath } from "./files.mjs";

test.each([
  ["replace", "new"],
  ["keep", "old"],
] as const)("a copy merges directories, and can %s an existing file", (existing, expected) => {
  const home = directoryWith({ "陈伟/a": "new", "陈伟/b/c": "deep", "José/a": "old", "José/own": "own" });
  copyPath(join(home, "陈伟"), join(home, "José"), { existing });
  const texts = ["a", "b/c", "own"].map((name) => readFileSync(join(home, "José", name), "utf8"));
  expect(texts).toEqual([expected, "deep", "own"]);
});

test("a removal follows no link, and accepts a missing path", () => {
  const home = directoryWith({ "陈伟/a/b": "", "outside/kept": "" });
  symlinkSync(join(home, "outside"), join(home, "陈伟/link"), "junction");
  expect(() => removeFile(join(home, "陈伟"))).toThrow("unlink");
  for (const remove of [removePath, removePath, removeFile]) remove(join(home, "陈伟"));
  expect([readdirSync(home), existsSync(join(home, "outside/kept"))]).toEqual([["outside"], true]);
});
