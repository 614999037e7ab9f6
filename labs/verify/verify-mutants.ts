import { countDays } from "../grading/bad-days.ts";
import { drawParameters } from "../grading/draw.ts";
import { begin, EVENTS_MAX, givenBy, type Prepared, prepare } from "../grading/grade.ts";
import { starterOf } from "../grading/stage.ts";
import type { Check, Evidence, Lab, Submission } from "../model/lab.ts";
import { type ScheduleContext, type ScheduleRun, runSchedule, runFullSchedule } from "../grading/schedule.ts";
import { casesOf } from "./cases.ts";
import { mutantsOf } from "./mutants/mutants.ts";
import { endStateOf, isSameEndState } from "./mutants/end-state.ts";
import type { Trial } from "../model/trial.ts";
import { trialText } from "./text/catalog.ts";

/** The result of mutation testing a lab's grader. */
export interface Mutation {
  /** The lab's id. */
  readonly of: string;
  readonly mutants: number;
  readonly killed: number;
  /** Survivors that are equivalent to the reference: they have the same output and end state. */
  readonly same: readonly string[];
  /** Survivors that are right answers or cannot be told from one, each with the reason that the authors give. */
  readonly signedOff: readonly { readonly mutant: string; readonly reason: string }[];
  readonly survivors: readonly string[];
  /** Sign-offs that no survivor needs any more. */
  readonly stale: readonly string[];
  readonly checks: readonly CheckEffectiveness[];
}

export interface CheckEffectiveness {
  readonly check: string;
  readonly isGuard: boolean;
  /** How many wrong answers the check rejected. */
  readonly kills: number;
  /** How many of those no other check rejected. */
  readonly alone: number;
  /** Why it stays though no wrong answer needs it. */
  readonly redundant?: string;
}

/** How many schedules a mutant runs: the faults that mistakes are about come early, and there are many mutants. */
const MUTANT_SCHEDULES = 20;

/** A mutant stops after this many failing schedules, which are enough to show which checks fail. */
const FAILING_SCHEDULES_MAX = 3;

/** The state that all mutants of a lab share. */
interface MutationContext {
  readonly lab: Lab;
  readonly prepared: Prepared;
  /** The reference's first schedule at its end. */
  readonly reference: Evidence;
}

function createContext(lab: Lab): MutationContext {
  const prepared = prepare(lab);
  return { lab, prepared, reference: runFirstSchedule(lab, lab.solution, prepared) };
}

/** Runs the schedule to its end, ignoring the checks. */
function runFirstSchedule(lab: Lab, submission: Submission, prepared: Prepared): Evidence {
  return runFullSchedule(scheduleContextOf(lab, submission, prepared), drawParameters(lab, lab.seed, 0));
}

function scheduleContextOf(lab: Lab, submission: Submission, prepared: Prepared): ScheduleContext {
  return givenBy(begin(lab, submission, { seed: lab.seed, count: 1 }, prepared));
}

/** Grades every mutant of the reference. `onProgress` receives the share done, from 0 to 1. */
export function mutationOf(lab: Lab, onProgress: (share: number) => void = () => {}): Mutation {
  const context = createContext(lab);
  const mutants = mutantsOf(lab, context.prepared.truth);
  const { mistakes, survivors: signOffs = {}, redundant = {} } = casesOf(lab);
  const results = mutants.map(({ id, submission }, index) => {
    onProgress(index / mutants.length);
    return { id, submission, killers: killersOf(context, submission) };
  });
  const alive = results.filter(({ killers }) => killers.length === 0);
  const same = alive.filter(({ submission }) => isEquivalent(context, submission)).map(({ id }) => id);
  const survivors = alive.map(({ id }) => id).filter((id) => !same.includes(id));
  const reasons = survivors.map((mutant) => ({ mutant, reason: reasonFor(mutant, signOffs) }));
  const knownWrong = [...mistakes.map(({ submission }) => submission), starterOf(lab)];
  const killerSets = [
    ...results.map(({ killers }) => killers),
    ...knownWrong.map((submission) => killersOf(context, submission)),
  ];
  return {
    of: lab.id,
    mutants: mutants.length,
    killed: mutants.length - alive.length,
    same,
    signedOff: reasons.flatMap(({ mutant, reason }) => (reason === undefined ? [] : [{ mutant, reason }])),
    survivors: reasons.filter(({ reason }) => reason === undefined).map(({ mutant }) => mutant),
    stale: Object.keys(signOffs).filter((pattern) => !survivors.some((mutant) => matchesPattern(mutant, pattern))),
    checks: lab.checks.map(({ id, isInvariant = false }) => ({
      check: id,
      isGuard: isInvariant,
      kills: killerSets.filter((killers) => killers.includes(id)).length,
      alone: killerSets.filter((killers) => killers.length === 1 && killers[0] === id).length,
      ...(redundant[id] === undefined ? {} : { redundant: redundant[id] }),
    })),
  };
}

/** If only the predictions differ from the reference, the worlds are the same. */
function differsOnlyInAnswers({ lab }: MutationContext, submission: Submission): boolean {
  return submission.files === lab.solution.files && submission.commands === lab.solution.commands;
}

function isEquivalent(context: MutationContext, submission: Submission): boolean {
  if (differsOnlyInAnswers(context, submission)) return false;
  return isSameEndState(
    endStateOf(runFirstSchedule(context.lab, submission, context.prepared)),
    endStateOf(context.reference),
  );
}

/** Returns the checks that reject a submission, or all checks if it fails to apply or reaches the event limit. */
function killersOf(context: MutationContext, submission: Submission): readonly string[] {
  const { lab, prepared, reference } = context;
  // The world is that of the reference: whatever fails now and did not there fails because of the answers.
  if (differsOnlyInAnswers(context, submission)) {
    const fails = ({ judge }: Check, evidence: Evidence): boolean => judge(evidence).kind === "failed";
    return lab.checks
      .filter((check) => fails(check, { ...reference, submission }) && !fails(check, reference))
      .map(({ id }) => id);
  }
  const grading = begin(lab, submission, { seed: lab.seed, count: 1 }, prepared);
  if (grading.staged.refusal !== undefined) return lab.checks.map(({ id }) => id);
  const runs = runsOf(givenBy(grading));
  const events = runs.reduce((sum, run) => sum + run.events, grading.events);
  return lab.checks
    .filter((_, index) => events > EVENTS_MAX || runs.some(({ judgements }) => judgements[index]?.kind === "failed"))
    .map(({ id }) => id);
}

/** The first schedules, until enough of them have failed. */
function runsOf(context: ScheduleContext): readonly ScheduleRun[] {
  const { lab } = context;
  const runs: ScheduleRun[] = [];
  let failing = 0;
  for (
    let schedule = 0;
    schedule < Math.min(Math.max(MUTANT_SCHEDULES, countDays(lab)), lab.play.schedules);
    schedule++
  ) {
    const run = runSchedule(context, drawParameters(lab, lab.seed, schedule));
    runs.push(run);
    if (run.judgements.some(({ kind }) => kind === "failed")) failing += 1;
    if (failing >= FAILING_SCHEDULES_MAX && runs.length >= countDays(lab)) break;
  }
  return runs;
}

function reasonFor(mutant: string, signOffs: Readonly<Record<string, string>>): string | undefined {
  return Object.entries(signOffs).find(([pattern]) => matchesPattern(mutant, pattern))?.[1];
}

/** `*` in the pattern matches any text. */
function matchesPattern(mutant: string, pattern: string): boolean {
  const parts = pattern.split("*");
  const [first = ""] = parts;
  const last = parts.at(-1) ?? "";
  if (parts.length === 1) return mutant === pattern;
  if (!mutant.startsWith(first) || !mutant.endsWith(last) || mutant.length < first.length + last.length) return false;
  let from = first.length;
  for (const part of parts.slice(1, -1)) {
    const at = mutant.indexOf(part, from);
    if (at < 0) return false;
    from = at + part.length;
  }
  return from <= mutant.length - last.length;
}

/**
 * Requires that no mutant survives without a sign-off, no sign-off is stale, and exactly the unneeded checks are marked
 * as redundant.
 */
export function mutationTrials(mutation: Mutation): readonly Trial[] {
  const { of, survivors, stale, checks } = mutation;
  const trial = (name: string, complaint: string): Trial => ({
    of,
    kind: "mutant",
    name,
    isRight: complaint === "",
    complaint,
  });
  const idle = checks.filter((entry) => entry.alone === 0 && entry.redundant === undefined).map((entry) => entry.check);
  const needed = checks.filter((entry) => entry.alone > 0 && entry.redundant !== undefined).map((entry) => entry.check);
  return [
    trial(trialText.mutantsKilled(), survivors.length === 0 ? "" : trialText.survivors({ mutants: survivors })),
    trial(trialText.signOffsNeeded(), stale.length === 0 ? "" : trialText.staleSignOffs({ names: stale })),
    trial(trialText.checksNeeded(), idle.length === 0 ? "" : trialText.idleChecks({ checks: idle })),
    trial(trialText.checksRedundant(), needed.length === 0 ? "" : trialText.neededChecks({ checks: needed })),
  ];
}
