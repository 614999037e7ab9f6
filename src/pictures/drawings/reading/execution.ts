import { outcomeOf } from "@workbook/engine";
import { type Execution, type Recording, startExecution } from "@workbook/labs";

/** A grade and a quiz keep commands only as frames, so the commands and their results are read from those. */
export function executionOf(recording: Recording | Execution): Execution {
  if ("commands" in recording && recording.commands.length > 0) return recording;
  const { start, frames } = recording;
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
  return { ...startExecution(start), ...recording, world, commands, results };
}
