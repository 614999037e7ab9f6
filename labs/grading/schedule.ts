import { type NotSimulated, trace, type TraceLine, type World } from "@workbook/engine";
import { gapsInLog, omissionsInLog, stepsToReplay, withLog } from "../checks/step-log.ts";
import { indirectOmissions } from "./questions.ts";
import type {
  Check,
  Drawn,
  Evidence,
  Failure,
  Judgement,
  Lab,
  Move,
  CommandObservation,
  Submission,
} from "../model/lab.ts";
import type { Truth } from "../model/run.ts";
import { startExecution, withSteps } from "../scenario/execution.ts";
import type { ScenarioFrame } from "../scenario/recording.ts";
import { runToEnd } from "../scenario/runner.ts";
import { withStoppedPod } from "./findings/stopped-pod.ts";
import { SHARED_TIMELINE } from "./timeline.ts";

/** One schedule, run to its end or until every check has decided. */
export interface ScheduleRun {
  readonly drawn: Drawn;
  /** In the order of the lab's checks. */
  readonly judgements: readonly Judgement[];
  /** The evidence on which each check decided. */
  readonly decidedIn: readonly Evidence[];
  /** For each check that failed, the steps that it took itself. Undefined if no replay can show them. */
  readonly checkSteps: readonly (readonly ScenarioFrame[] | undefined)[];
  /** The gaps in the simulation that the failed checks met in their own steps. */
  readonly checkGaps: readonly NotSimulated[];
  readonly evidence: Evidence;
  readonly moves: readonly Move[];
  /** Those that happened before every check had decided. */
  readonly madeMoves: readonly Move[];
  readonly frames: readonly ScenarioFrame[];
  /** How many simulation events the schedule took. */
  readonly events: number;
}

/**
 * Checks run before every move and at this interval, which is short enough to stop early and long enough to be cheap.
 */
const CHECK_INTERVAL_MILLIS = 20_000;

/** The inputs that all schedules of a grade share. */
export interface ScheduleContext {
  readonly lab: Lab;
  readonly submission: Submission;
  /** The world before the submission is applied. */
  readonly start?: World;
  readonly history?: readonly World[];
  /** The world that every schedule forks. */
  readonly before: World;
  readonly truth: Truth;
  /** The commands that applied the submission, with their output. */
  readonly ran: readonly CommandObservation[];
  readonly reportsProgress?: boolean | undefined;
}

/** Runs of all of a lab's checks, by their serialized parameters. */
export type KeptRuns = Map<string, ScheduleRun>;

/** A run holds all of its worlds. */
const KEPT_RUNS_MAX = 8;

/** Runs a schedule, unless its run was kept. The first run and the first failing ones are kept. */
export function recallRun(context: ScheduleContext, drawn: Drawn, kept: KeptRuns | undefined): ScheduleRun {
  const key = JSON.stringify(drawn);
  const run = kept?.get(key) ?? runSchedule(context, drawn);
  const limit = run.judgements.some(({ kind }) => kind === "failed") ? KEPT_RUNS_MAX : 1;
  if (kept !== undefined && kept.size < limit) kept.set(key, run);
  return run;
}

/** Runs one schedule to its end, ignoring the lab's checks. */
export function runFullSchedule(context: ScheduleContext, drawn: Drawn): Evidence {
  const neverDecided: Check = { id: "open", kind: "at the end", points: 0, judge: () => ({ kind: "undecided" }) };
  return runSchedule({ ...context, lab: { ...context.lab, checks: [neverDecided], diagnoses: [] } }, drawn).evidence;
}

/** Forks the world and runs one schedule in it, until every check has decided. */
export function runSchedule(context: ScheduleContext, drawn: Drawn): ScheduleRun {
  const { lab, before } = context;
  const forkedAt = before.simulation.now;
  const moves = lab.play.moves(drawn, before);
  const endAt = forkedAt + lab.play.lengthMillis(drawn);
  const judgements = lab.checks.map((): Judgement => ({ kind: "undecided" }));
  const decidedIn: Evidence[] = [];
  const checkSteps: (readonly ScenarioFrame[] | undefined)[] = [];
  const checkGaps: NotSimulated[] = [];
  const madeMoves: Move[] = [];
  let execution = startExecution(before);
  let evidence: Evidence = { ...context, world: before, lines: [], drawn, forkedAt, isOver: false };
  for (const { at, move } of pausesOf(moves, { from: forkedAt, to: endAt })) {
    execution = runToEnd(withSteps(execution, [{ waitMillis: at - execution.world.simulation.now }]), SHARED_TIMELINE);
    const { world } = execution;
    evidence = { ...evidence, world, lines: appendNewLines(evidence.lines, world, before), isOver: at >= endAt };
    for (const [index, check] of lab.checks.entries()) {
      if (judgements[index]?.kind !== "undecided") continue;
      const { judgement, steps, gaps } = judge(check, evidence, context);
      judgements[index] = judgement;
      checkSteps[index] = steps;
      checkGaps.push(...gaps);
      decidedIn[index] = evidence;
    }
    if (judgements.every((judgement) => judgement.kind !== "undecided")) break;
    if (move === undefined) continue;
    madeMoves.push(move);
    execution = runToEnd(withSteps(execution, move.steps), SHARED_TIMELINE);
  }
  return {
    drawn,
    judgements,
    decidedIn,
    checkSteps,
    checkGaps,
    evidence,
    moves,
    madeMoves,
    frames: execution.frames,
    events: execution.world.simulation.steps - before.simulation.steps,
  };
}

interface Pause {
  readonly at: number;
  readonly move?: Move;
}

function pausesOf(moves: readonly Move[], span: { readonly from: number; readonly to: number }): readonly Pause[] {
  const pauses: Pause[] = moves.map((move) => ({ at: span.from + move.atMillis, move }));
  for (let at = span.from + CHECK_INTERVAL_MILLIS; at < span.to; at += CHECK_INTERVAL_MILLIS) pauses.push({ at });
  pauses.push({ at: span.to });
  return pauses.filter((pause) => pause.at <= span.to).toSorted((a, b) => a.at - b.at);
}

function appendNewLines(lines: readonly TraceLine[], world: World, before: World): readonly TraceLine[] {
  const lastId = lines.at(-1)?.id ?? before.simulation.trace?.line.id ?? 0;
  const added = trace(world, lastId);
  return added.length === 0 ? lines : [...lines, ...added];
}

function judge(
  check: Check,
  evidence: Evidence,
  { reportsProgress }: ScheduleContext,
): {
  readonly judgement: Judgement;
  readonly steps: readonly ScenarioFrame[] | undefined;
  readonly gaps: readonly NotSimulated[];
} {
  const { value, log } = withLog(() => check.judge(evidence));
  const judgement = diagnose(evidence, check.id, value.kind === "failed" ? withStoppedPod(value, log) : value);
  if (judgement.kind !== "failed") return { judgement, steps: undefined, gaps: [] };
  const progress = reportsProgress === true && value.kind === "failed" ? check.measure?.(evidence, value) : undefined;
  return {
    judgement: { ...judgement, ...(progress && { progress }) },
    steps: stepsToReplay(log, evidence),
    gaps: [...gapsInLog(log), ...indirectOmissions(omissionsInLog(log))],
  };
}

/** Gives a failure the reason of the first matching diagnosis. A check that is still undecided at the end fails. */
export function diagnose(evidence: Evidence, check: string, judgement: Judgement): Judgement {
  if (judgement.kind === "passed" || (judgement.kind === "undecided" && !evidence.isOver)) return judgement;
  const failure: Failure = judgement.kind === "failed" ? judgement : { kind: "failed", reason: "undecided", facts: {} };
  if (failure.isUnchecked === true) return failure;
  const { diagnoses } = evidence.lab;
  const diagnosis = diagnoses.find(
    (candidate) => candidate.checks.includes(check) && candidate.fits(evidence, failure),
  );
  if (diagnosis === undefined) return failure;
  const { reason, misconception } = diagnosis;
  const cause = diagnosis.commonCause?.(evidence);
  const facts = { ...failure.facts, ...diagnosis.facts?.(evidence), ...(cause === undefined ? {} : { cause }) };
  return { ...failure, reason, facts, ...(misconception === undefined ? {} : { misconception }) };
}
