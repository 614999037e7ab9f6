import { createHash } from "node:crypto";
import { sortedDeeply, withFormerManifests } from "@workbook/engine";
import { directoryAppliedBy, type Lab } from "@workbook/labs";
import { withoutCommentLines } from "../../assignment/untouched.ts";

/** 64 bits: enough to notice a change, short enough to read. */
const HASH_LENGTH = 16;

/**
 * A fingerprint of the data that a lab is graded with, and of its `version`. A check is a closure and cannot be hashed,
 * so the version represents the rules: `npm run verdicts` refuses to record a changed verdict under a released version.
 */
export function labHash(lab: Lab): string {
  const { id, version, graded, seed, setUp, takesCommands, play } = lab;
  // kubeadm's probes come from the engine, not from the lab's author, so they are hashed in the form that was first pinned.
  const cluster = withFormerManifests(lab.cluster);
  const predictions = lab.predictions.map(({ aliases: _aliases, ...question }) => question);
  // A stage names a directory. The command that applies it is generated, and may be improved.
  const handIn = lab.handIn.map((line) => directoryAppliedBy(lab, line) ?? line);
  const files = lab.files.map((file) => ({ ...file, text: withoutCommentLines(file.text) }));
  const checks = lab.checks.map(({ id, kind, points, isInvariant }) => ({ id, kind, points, isInvariant }));
  const stage = { cluster, graded, seed, files, setUp: setUp.map(withoutCommentLines), rules: lab.rules };
  const scope = { mayChange: lab.mayChange, mustKeep: lab.mustKeep, mustSurvive: lab.mustSurvive };
  const data = { id, version, stage, handIn, takesCommands, predictions, play, checks, ...scope };
  // The first pass through JSON drops the functions.
  const text = JSON.stringify(sortedDeeply(JSON.parse(JSON.stringify(data)) as unknown));
  return createHash("sha256").update(text).digest("hex").slice(0, HASH_LENGTH);
}
