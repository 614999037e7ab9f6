import { parseYaml, trace, type TraceLine } from "@workbook/engine";
import { simplestOf } from "../draw.ts";
import { prepare, startOf } from "../grade.ts";
import type { Drawn, Evidence, Lab, LabFile, Submission } from "../../model/lab.ts";
import type { Truth } from "../../model/run.ts";
import type { AsIf, Manifest } from "../../model/as-if.ts";
import { runFullSchedule } from "../schedule.ts";
import { needsWholeCluster, stage, stageStarter } from "../stage.ts";

/** Two runs of one lab under the same seed that differ in one thing. */
export interface Comparison {
  /** The unchanged run. */
  readonly real: ComparedRun;
  readonly changed: ComparedRun;
  /** The first moment at which the runs differ. Absent if they never do. */
  readonly divergence?: Divergence;
}

export interface ComparedRun {
  /** The observed answers to the lab's questions. Empty if it has none. */
  readonly truth: Truth;
  /** The trace since the schedule started. */
  readonly lines: readonly TraceLine[];
  readonly forkedAt: number;
}

export interface Divergence {
  /** Measured from the start of the schedule. */
  readonly atMillis: number;
  /**
   * The first differing event of each run, preceded by its causes, earliest first. Empty if the run has no more events.
   */
  readonly real: readonly TraceLine[];
  readonly changed: readonly TraceLine[];
}

/** Compares the real run with one whose manifests `asIf` has rewritten to behave as a misconception predicts. */
export function compareBelief(
  lab: Lab,
  submission: Submission,
  asIf: AsIf,
  drawn: Drawn = simplestOf(lab),
): Comparison {
  const believedLab: Lab = {
    ...lab,
    files: lab.files.map((file) => ({ ...file, text: rewriteManifests(file, asIf) })),
  };
  const files = Object.entries(submission.files).map(
    ([path, text]) => [path, rewriteManifests({ path, text }, asIf)] as const,
  );
  return compareRuns(
    runSubmission(lab, submission, drawn),
    runSubmission(believedLab, { ...submission, files: Object.fromEntries(files) }, drawn),
  );
}

/** Compares the runs of two schedules, for example with a fault that comes later or not at all. */
export function compareSchedules(
  lab: Lab,
  submission: Submission,
  draws: readonly [real: Drawn, changed: Drawn],
): Comparison {
  const [real, changed] = draws;
  return compareRuns(runSubmission(lab, submission, real), runSubmission(lab, submission, changed));
}

function runSubmission(lab: Lab, submission: Submission, drawn: Drawn): Evidence {
  const start = needsWholeCluster(lab, submission) ? stageStarter(lab).world : startOf(lab);
  const { world: before, ran: commands } = stage(lab, submission, start);
  return runFullSchedule({ lab, submission, before, truth: {}, ran: commands }, drawn);
}

function compareRuns(real: Evidence, changed: Evidence): Comparison {
  const divergence = divergenceOf(real, changed);
  return {
    real: summarizeRun(real),
    changed: summarizeRun(changed),
    ...(divergence === undefined ? {} : { divergence }),
  };
}

function summarizeRun({ lab, lines, forkedAt }: Evidence): ComparedRun {
  return { truth: lab.predictions.length === 0 ? {} : prepare(lab).truth, lines, forkedAt };
}

/** How many causes are reported for each run. */
const CAUSES_MAX = 5;

function divergenceOf(real: Evidence, changed: Evidence): Divergence | undefined {
  const realSignatures = real.lines.map((line) => signatureOf(line, real.forkedAt));
  const changedSignatures = changed.lines.map((line) => signatureOf(line, changed.forkedAt));
  const mismatch = realSignatures.findIndex((signature, index) => signature !== changedSignatures[index]);
  if (mismatch < 0 && changedSignatures.length <= realSignatures.length) return undefined;
  const first = mismatch < 0 ? realSignatures.length : mismatch;
  const realLine = real.lines[first];
  const changedLine = changed.lines[first];
  const moments = [
    realLine === undefined ? undefined : realLine.at - real.forkedAt,
    changedLine === undefined ? undefined : changedLine.at - changed.forkedAt,
  ].filter((moment) => moment !== undefined);
  return {
    atMillis: Math.min(...moments),
    real: causalChainTo(realLine, real),
    changed: causalChainTo(changedLine, changed),
  };
}

/** Serializes a trace line without its id, because any difference between two runs shifts all later ids. */
function signatureOf({ at, actor, reason, object, facts }: TraceLine, forkedAt: number): string {
  return JSON.stringify([at - forkedAt, actor, reason, object?.kind, object?.name, facts]);
}

function causalChainTo(line: TraceLine | undefined, { world }: Evidence): readonly TraceLine[] {
  const byId = new Map(trace(world).map((entry) => [entry.id, entry]));
  const chain: TraceLine[] = [];
  for (let link = line; link !== undefined && chain.length <= CAUSES_MAX; link = byId.get(link.cause))
    chain.unshift(link);
  return chain;
}

function rewriteManifests({ path, text }: Pick<LabFile, "path" | "text">, asIf: AsIf): string {
  if (!/\.ya?ml$/.test(path)) return text;
  const parsed = parseYaml(text);
  if (parsed.kind === "error") return text;
  return parsed.documents.map(({ value }) => `${JSON.stringify(asIf(value as Manifest))}\n`).join("---\n");
}
