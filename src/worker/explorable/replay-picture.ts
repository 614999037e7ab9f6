import { outcomeOf } from "@workbook/engine";
import { type Execution, type Recording, startExecution } from "@workbook/labs";
import type { Picture, Snapshot } from "../../session/explorable.ts";
import type { RecordedRun } from "./picture-source.ts";
import { SOURCES } from "./picture-sources.ts";
import type { ExplorableRun } from "./run.ts";

/** The pictures that need only a recording, each with the list in its data that is empty if there is nothing to show. */
const MAIN_LISTS: Readonly<Record<string, string>> = {
  lifelines: "phases",
};

/** Draws a lab's run. Undefined if the picture has nothing to show. Throws if the run lacks an object that the options name. */
export function drawRecording(recording: Recording, picture: Picture): Snapshot | undefined {
  const mainList = MAIN_LISTS[picture.view];
  const source = SOURCES[picture.view];
  if (mainList === undefined || source === undefined) return undefined;
  const run: RecordedRun = { start: recording.start, execution: executionOf(recording) };
  const { data, facts } = source.draw(run as ExplorableRun, picture);
  if ((data as Readonly<Record<string, readonly unknown[]>>)[mainList]?.length === 0) return undefined;
  const length = run.execution.world.simulation.now - run.start.simulation.now;
  return { now: length, length, pictures: [data], values: facts, commands: [] };
}

/** A grade keeps only frames, so the commands and their results are read from those. */
function executionOf({ start, frames }: Recording): Execution {
  const world = frames.at(-1)?.world ?? start;
  const commands = frames.flatMap((frame, index) => {
    if (frame.kind !== "command") return [];
    const before = frames[index - 1]?.world ?? start;
    return [{ number: before.visitors + 1, line: frame.line, startedAt: before.simulation.now, hasEnded: true }];
  });
  const results = commands.flatMap(({ number }) => {
    const { stdout, stderr, terminal, exitCode } = outcomeOf(world, number);
    return exitCode === undefined ? [] : [{ stdout, stderr, terminal, exitCode }];
  });
  return { ...startExecution(start), frames, world, commands, results };
}
