import { execFile, execFileSync } from "node:child_process";
import { chmodSync, existsSync, lstatSync, readdirSync, readFileSync, statSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { directoryWith } from "../../test/drill/directory.ts";
import { copyPath, removeFile, removePath, writeAtomically } from "./files.mjs";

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

test.skipIf(process.platform === "win32")("a write keeps a file's mode, a link to it, and a pipe", async () => {
  const home = directoryWith({ "real/secret": "old" });
  const [file, link, pipe] = [join(home, "real/secret"), join(home, "link"), join(home, "pipe")];
  chmodSync(file, 0o660);
  symlinkSync("real/secret", link);
  writeAtomically(link, "new");
  expect([readFileSync(file, "utf8"), statSync(file).mode & 0o777]).toEqual(["new", 0o660]);
  execFileSync("mkfifo", [pipe]);
  const reader = promisify(execFile)("cat", [pipe]);
  writeAtomically(pipe, "piped");
  expect([(await reader).stdout, lstatSync(pipe).isFIFO(), lstatSync(link).isSymbolicLink()]).toEqual([
    "piped",
    true,
    true,
  ]);
});
