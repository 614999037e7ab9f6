import { execFile, execFileSync } from "node:child_process";
import { chmodSync, lstatSync, readFileSync, statSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { directoryWith } from "../../test/drill/directory.ts";
import { writeAtomically } from "./files.ts";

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
