// Searches for a patch: fixes the cause of a failing run, runs it again, and repeats that until every run passes.
import type { Grading } from "../grading/grade.ts";
import { diagnose } from "./causes.ts";
import { findSubjects } from "./find.ts";
import { fieldAt, idOf, type Manifest } from "./manifest.ts";
import { applyPatch, formatPatch, mergePatches, type Patch } from "./patches.ts";
import type { DrillCause, DrillId, DrillResult } from "./report.ts";
import type { Subject } from "./subject.ts";
import { type DrillSentence, sentence } from "./text/catalog.ts";
import { beginDrill, type FailingRun, judgeRun, obstacleOf, runTrial, type Stages, worldAtFailure } from "./trial.ts";

/** More than a workload without any protection needs. */
const CHANGES_MAX = 10;

export type Repair = Pick<DrillResult, "causes" | "patch" | "noPatch">;

export function repair(original: Subject, drill: DrillId, firstFailure: FailingRun, stages: Stages): Repair {
  const causes: DrillCause[] = [];
  const changes: DrillSentence[] = [];
  let patch: Patch = [];
  let subject: Subject | undefined = original;
  let failing: FailingRun | undefined = firstFailure;
  let grading: Grading = beginDrill(original, drill, stages);
  while (failing !== undefined && changes.length < CHANGES_MAX) {
    const { cause, remedy } = diagnose(subject, drill, failing.failure.reason, worldAtFailure(grading, failing)) ?? {};
    if (cause === undefined || remedy === undefined) break;
    if (causes.some((earlier) => JSON.stringify(earlier) === JSON.stringify(cause))) break;
    causes.push(cause);
    if (!("patch" in remedy)) return { causes, noPatch: remedy };
    changes.push(remedy.change);
    patch = mergePatches(patch, remedy.patch);
    subject = patched(original, patch);
    if (subject === undefined) break;
    grading = beginDrill(subject, drill, stages);
    if (obstacleOf(subject, drill, grading) !== undefined) break;
    // The run that failed is the most likely to fail again, so the others wait until it passes.
    const judgement = judgeRun(grading, failing.drawn);
    if (judgement.kind === "failed") {
      failing = { drawn: failing.drawn, failure: judgement };
      continue;
    }
    const text = formatPatch(patch);
    const trial = runTrial(grading, { workload: original.id, drill, patch: text });
    if (trial.outcome.passed) return { causes, patch: { text, changes, after: trial.outcome } };
    failing = trial.failing;
  }
  return { causes, noPatch: sentence("noPatchFound") };
}

export function patched({ id, related, assumptions }: Subject, patch: Patch): Subject | undefined {
  const manifests = applyPatch(related, patch);
  if ("message" in manifests) return undefined;
  // The other workloads under its budgets have not been validated, so they must not become subjects.
  const refuseOthers = ({ object }: Manifest): DrillSentence | undefined =>
    fieldAt(object.spec, "template") !== undefined && idOf(object) !== id ? sentence("skippedObject") : undefined;
  return findSubjects(manifests, assumptions, refuseOthers).subjects[0];
}
