// What the tiers need to know from Git.
import { execFileSync, spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";

export const ROOT: string = join(import.meta.dirname, "../../../..");

const RECENT_COMMITS = 50;

export function hasGit(): boolean {
  return spawnSync("git", ["--version"]).status === 0;
}

/** False in an unpacked archive, without Git, and in a clone that Git distrusts because another user owns it. */
export function isCheckout(root: string): boolean {
  return existsSync(join(root, ".git")) && spawnSync("git", ["rev-parse", "HEAD"], { cwd: root }).status === 0;
}

/** The files that Git tracks or would track. */
export function listFiles(root: string): readonly string[] {
  const listed = lines(git(root, "ls-files", "--cached", "--others", "--exclude-standard"));
  return listed.filter((file) => existsSync(join(root, file))).toSorted();
}

export interface History {
  readonly commit: string;
  /** Identifies the commit's code, so that rewording or rebasing it selects the same share. */
  readonly seed: string;
  /** The files of each change, newest first. Changes that are not committed count as the newest. */
  readonly changes: readonly (readonly string[])[];
}

/** Without `revision`, the history of the working directory. */
export function readHistory(root: string, revision?: string): History {
  const commit = git(root, "rev-parse", "--verify", "--end-of-options", `${revision ?? "HEAD"}^{commit}`).trim();
  // The oldest commit of a shallow clone has no parent, and would seem to add every file.
  const options = [`-${RECENT_COMMITS}`, "--min-parents=1", "--no-renames", "--name-only", "--format=%x00"];
  const committed = git(root, "log", ...options, commit)
    .split("\0")
    .map(lines);
  const changes = revision === undefined ? [listUncommitted(root), ...committed] : committed;
  return {
    commit,
    seed: git(root, "ls-tree", commit, "engine", "labs", "src", "test"),
    changes: changes.filter((files) => files.length > 0),
  };
}

export function listUncommitted(root: string): readonly string[] {
  const modified = git(root, "diff", "--name-only", "--no-renames", "HEAD");
  return lines(modified + git(root, "ls-files", "--others", "--exclude-standard"));
}

function git(cwd: string, ...args: readonly string[]): string {
  return execFileSync("git", ["-c", "core.quotePath=off", ...args], {
    cwd,
    encoding: "utf8",
    maxBuffer: Infinity,
    stdio: "pipe",
  });
}

function lines(text: string): readonly string[] {
  return text.split("\n").filter((line) => line !== "");
}
