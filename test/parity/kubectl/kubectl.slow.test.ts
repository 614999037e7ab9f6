import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { firstWorld, play, type KubectlStep } from "./kubectl.ts";

function readJson(path: string): unknown {
  return JSON.parse(readFileSync(join(import.meta.dirname, "..", path), "utf8"));
}

/**
 * For each transcript, the commands that do not print what was recorded. Remove a command once it does.
 *
 * Most differ in what belongs to the recording's cluster, or in help pages, which are our own words. Those in `server-1.34.3`
 * were recorded against an older server, and those in `served` against our own, so that only kubectl is judged.
 */
const KNOWN = readJson("transcript/known-differences.json") as Readonly<Record<string, readonly string[]>>;

const base = firstWorld();

test.each(Object.entries(KNOWN))("transcript %s: only the known commands differ from kubectl 1.36", (id, known) => {
  const { steps } = readJson(`data/kubectl/${id}.json`) as { readonly steps: readonly KubectlStep[] };
  const { different } = play(base, id, steps);
  const unexpected = different.filter(({ cmd }) => !known.includes(cmd));
  expect(
    different.map(({ cmd }) => cmd),
    JSON.stringify(unexpected, null, 1),
  ).toEqual(known);
});
