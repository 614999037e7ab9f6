// The two built sites that a benchmark of the levels compares.
import { execFileSync } from "node:child_process";
import { existsSync, globSync, mkdirSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { type BenchCard, isAidedLevel } from "../../src/runtime/protocol/card.ts";
import { top } from "../structure/tree.ts";

/** The baseline's directory, and build/. The baseline is the directory of a built site, or a commit, which is built once in .cache. */
export function listBuilds(baseline = "0da00265"): readonly [string, string] {
  return [existsSync(baseline) ? resolve(baseline) : buildCommit(baseline), join(top, "build")];
}

/** Each language has a card. */
export function readLevels(directory: string): readonly BenchCard[] {
  const cards = globSync("assets/data/bench-*.json", { cwd: directory })
    .map((file) => JSON.parse(readFileSync(join(directory, file), "utf8")) as BenchCard)
    .filter((card) => isAidedLevel(card) && card.level!.levels.some(({ id }) => id === card.id));
  const levels = [...new Map(cards.map((card) => [card.id, card])).values()];
  return levels.toSorted((one, other) => one.level!.number - other.level!.number);
}

function buildCommit(commit: string): string {
  const directory = join(top, ".cache/baselines", commit);
  if (!existsSync(join(directory, "build/.stamp"))) {
    mkdirSync(directory, { recursive: true });
    execFileSync("git", ["archive", "--output", join(directory, "source.tar"), commit], { cwd: top });
    execFileSync("tar", ["-xf", "source.tar"], { cwd: directory });
    const env = { ...process.env, SITE_LANGUAGES: "en" };
    execFileSync("npm", ["run", "build"], { cwd: directory, env, stdio: "inherit" });
  }
  return join(directory, "build");
}
