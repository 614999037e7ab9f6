// Plays a project's year with one set of files.
import { advance, type Fault, open, type World } from "@workbook/engine";
import { drawParameters } from "../../grading/draw.ts";
import { EVENTS_MAX, startOf } from "../../grading/grade.ts";
import { stage } from "../../grading/stage.ts";
import type { Lab, Move, Submission } from "../../model/lab.ts";
import type { FileTexts } from "../../model/project.ts";
import { DEFAULT_ENVIRONMENT, type Environment } from "../../scenario/environment.ts";
import { startExecution } from "../../scenario/execution.ts";
import { runToEnd } from "../../scenario/runner.ts";
import { NO_COUNTS, pagesSince, readingOf, sampleOf, withPages, type YearReading } from "./measure.ts";
import { SAMPLES_PER_DAY, type YearSample } from "./samples.ts";
import { type YearDay, yearOf, type YearPlan } from "../../format/stages/year.ts";
import { recover } from "./recover.ts";

/** Files, with the stage that they were written for. */
export interface YearFiles {
  readonly lab: Lab;
  readonly files: FileTexts;
}

export type YearStep =
  /** The year goes on with whatever was applied. */
  | {
      readonly kind: "refused";
      readonly output: string;
    }
  | {
      readonly kind: "day";
      readonly samples: readonly YearSample[];
    }
  /** The year has used up the events of a grade, and ends here. */
  | { readonly kind: "stopped" };

/** Yields each day when it is over. `stages` are all of the project's, in their order. */
export function* playYear(stages: readonly Lab[], { lab: own, files }: YearFiles): Generator<YearStep, undefined> {
  const last = stages.at(-1);
  const plan = yearOf(last?.stage);
  if (last === undefined || plan === undefined) throw new Error(`the project of ${own.id} has no year`);
  const lab = { ...withSettingsOf(own, last), files: earliestFiles(stages.slice((own.stage?.number ?? 1) - 1)) };
  const submission: Submission = { files, answers: {}, commands: [] };
  const staged = stage(lab, submission, startOf(lab));
  if (staged.refusal !== undefined) yield { kind: "refused", output: staged.refusal.stderr || staged.refusal.stdout };
  let { world } = staged;
  let reading: YearReading | undefined;
  for (const day of plan.days) {
    const played = playDay(world, { lab, plan, day, reading, startedAt: staged.world.simulation.now });
    if (played === undefined) return void (yield { kind: "stopped" });
    yield { kind: "day", samples: played.samples };
    ({ reading } = played);
    if (day !== plan.days.at(-1)) world = recover(played.world, { ...played, before: world, lab, submission, day });
  }
  return undefined;
}

/** Earlier files need what their own stage provided, and the last stage's cluster has room for every bad day. */
function withSettingsOf({ setUp, standing = [], handIn, play }: Lab, last: Lab): Lab {
  return {
    ...last,
    setUp: [...setUp, ...(yearOf(last.stage)?.setUp ?? [])],
    standing,
    handIn,
    isGradedWhole: true,
    play: { ...last.play, isWarm: play.isWarm, warmUpMillis: play.warmUpMillis },
  };
}

/** A bad day runs provided scripts, whose later versions rely on what later stages have. */
function earliestFiles(stages: readonly Lab[]): Lab["files"] {
  const all = stages.flatMap(({ files }) => files);
  return all.filter((file) => all.find(({ path }) => path === file.path) === file);
}

interface DayContext {
  readonly lab: Lab;
  readonly plan: YearPlan;
  readonly day: YearDay;
  /** The last one of the day before. */
  readonly reading: YearReading | undefined;
  readonly startedAt: number;
}

interface PlayedDay {
  readonly world: World;
  readonly samples: readonly YearSample[];
  readonly reading: YearReading;
  readonly faults: readonly Fault[];
}

/** Plays the day's first schedule. Undefined if it takes too many events. */
function playDay(start: World, { lab, plan, day, startedAt, ...earlier }: DayContext): PlayedDay | undefined {
  const drawn = drawParameters(lab, lab.seed, lab.play.days?.findIndex(({ id }) => id === day.id) ?? 0);
  const length = lab.play.lengthMillis(drawn);
  const pauses: readonly Pick<Move, "atMillis">[] = Array.from({ length: SAMPLES_PER_DAY }, (_, index) => ({
    atMillis: Math.ceil((length * (index + 1)) / SAMPLES_PER_DAY),
  }));
  const moves = lab.play.moves(drawn, start).filter(({ atMillis }) => atMillis < length);
  const faults: Fault[] = [];
  const environment = recordingEnvironment(faults, plan.days.indexOf(day));
  const samples: YearSample[] = [];
  let world = start;
  let awaitsPage = day.whenPaged.length > 0;
  // Each day's traffic counts from zero.
  let reading: YearReading = {
    ...(earlier.reading ?? readingOf(start, { plan, faults, startedAt })),
    visits: NO_COUNTS,
  };
  for (const pause of [...pauses, ...moves].toSorted((one, other) => one.atMillis - other.atMillis)) {
    world = advance(world, { until: start.simulation.now + pause.atMillis });
    if (world.simulation.steps > EVENTS_MAX) return undefined;
    const move = moves.find((candidate) => candidate === pause);
    if (move !== undefined) world = afterMove(world, move, environment);
    else {
      const next = readingOf(world, { plan, faults, startedAt, before: reading });
      samples.push(sampleOf(plan, reading, next, { isFirst: samples.length === 0 }));
      reading = next;
      if (!awaitsPage || pagesSince(world, start.simulation.now).length === 0) continue;
      ({ world } = open(world, day.whenPaged.join("\n")));
      awaitsPage = false;
    }
  }
  return { world, samples: withPages(samples, world, start.simulation.now), reading, faults };
}

/** Collects the injected faults. */
function recordingEnvironment(injected: Fault[], day: number): Environment {
  return {
    ...DEFAULT_ENVIRONMENT,
    inject: (world, faults) => {
      const renamed = faults.map((fault) => withPrefix(fault, `day${day + 1}-`));
      injected.push(...renamed);
      return DEFAULT_ENVIRONMENT.inject(world, renamed);
    },
  };
}

/** Under an earlier day's name, customers would repeat its references, and a flow would get the news meant for its predecessor. */
function withPrefix(fault: Fault, prefix: string): Fault {
  if (fault.kind === "traffic") return { ...fault, client: { ...fault.client, name: prefix + fault.client.name } };
  if (fault.kind === "end-traffic") return { ...fault, name: prefix + fault.name };
  if (fault.kind !== "shop-customers") return fault;
  return { ...fault, customers: { ...fault.customers, name: prefix + fault.customers.name } };
}

/** A fault that names the address of something that the files do not have finds nothing to harm. */
function afterMove(world: World, move: Move, environment: Environment): World {
  try {
    return runToEnd(startExecution(world, move.steps), environment).world;
  } catch (error) {
    if (error instanceof RangeError && error.message.endsWith("has no address")) return world;
    throw error;
  }
}
