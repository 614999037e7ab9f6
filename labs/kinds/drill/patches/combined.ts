// Tests the patches of a run together. Each has passed alone, but one can undo another, or harm a workload that had none.
// All drills of every workload that the combined patch reaches run again. If one ends worse, every patch that reaches
// that workload is withheld, and the rest are tested again.
import type { DrillPlan } from "../drill.ts";
import { drillLab } from "../lab.ts";
import { idOf } from "../manifest.ts";
import { formatPatch, mergePatches, parsePatch, type Patch } from "./patches.ts";
import { patched } from "./repair.ts";
import { DRILL_IDS, type DrillId, type DrillResult } from "../report.ts";
import { covers } from "../selectors.ts";
import type { Subject } from "../subject.ts";
import { sentence } from "../text/catalog.ts";
import { emptyCluster, refusalOf } from "../tools.ts";
import { beginDrill, findingOf, noStages, type Stages } from "../trial.ts";

/** What a combined patch does to one workload. */
export interface PatchCheck {
  readonly workload: string;
  /** The part of the patch that reaches the workload. */
  readonly text: string;
  /** A drill that ends worse than it should. */
  readonly harmed?: DrillId;
}

/** The patches of these results as one text, which is empty if they have none. */
export function combinedPatch(results: readonly DrillResult[]): string {
  return formatPatch(mergePatches([], results.flatMap(documentsOf)));
}

/**
 * The results without the patches that do harm in combination. Call it before a patch is shown or saved. `checks` are those that
 * other threads have already made.
 */
export function settlePatches(
  plan: DrillPlan,
  results: readonly DrillResult[],
  checks: readonly PatchCheck[] = [],
): readonly DrillResult[] {
  const text = combinedPatch(results);
  const made = plan.subjects.map((subject) => {
    const part = formatPatch(partFor(subject, parsed(text)));
    const known = checks.find((check) => check.workload === subject.id && check.text === part);
    return known ?? checkPatches(plan, text, subject.id, results);
  });
  const harms = plan.subjects.flatMap((subject, index) => {
    const drill = made[index]?.harmed;
    return drill === undefined ? [] : [{ subject, drill }];
  });
  if (harms.length === 0) return results;
  // A harm has at least one patch that reaches its workload, so each round leaves fewer.
  const rest = results.map((result) => {
    const harm = harms.find(({ subject }) => partFor(subject, documentsOf(result)).length > 0);
    if (harm === undefined) return result;
    const { patch: _, ...failure } = result;
    return { ...failure, noPatch: sentence("noPatchTogether", { workload: harm.subject.id, drill: harm.drill }) };
  });
  return settlePatches(plan, rest, made);
}

/** Runs every drill of one workload with the combined patch `text`, including the drills that have no result. */
export function checkPatches(
  plan: DrillPlan,
  text: string,
  workload: string,
  results: readonly DrillResult[],
): PatchCheck {
  const subject = plan.subjects.find(({ id }) => id === workload);
  if (subject === undefined) throw new Error(`the plan has no workload ${workload}`);
  const part = partFor(subject, parsed(text));
  const check = { workload, text: formatPatch(part) };
  if (part.length === 0) return check;
  const version = patched(subject, part);
  if (version === undefined || isRefused(version, part)) return { ...check, harmed: "rollout" };
  const stages = plan.stages.get(workload) ?? noStages();
  const harmed = DRILL_IDS.find((drill) => {
    const result = results.find((it) => it.workload === workload && it.id === drill);
    return endsWorse({ before: subject, after: version, stages }, drill, result);
  });
  return harmed === undefined ? check : { ...check, harmed };
}

function isRefused({ related }: Subject, part: Patch): boolean {
  const cluster = emptyCluster();
  const ids = part.map(idOf);
  return related.some(({ object }) => ids.includes(idOf(object)) && refusalOf(cluster, object) !== undefined);
}

/** These failures hold up the cluster, which is worse than losing requests. */
const STALLS: readonly string[] = ["drainBlocked", "rolloutStuck", "neverStarts", "untried"];

function endsWorse(
  { before, after, stages }: { readonly before: Subject; readonly after: Subject; readonly stages: Stages },
  drill: DrillId,
  result: DrillResult | undefined,
): boolean {
  const objectsOf = (subject: Subject | undefined): string => JSON.stringify(subject && drillLab(subject, drill).files);
  // This very version has already run.
  if (result !== undefined && objectsOf(patched(before, documentsOf(result))) === objectsOf(after)) return false;
  const findingFor = (subject: Subject): string => findingOf(subject, drill, beginDrill(subject, drill, stages));
  const finding = findingFor(after);
  if (finding === "passed") return false;
  if (result?.passed === true || result?.patch !== undefined) return true;
  if (result !== undefined && !STALLS.includes(finding)) return false;
  const earlier = findingFor(before);
  return earlier === "passed" || (STALLS.includes(finding) && !STALLS.includes(earlier));
}

/** The documents that change the workload's objects or those of its peers, and the new budgets that cover them. */
function partFor({ related, workload, peers }: Subject, patch: Patch): Patch {
  const ids = new Set(related.map(({ object }) => idOf(object)));
  const group = [workload, ...peers.map((peer) => peer.workload)];
  return patch.filter(
    (object) => ids.has(idOf(object)) || group.some((member) => covers({ ...member, object }, member)),
  );
}

function documentsOf({ patch }: DrillResult): Patch {
  return parsePatch(patch?.text ?? "") as Patch;
}

const latest = new Map<string, Patch>();

/** The combined patch grows with the workloads, so it is parsed once for all of them. */
function parsed(text: string): Patch {
  const patch = latest.get(text) ?? (parsePatch(text) as Patch);
  latest.clear();
  latest.set(text, patch);
  return patch;
}
