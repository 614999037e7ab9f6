// The picture of the learner's own cluster.
import type { World } from "@workbook/engine";
import type { Lab } from "@workbook/labs";
import type { LabDrawing, Sighting } from "../../../runtime/protocol/lab-picture.ts";
import { figureDrawing } from "./figure-drawing.ts";
import { drawRun, readerOf } from "../../drawings/read.ts";
import { untilChanged } from "../../drawings/reading/sampling.ts";
import { createSight } from "../../drawings/reading/sight.ts";

/** A figure's drawing simulates its whole recording again, so it gets only this much of the past. */
const FIGURE_MILLIS = 300_000;

/** `worlds` leads from the start of the lab to the moment shown. Undefined while there is nothing to draw. */
export function liveDrawing(
  { picture, testDays }: Lab,
  worlds: readonly World[],
  seen: readonly Sighting[] = [],
): LabDrawing | undefined {
  const [start] = worlds;
  const world = worlds.at(-1);
  if (typeof picture !== "object" || picture.checksOnly === true) return undefined;
  if (start === undefined || world === undefined) return undefined;
  const run = { start, world, worlds, moment: "live", hasSeen: createSight(seen) } as const;
  const reader = readerOf(picture, testDays);
  if (reader !== undefined) return drawRun(reader, run);
  return untilChanged(run, picture, () => {
    const [first = world, ...rest] = worlds.filter(
      ({ simulation }) => simulation.now >= world.simulation.now - FIGURE_MILLIS,
    );
    const frames = rest.map((later) => ({ kind: "wait", world: later }) as const);
    return figureDrawing({ start: first, frames }, { ...picture, extraSeconds: 0 });
  });
}
