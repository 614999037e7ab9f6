import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { isCheckout, ROOT } from "../../src/tools/testing/repository.ts";

const read = (file: string): string => readFileSync(join(ROOT, file), "utf8");
const { scripts } = JSON.parse(read("package.json")) as { scripts: Record<string, string> };

test("each npm script starts files that exist", () => {
  const files = Object.values(scripts).flatMap((line) => line.match(/\b(?:src|test)\/\S+/g) ?? []);
  expect(files.filter((file) => !existsSync(join(ROOT, file)))).toEqual([]);
});

test.skipIf(!isCheckout(ROOT))("documents, messages and workflows name only npm scripts that exist", () => {
  // The changelog tells of former scripts.
  const args = ["grep", "-oE", "npm run (-s |--silent )?[a-z][a-z:-]*[a-z]", "--", ":!CHANGELOG.md"];
  const mentions = execFileSync("git", args, { cwd: ROOT, encoding: "utf8" }).trim().split("\n");
  expect(mentions.filter((line) => scripts[line.split(" ").at(-1)!] === undefined)).toEqual([]);
});
