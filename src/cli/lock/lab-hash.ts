import { createHash } from "node:crypto";
import { sortedDeeply } from "@workbook/engine";
import type { Lab } from "@workbook/labs";
import released from "./released-hashes.json" with { type: "json" };

/** 64 bits: enough to notice a change, short enough to read. */
const HASH_LENGTH = 16;

/** Release 0.1.0 hashed the text of functions, which gave each lab one hash from the bundle and another from source. */
const releasedHashes: Readonly<Record<string, { readonly version: number; readonly hashes: readonly string[] }>> =
  released;

/** Release 0.5.0 applied a stage without these tests. They are not hashed, so that its lock files stay valid. */
const OTHER_KUSTOMIZATIONS = / \|\| \[ -f \S+\/kustomization\.yml \] \|\| \[ -f \S+\/Kustomization \]/;

/**
 * A fingerprint of the data that a lab is graded with, and of its `version`. A check is a closure and cannot be hashed,
 * so the version represents the rules: `npm run verdicts` refuses to record a changed verdict under a released version.
 */
export function labHash(lab: Lab): string {
  const { id, version, cluster, graded, seed, setUp, takesCommands, predictions, play } = lab;
  const handIn = lab.handIn.map((line) => line.replace(OTHER_KUSTOMIZATIONS, ""));
  const files = lab.files.map((file) => ({ ...file, text: withoutCommentLines(file.text) }));
  const checks = lab.checks.map(({ id, kind, points, isInvariant }) => ({ id, kind, points, isInvariant }));
  const stage = { cluster, graded, seed, files, setUp: setUp.map(withoutCommentLines), rules: lab.rules };
  const scope = { mayChange: lab.mayChange, mustKeep: lab.mustKeep, mustSurvive: lab.mustSurvive };
  const data = { id, version, stage, handIn, takesCommands, predictions, play, checks, ...scope };
  // The first pass through JSON drops the functions.
  const text = JSON.stringify(sortedDeeply(JSON.parse(JSON.stringify(data)) as unknown));
  return createHash("sha256").update(text).digest("hex").slice(0, HASH_LENGTH);
}

/** Whether a hash from a lock file names this lab as it is graded today. */
export function isPinnedBy(lab: Lab, hash: unknown): boolean {
  const old = releasedHashes[lab.id];
  return hash === labHash(lab) || (old?.version === lab.version && old.hashes.some((known) => known === hash));
}

/** Comments explain the task to the learner. Rewording them does not change a grade. */
export function withoutCommentLines(text: string): string {
  return text.replace(/^[ \t]*(?:#(?!!)|\/\/).*\n?/gm, "");
}
