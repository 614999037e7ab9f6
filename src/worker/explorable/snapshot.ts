import { exec, outcomeOf, viewFacts, type World } from "@workbook/engine";
import { keyframesOf } from "@workbook/labs";
import { fillTemplate, valuesOf } from "../../session/explorable-rules.ts";
import type { ShownCommand, Snapshot, Values } from "../../session/explorable.ts";
import { VIEW_OPTIONS, type ViewName, type ViewOptions } from "../../session/view-request.ts";
import { historyOf } from "../history.ts";
import { worldAt } from "../timeline.ts";
import { viewDataOf } from "../view-data.ts";
import { clusterFacts } from "./cluster-facts.ts";
import { SOURCES } from "./picture-sources.ts";
import { COMMANDS_MAX, type ExplorableRun } from "./run.ts";

const OUTPUT_LENGTH_MAX = 8000;

const summaries = new WeakMap<ExplorableRun, Omit<Snapshot, "now">>();

/** The facts are those at the end of the run. Only the book's views are drawn at the given share of it. */
export function snapshotOf(run: ExplorableRun, share = 1): Snapshot {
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
  return { ...summary, now, pictures };
}

function summaryOf(run: ExplorableRun): Omit<Snapshot, "now"> {
  const { spec, start, execution, beforeAction } = run;
  const { world } = execution;
  const settings = valuesOf(spec, run.settings);
  const drawn = fillTemplate(spec.pictures, settings).map((picture) => SOURCES[picture.view]?.draw(run, picture));
  const commands = execution.commands.slice(-COMMANDS_MAX).map(({ number, line }): ShownCommand => {
    const { terminal, exitCode } = outcomeOf(world, number);
    return { number, line, output: terminal.slice(-OUTPUT_LENGTH_MAX), exitCode };
  });
  const commandValues = Object.entries(fillTemplate(spec.read ?? {}, settings)).map(([name, line]) => [
    name,
    exec(world, line).stdout.trim(),
  ]);
  const values = Object.assign(
    { command: stateOf(commands.findLast(({ number }) => number > beforeAction.visitors)), presses: run.presses },
    { since: (world.simulation.now - beforeAction.simulation.now) / 1000 },
    clusterFacts(viewFacts.cluster(world)),
    ...drawn.map((picture) => picture?.facts),
    Object.fromEntries(commandValues),
    settings,
  ) as Values;
  const length = world.simulation.now - start.simulation.now;
  return {
    length,
    pictures: drawn.map((picture) => picture?.data),
    values,
    commands,
    prompt: world.shell?.inside?.prompt,
  };
}

function stateOf(command: ShownCommand | undefined): string {
  if (command === undefined) return "none";
  if (command.exitCode === undefined) return "running";
  return command.exitCode === 0 ? "succeeded" : "failed";
}
