import { exec } from "@workbook/engine";
import { labOf, prepare } from "@workbook/labs";
import { liveDrawing } from "../../src/pictures/worker/lab-picture/live.ts";

/** The data of a lab's live picture, after the learner has run the commands and read their output. */
export function drawnAfter(id: string, ...commands: readonly string[]): unknown {
  const lab = labOf(id);
  if (lab === undefined) throw new Error(`there is no lab ${id}`);
  const { start } = prepare(lab);
  let world = start;
  const seen = commands.map((command) => {
    const result = exec(world, command);
    world = result.world;
    return { command, output: result.terminal };
  });
  return liveDrawing(lab, [start, world], seen)?.snapshot.pictures[0];
}
