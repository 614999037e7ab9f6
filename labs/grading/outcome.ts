import { hasIngressForwarded, type NotSimulated, notSimulatedSince, omissionsSince } from "@workbook/engine";
import type { Drawn, Judgement } from "../model/lab.ts";
import { decisionOf, type DecisionSummary, summarizeDecision } from "./decision.ts";
import { indirectOmissions } from "./questions.ts";
import { type KeptRuns, recallRun, type ScheduleContext, type ScheduleRun } from "./schedule.ts";

/** The result of one schedule. */
export interface ScheduleOutcome {
  /** In the order of the lab's checks. */
  readonly judgements: readonly Judgement[];
  /** For each check that failed. */
  readonly decisions: readonly (DecisionSummary | undefined)[];
  /** How many simulation events the schedule took. */
  readonly events: number;
  /** A serialized summary, which differs between runs that behave differently. */
  readonly print: string;
  /** The gaps that were met during the schedule, and in the steps of the failed checks. */
  readonly notSimulated: readonly NotSimulated[];
  /** Whether a failed check may have seen a request that the ingress controller forwarded. */
  readonly failsBehindIngress: boolean;
}

/** A schedule of a grade, by its number. */
export interface PlayedSchedule {
  readonly schedule: number;
  readonly drawn: Drawn;
  readonly outcome: ScheduleOutcome;
  readonly passed: boolean;
  /** Set if it was run twice, with different results. */
  readonly differs: boolean;
}

/** Caches outcomes by their drawn parameters, because most labs have fewer distinct schedules than a grade runs. */
export type OutcomeCache = Map<string, ScheduleOutcome>;

/** Runs the schedule, unless its outcome is cached. */
export function outcomeOf(
  context: ScheduleContext,
  drawn: Drawn,
  cache: OutcomeCache,
  kept?: KeptRuns,
): ScheduleOutcome {
  const key = JSON.stringify(drawn);
  const outcome = cache.get(key) ?? summarizeRun(recallRun(context, drawn, kept));
  cache.set(key, outcome);
  return outcome;
}

function summarizeRun(run: ScheduleRun): ScheduleOutcome {
  const { judgements, events, evidence } = run;
  const decisions = judgements.map((_, index) => decisionOf(run, index));
  const hasFailed = decisions.some((decision) => decision !== undefined);
  const omissions = hasFailed ? indirectOmissions(omissionsSince(evidence.before, evidence.world)) : [];
  const notSimulated = [...notSimulatedSince(evidence.before, evidence.world), ...omissions, ...run.checkGaps];
  const summaries = decisions.map((decision) => decision && summarizeDecision(decision));
  const failsBehindIngress = decisions.some((decision, index) => {
    if (decision === undefined) return false;
    const { world } = decision.steps?.at(-1) ?? run.decidedIn[index] ?? evidence;
    return decision.steps === undefined || hasIngressForwarded(world);
  });
  return { judgements, decisions: summaries, events, print: signatureOf(run), notSimulated, failsBehindIngress };
}

function signatureOf({ drawn, judgements, evidence }: ScheduleRun): string {
  const { steps, sent, now } = evidence.world.simulation;
  const lines = evidence.lines.map((line) => `${line.at}${line.reason}`).join();
  const graded = judgements.map((judgement) => ({ ...judgement, progress: undefined }));
  return JSON.stringify([drawn, graded, steps, sent, now]) + lines;
}
