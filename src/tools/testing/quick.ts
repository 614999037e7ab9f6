// `npm run quick [-- COMMIT]`: runs the tests that are closest to what has changed since COMMIT, or else since the upstream branch or the last commit.
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "../../cli/root.ts";
import { findSources } from "../../translations/sources.ts";
import { affectedGroups, affectedTests } from "./affected-tests.ts";
import { runTranslate } from "../translate/commands.ts";

/** The lines that Git prints, or undefined if it fails. */
function git(...args: readonly string[]): readonly string[] | undefined {
  const { status, stdout } = spawnSync("git", ["-c", "core.quotePath=off", ...args], { cwd: ROOT, encoding: "utf8" });
  return status === 0 ? stdout.split("\n").filter((line) => line !== "") : undefined;
}

const base = process.argv[2] ?? git("merge-base", "HEAD", "@{upstream}")?.[0] ?? "HEAD";
const modified = git("diff", "--name-only", "--no-renames", "--end-of-options", base, "--");
if (modified === undefined) {
  console.error(`Git cannot compare this directory with "${base}". Usage: npm run quick [-- COMMIT]`);
  process.exit(2);
}

const added = git("ls-files", "--others", "--exclude-standard") ?? [];
const tests = [...(git("ls-files") ?? []), ...added].filter(
  (path) => /\.test\.tsx?$|\/verdicts\.txt$|^docs\/book\/.+\.mdx$/.test(path) && existsSync(join(ROOT, path)),
);
const changed = [...modified, ...added];
const selected = affectedTests(changed, tests);
console.log(`Files changed since ${base}: ${changed.length}. Test files selected: ${selected.length}.`);
if (selected.length > 0) {
  const args = [join(ROOT, "src/tools/testing/run-tests.ts"), ...selected];
  process.exitCode = spawnSync(process.execPath, args, { cwd: ROOT, stdio: "inherit" }).status ?? 1;
}

const allGroups = findSources(ROOT).map(({ group }) => group);
const groups = affectedGroups(changed, allGroups);
if (groups.length > 0) {
  const { output, exitCode } = runTranslate(ROOT, ["check", ...groups]);
  console.log(output);
  process.exitCode ||= exitCode;
}
