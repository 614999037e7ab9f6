// Stepping into a failure plays the test run of one check again, and stops while its harm can be seen. The
// learner gets a terminal in that world. It is a fork, so nothing that they do there reaches their answer.
import { advance, type Millis, type World } from "@workbook/engine";
import type { Drawn, Lab, Move, Submission } from "../../model/lab.ts";
import { DAY } from "../../model/project.ts";
import type { StoryEvent } from "../../model/report.ts";
import { keyframesOf } from "../../scenario/recording.ts";
import { type Decision, decisionOf } from "../decision.ts";
import { drawParameters } from "../draw.ts";
import { beginWithoutDigest, givenBy, type Grading, prepare, wholeStartOf } from "../grade.ts";
import { shortenToLine } from "../findings/notes.ts";
import { runSchedule, type ScheduleRun } from "../schedule.ts";
import { earlierHarmOf, reasonIn } from "./harm.ts";

export interface FailureTarget {
  readonly submission: Submission;
  readonly check: string;
  readonly seed?: number | undefined;
  /** The run's parameters. By default, those of the first schedule in which the check fails. */
  readonly drawn?: Drawn | undefined;
  /** Stops at this time instead of the failure's. */
  readonly atMillis?: Millis | undefined;
}

/** What the learner is told about the run. Times count from its start. */
export interface RunSummary {
  /** The id of a project's bad day. */
  readonly day: string | undefined;
  /** Undefined if the check passes. */
  readonly failedAtMillis: Millis | undefined;
  /** The named faults of the whole run, including those still to come. */
  readonly faults: readonly StoryEvent[];
  /** The last command that the check has run itself. */
  readonly command: string | undefined;
  /**
   * How it differs from the graded run or from the learner's cluster. `repeated`: names and times differ from the
   * report's. `reduced`: it lacks Events and some controllers. `unrecorded`: the check's own experiment is missing.
   */
  readonly caveats: readonly ("repeated" | "reduced" | "unrecorded")[];
}

export interface PausedRun {
  readonly summary: RunSummary;
  /** Whether the answer could not be applied, in which case a grade has no such run. */
  readonly isRefused: boolean;
  readonly drawn: Drawn;
  readonly start: World;
  /** The keyframes that lead to `world`. */
  readonly earlier: readonly World[];
  readonly world: World;
  /** The moves that have not happened yet. */
  readonly pending: readonly Move[];
}

export function stepInto(lab: Lab, target: FailureTarget): PausedRun {
  const { submission, check, seed = lab.seed } = target;
  const single = { ...lab, checks: lab.checks.filter(({ id }) => id === check) };
  const seeds = { seed, count: lab.play.schedules };
  const prepared = prepare(lab, seed);
  const grading = { ...beginWithoutDigest(lab, submission, seeds, prepared), lab: single };
  const graded = failingRunOf(grading, target);
  const whole = wholeStartOf(lab, grading.start);
  if (whole === grading.start && lab.play.idle.length === 0) return pause(grading, graded, target, []);
  // A grade saves time with a reduced cluster, in which `kubectl describe` has no Events and a deleted Pod stays away.
  const awake = { ...lab, isGradedWhole: true, play: { ...lab.play, idle: [] } };
  const inWhole = { ...beginWithoutDigest(awake, submission, seeds, { ...prepared, start: whole }), lab: single };
  const repeated = runSchedule(givenBy(inWhole), graded.drawn);
  const reported = decisionOf(graded, 0);
  const found = decisionOf(repeated, 0);
  if (found?.failure.reason !== reported?.failure.reason) return pause(grading, graded, target, ["reduced"]);
  return pause(inWhole, repeated, target, detailsOf(found) === detailsOf(reported) ? [] : ["repeated"]);
}

/** If the check fails in no schedule, this is the first one that tests it. */
function failingRunOf(grading: Grading, { check, drawn }: FailureTarget): ScheduleRun {
  const { lab, seeds } = grading;
  const day = lab.play.days?.findIndex(({ checks }) => checks.includes(check));
  const play = (parameters: Drawn): ScheduleRun => runSchedule(givenBy(grading), parameters);
  if (drawn !== undefined) return play(day === undefined ? drawn : { ...drawn, [DAY]: day });
  let first: ScheduleRun | undefined;
  for (let schedule = 0; schedule < seeds.count; schedule++) {
    const parameters = drawParameters(lab, seeds.seed, schedule);
    if (parameters[DAY] !== day) continue;
    const run = play(parameters);
    if ((decisionOf(run, 0) ?? grading.outOfScope ?? grading.staged.refusal) !== undefined) return run;
    first ??= run;
  }
  return first ?? play({});
}

function detailsOf(decision: Decision | undefined): string {
  return JSON.stringify([decision?.atMillis, decision?.failure.object, decision?.failure.facts]);
}

/** The Event about a failure reaches the API a moment later, and the learner's first command must find it. */
const EVENT_DELAY_MILLIS = 10;

function pause(grading: Grading, run: ScheduleRun, target: FailureTarget, caveats: RunSummary["caveats"]): PausedRun {
  const { drawn, moves, evidence } = run;
  const { before: start, forkedAt } = evidence;
  const decision = decisionOf(run, 0);
  const steps = decision?.steps ?? [];
  const keyframes = keyframesOf({ start, frames: [...run.frames, ...steps] });
  const lengthMillis = (keyframes.at(-1) ?? start).simulation.now - forkedAt;
  const failedAtMillis = failureTimeOf(grading, run);
  const atMillis = Math.min(target.atMillis ?? pauseTimeOf(run, failedAtMillis), lengthMillis);
  const until = forkedAt + atMillis;
  const earlier = keyframes.filter(({ simulation }) => simulation.now <= until);
  const latest = earlier.at(-1) ?? start;
  const commands = steps.flatMap((step) =>
    step.kind === "command" && earlier.includes(step.world) ? [shortenToLine(step.line)] : [],
  );
  const summary: RunSummary = {
    day: grading.lab.play.days?.[drawn[DAY] ?? 0]?.id,
    failedAtMillis,
    faults: moves.flatMap(({ told, atMillis: at }) =>
      told === undefined ? [] : [{ atMillis: at, told, facts: drawn }],
    ),
    command: commands.at(-1),
    caveats: decision !== undefined && decision.steps === undefined ? [...caveats, "unrecorded"] : caveats,
  };
  return {
    summary,
    isRefused: grading.staged.refusal !== undefined,
    drawn,
    start,
    earlier,
    world: latest.simulation.now < until ? advance(latest, { until }) : latest,
    pending: moves.filter((move) => move.atMillis > atMillis || !run.madeMoves.includes(move)),
  };
}

function pauseTimeOf(run: ScheduleRun, failedAtMillis: Millis | undefined): Millis {
  if (failedAtMillis === undefined) return Infinity;
  const { forkedAt } = run.evidence;
  const failedAt = forkedAt + failedAtMillis;
  return (earlierHarmOf(run, failedAt) ?? failedAt) - forkedAt + EVENT_DELAY_MILLIS;
}

function failureTimeOf({ outOfScope }: Grading, run: ScheduleRun): Millis | undefined {
  const decision = decisionOf(run, 0);
  // An answer that goes out of scope has failed before the run begins.
  if (decision === undefined) return outOfScope === undefined ? undefined : 0;
  const isPolled = decision.failure.at === undefined && decision.steps?.length === 0;
  return isPolled ? onsetOf(run) - run.evidence.forkedAt : decision.atMillis;
}

const ONSET_PRECISION_MILLIS = 100;

/** A grade polls its checks, so it notices a failure up to 20 seconds late. This bisects the run's last wait. */
function onsetOf(run: ScheduleRun): Millis {
  const { evidence, frames } = run;
  const reason = reasonIn(run, { world: evidence.world, isOver: false });
  let sound = frames.at(-2)?.world ?? evidence.before;
  let failedAt = evidence.world.simulation.now;
  if (reason === undefined) return failedAt;
  while (failedAt - sound.simulation.now > ONSET_PRECISION_MILLIS) {
    const middle = advance(sound, { for: Math.floor((failedAt - sound.simulation.now) / 2) });
    if (reasonIn(run, { world: middle, isOver: false }) === reason) failedAt = middle.simulation.now;
    else sound = middle;
  }
  return failedAt;
}
