// Searches for a patch: fixes the cause of a failing run, runs it again, and repeats that until every run passes.
import type { Grading } from "../../../grading/grade.ts";
import { diagnose } from "../causes.ts";
import { findSubjects } from "../find.ts";
import { fieldAt, idOf, type Manifest } from "../manifest.ts";
import { applyPatch, formatPatch, mergePatches, type Patch, type Proposal } from "./patches.ts";
import type { DrillCause, DrillId, DrillOutcome, DrillResult } from "../report.ts";
import { losesDataWithPod } from "../state.ts";
import type { Subject } from "../subject.ts";
import { type DrillSentence, sentence } from "../text/catalog.ts";
import {
  beginDrill,
  type FailingRun,
  judgeRun,
  obstacleOf,
  runTrial,
  type Stages,
  type Trial,
  worldAtFailure,
} from "../trial.ts";

/** More than a workload without any protection needs. */
const CHANGES_MAX = 10;

export type Repair = Pick<DrillResult, "causes" | "patch" | "noPatch">;

/** A cause with the change that removes it. */
interface Fix extends Proposal {
  readonly cause: DrillCause;
  /** The run that showed the cause. */
  readonly failing: FailingRun;
}

export function repair(original: Subject, drill: DrillId, firstFailure: FailingRun, stages: Stages): Repair {
  const begin = (fixes: readonly Fix[]): { readonly subject: Subject; readonly grading: Grading } | undefined => {
    const subject = patched(original, patchOf(fixes));
    if (subject === undefined) return undefined;
    const grading = beginDrill(subject, drill, stages);
    return obstacleOf(subject, drill, grading) === undefined ? { subject, grading } : undefined;
  };
  // The run that failed is the most likely to fail again, so the others wait until it passes.
  const attempt = (grading: Grading, fixes: readonly Fix[], { drawn }: FailingRun): Partial<Trial> => {
    const judgement = judgeRun(grading, drawn);
    if (judgement.kind === "failed") return { failing: { drawn, failure: judgement } };
    return runTrial(grading, { workload: original.id, drill, patch: formatPatch(patchOf(fixes)) });
  };
  const passWithout = (fixes: readonly Fix[], fix: Fix): DrillOutcome | undefined => {
    const others = fixes.filter((other) => other !== fix);
    const { grading } = begin(others) ?? {};
    const { outcome } = grading === undefined ? {} : attempt(grading, others, fix.failing);
    return outcome?.passed === true ? outcome : undefined;
  };
  const fixes: Fix[] = [];
  let current: ReturnType<typeof begin> = { subject: original, grading: beginDrill(original, drill, stages) };
  let failing: FailingRun | undefined = firstFailure;
  while (failing !== undefined && fixes.length < CHANGES_MAX) {
    const { subject, grading } = current;
    const diagnosis = diagnose(subject, drill, failing.failure.reason, worldAtFailure(grading, failing));
    if (diagnosis === undefined) break;
    const { remedy } = diagnosis;
    const isAboutAdded = diagnosis.cause.id === "no-spread" && subject.replicas > original.replicas;
    const cause = { ...diagnosis.cause, ...(isAboutAdded && { message: sentence("cause no-spread of added") }) };
    if (fixes.some((earlier) => JSON.stringify(earlier.cause) === JSON.stringify(cause))) break;
    if (!("patch" in remedy)) return { causes: [...causesOf(fixes), cause], noPatch: remedy };
    fixes.push({ cause, failing, ...remedy });
    current = begin(fixes);
    if (current === undefined) break;
    const trial = attempt(current.grading, fixes, failing);
    if (trial.outcome?.passed === true) return withWarning(smallest(fixes, trial.outcome, passWithout), original);
    failing = trial.failing;
  }
  return { causes: causesOf(fixes), noPatch: sentence("noPatchFound") };
}

function withWarning(found: Repair, subject: Subject): Repair {
  const { patch } = found;
  if (patch === undefined || !losesDataWithPod(subject)) return found;
  return { ...found, patch: { ...patch, changes: [...patch.changes, sentence("change erases data")] } };
}

/** Leaves out each fix without which the drill still passes. The last one has just been seen to matter. */
function smallest(
  all: readonly Fix[],
  outcome: DrillOutcome,
  passWithout: (fixes: readonly Fix[], fix: Fix) => DrillOutcome | undefined,
): Repair {
  let [fixes, after] = [all, outcome];
  for (const fix of all.slice(0, -1)) {
    const pass = passWithout(fixes, fix);
    if (pass !== undefined) [fixes, after] = [fixes.filter((other) => other !== fix), pass];
  }
  // A budget that blocked the drain remains its cause, even if a second replica is all that the budget needs.
  const causes = causesOf(all.filter((fix) => fixes.includes(fix) || fix.cause.id === "blocking-budget"));
  const changes = fixes.flatMap((fix) => fix.changes);
  const caveats = new Map(fixes.flatMap((fix) => fix.caveats ?? []).map((caveat) => [JSON.stringify(caveat), caveat]));
  return { causes, patch: { text: formatPatch(patchOf(fixes)), changes, caveats: [...caveats.values()], after } };
}

function causesOf(fixes: readonly Fix[]): readonly DrillCause[] {
  return fixes.map(({ cause }) => cause);
}

function patchOf(fixes: readonly Fix[]): Patch {
  return fixes.map(({ patch }) => patch).reduce(mergePatches, []);
}

export function patched(subject: Subject, patch: Patch): Subject | undefined {
  const manifests = applyPatch(subject.related, patch);
  if ("message" in manifests) return undefined;
  // The other workloads under its budgets have not been validated, so they must not become subjects.
  const ids = [subject, ...subject.peers].map(({ id }) => id);
  const refuseOthers = ({ object }: Manifest): DrillSentence | undefined =>
    fieldAt(object.spec, "template") !== undefined && !ids.includes(idOf(object))
      ? sentence("skippedObject")
      : undefined;
  return findSubjects(manifests, subject, refuseOthers).subjects.find(({ id }) => id === subject.id);
}
