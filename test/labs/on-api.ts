// Tests the `onApi` rules, which grade a lab on a real cluster. They must accept every right answer and reject the
// starter files.
import { expect } from "vitest";
import { readerOf } from "../../labs/checks/objects.ts";
import { starterOf } from "../../labs/grading/stage.ts";
import type { Failure, Lab, Submission } from "../../labs/model/lab.ts";
import type { Cases, Variant } from "../../labs/format/mistake.ts";
import type { TrialGrader } from "../../labs/verify/trial-grader.ts";
import { sentenceOf } from "../../labs/text/lookup.ts";
import { combinedHarmless } from "./harmless.ts";

export function expectRulesOnApi(grader: TrialGrader, { alternatives, harmless, mistakes }: Cases) {
  const { lab } = grader;
  const advice = "This lab has no condition on an object's field. Set simulatedOnly in its lab.yaml.";
  expect(
    lab.checks.some(({ onApi }) => onApi !== undefined),
    advice,
  ).toBe(true);

  const changes = combinedHarmless(
    lab,
    harmless.filter(isManifest),
    (candidate) => refusalsOf(grader, candidate).length === 0,
  );
  const right = [{ id: "reference", submission: lab.solution }, ...alternatives, ...changes].filter(isManifest);
  for (const { id, submission } of right) expect.soft(refusalsOf(grader, submission), id).toEqual([]);

  const refusals = refusalsOf(grader, starterOf(lab));
  expect(refusals.length, "refuses the untouched files").toBeGreaterThan(0);
  for (const [check, failure] of refusals) expect(formatFailure(lab, check, failure)).toMatch(/^[^{}]{20,}$/);

  const inFiles = mistakes.filter(isManifest).filter(({ submission }) => hasOwnFiles(lab, submission));
  const accepted = inFiles.filter(({ submission }) => refusalsOf(grader, submission).length === 0).map(({ id }) => id);
  const unseen = mistakes.filter(({ needsRun }) => needsRun).map(({ id }) => id);
  expect(accepted, "These wrong answers need `needsRun: true` in cases.yaml.").toEqual(unseen);
}

function isManifest({ submission }: Pick<Variant, "submission">): boolean {
  return submission.commands.length === 0;
}

/** Returns the failed rules by check ID, or the API server's error if it rejects the submission. */
function refusalsOf({ lab, begin }: TrialGrader, submission: Submission): readonly (readonly [string, Failure])[] {
  const { world, refusal } = begin(submission).staged;
  if (refusal !== undefined) {
    const { line, stderr: words, exitCode } = refusal;
    return [["", { kind: "failed", reason: "hand-in-failed", facts: { line, words, exitCode } }]];
  }
  return lab.checks.flatMap((check) => {
    const failure = check.onApi?.judge(readerOf(world));
    return failure === undefined ? [] : [[check.id, failure] as const];
  });
}

function hasOwnFiles(lab: Lab, { files }: Submission): boolean {
  return Object.entries(files).some(([path, text]) => lab.solution.files[path] !== text);
}

function formatFailure(lab: Lab, check: string, { reason, facts }: Failure): string {
  const finding = { id: check, passed: false, points: 0, maxPoints: 1, reason, facts };
  const { expected, observed, message } = sentenceOf(lab.id, finding);
  return `${expected} ${observed} ${message}`;
}
