import { exec, outcomeOf, viewFacts, type World } from "@workbook/engine";
import { keyframesOf, variablesIn } from "@workbook/labs";
import { needsEngineToPlay } from "../../explorable/explorable-display.ts";
import { fillTemplate, valuesOf } from "../../explorable/explorable-rules.ts";
import type { ShownCommand, Snapshot, Values } from "../../../runtime/protocol/explorable.ts";
import { VIEW_OPTIONS, type ViewName, type ViewOptions } from "../../../runtime/protocol/view-request.ts";
import { historyOf } from "../views/history.ts";
import { worldAt } from "../../../runtime/simulation/timeline.ts";
import { viewDataOf } from "../views/view-data.ts";
import { clusterFacts } from "../../drawings/reading/cluster-facts.ts";
import { COMMANDS_MAX, type ExplorableRun } from "./run.ts";
import { readForFigure } from "../../drawings/read.ts";

const OUTPUT_LENGTH_MAX = 8000;

const summaries = new WeakMap<ExplorableRun, Omit<Snapshot, "now">>();

/** The book's views are drawn at the given share of the run. The other pictures get the data of the whole run. */
export function snapshotOf(run: ExplorableRun, wantedShare = 1): Snapshot {
  const share = needsEngineToPlay(run.spec) ? wantedShare : 1;
  const summary = summaries.get(run) ?? summaryOf(run);
  summaries.set(run, summary);
  const { start, execution } = run;
  const now = Math.round(summary.length * share);
  const marks = keyframesOf(execution);
  const world = share === 1 ? execution.world : worldAt({ marks }, start.simulation.now + now);
  const history = (): readonly World[] =>
    historyOf([...marks.filter(({ simulation }) => simulation.now <= world.simulation.now), world]);
  const pictures = fillTemplate(run.spec.pictures, summary.values).map(({ view, ...options }, index) =>
    Object.hasOwn(VIEW_OPTIONS, view)
      ? viewDataOf({ start, now: world, history }, { name: view as ViewName, options: options as ViewOptions })
      : summary.pictures[index],
  );
  if (share === 1) return { ...summary, now, pictures };
  return { ...summary, now, pictures, commands: commandsAt(run, world), current: countersAt(run, world) };
}

/** The facts during a run. Of the commands in `read`, only those that a counter shows are run for each frame. */
function countersAt(run: ExplorableRun, world: World): Values {
  const shown = new Set(variablesIn(run.spec.readouts ?? []));
  return {
    ...clusterFacts(viewFacts.cluster(world)),
    ...readValues(run, world, (name) => shown.has(name)),
    ...valuesOf(run.spec, run.settings),
  };
}

function readValues({ spec, settings }: ExplorableRun, world: World, isWanted: (name: string) => boolean): Values {
  const commands = Object.entries(fillTemplate(spec.read ?? {}, valuesOf(spec, settings)));
  return Object.fromEntries(
    commands.filter(([name]) => isWanted(name)).map(([name, line]) => [name, exec(world, line).stdout.trim()]),
  );
}

/** The commands that have started in a world of the run, with their output so far. */
function commandsAt({ execution }: ExplorableRun, world: World): readonly ShownCommand[] {
  const started = execution.commands.filter(({ number }) => number <= world.visitors);
  return started.slice(-COMMANDS_MAX).map(({ number, line }) => {
    const { terminal, exitCode } = outcomeOf(world, number);
    return { number, line, output: terminal.slice(-OUTPUT_LENGTH_MAX), exitCode };
  });
}

function summaryOf(run: ExplorableRun): Omit<Snapshot, "now"> {
  const { spec, start, execution, beforeAction } = run;
  const { world } = execution;
  const settings = valuesOf(spec, run.settings);
  const drawn = fillTemplate(spec.pictures, settings).map((picture) =>
    Object.hasOwn(VIEW_OPTIONS, picture.view) ? undefined : readForFigure({ start, execution, figure: run }, picture),
  );
  const commands = commandsAt(run, world);
  const reveals = drawn.flatMap((picture) => picture?.reveal ?? []);
  const values = Object.assign(
    { command: stateOf(commands.findLast(({ number }) => number > beforeAction.visitors)), presses: run.presses },
    { since: (world.simulation.now - beforeAction.simulation.now) / 1000 },
    clusterFacts(viewFacts.cluster(world)),
    ...drawn.map((picture) => picture?.facts),
    readValues(run, world, () => true),
    settings,
  ) as Values;
  const length = world.simulation.now - start.simulation.now;
  return {
    length,
    pictures: drawn.map((picture) => picture?.data),
    values,
    moments: drawn.flatMap((picture) => picture?.moments ?? []),
    reveal: reveals.length === 0 ? undefined : Math.max(...reveals),
    commands,
    prompt: world.shell?.inside?.prompt,
  };
}

function stateOf(command: ShownCommand | undefined): string {
  if (command === undefined) return "none";
  if (command.exitCode === undefined) return "running";
  return command.exitCode === 0 ? "succeeded" : "failed";
}
