import { accessesOf, exec, type World } from "@workbook/engine";
import { type Lab, labOf, prepare } from "@workbook/labs";
import { listFacts } from "../../src/pictures/drawings/reading/facts.ts";
import { createSight, type Sight } from "../../src/pictures/drawings/reading/sight.ts";
import { liveDrawing } from "../../src/pictures/worker/lab-picture/live.ts";
import type { Sighting } from "../../src/runtime/protocol/lab-picture.ts";

/** The data of a lab's live picture, after the learner has run the commands and read their output. */
export function drawnAfter(labOrId: Lab | string, ...commands: readonly string[]): unknown {
  const lab = typeof labOrId === "string" ? labOf(labOrId) : labOrId;
  if (lab === undefined) throw new Error(`there is no lab ${labOrId as string}`);
  const { start } = prepare(lab);
  let world = start;
  const seen = commands.map((command) => {
    const result = sightingOf(world, command, lab);
    world = result.world;
    return result;
  });
  return liveDrawing(lab, [start, world], seen)?.snapshot.pictures[0];
}

/** What the learner sees of a command, and the world after it. A lab with `reads` must be given. */
export function sightingOf(before: World, command: string, lab?: Lab): Sighting & { readonly world: World } {
  const { world, terminal } = exec(before, command);
  return {
    command,
    world,
    output: terminal,
    found: lab?.findReads?.({ before, after: world, latest: world }),
    // A line that starts a background job is numbered after that job.
    reads: accessesOf(world, command.includes(" & ") ? world.visitors : before.visitors + 1).reads.map(
      ({ place, name }) => `${place} ${name}`,
    ),
  };
}

export function sightIn({ picture }: Lab, world: World, seen: readonly Sighting[] = []): Sight {
  return createSight(typeof picture === "object" ? listFacts(world, picture) : [], seen);
}
