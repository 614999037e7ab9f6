// The picture of the learner's own cluster.
import type { World } from "@workbook/engine";
import type { Lab } from "@workbook/labs";
import type { LabDrawing } from "../../../runtime/protocol/lab-picture.ts";
import { figureDrawing } from "./figure-drawing.ts";
import { readerOf } from "../../drawings/read.ts";
import { untilChanged } from "../../drawings/reading/sampling.ts";

/** A figure's drawing simulates its whole recording again, so it gets only this much of the past. */
const FIGURE_MILLIS = 300_000;

/** `worlds` leads from the start of the lab to the moment shown. Undefined while there is nothing to draw. */
export function liveDrawing({ picture, testDays }: Lab, worlds: readonly World[]): LabDrawing | undefined {
  const [start] = worlds;
  const world = worlds.at(-1);
  if (typeof picture !== "object" || picture.checksOnly === true) return undefined;
  if (start === undefined || world === undefined) return undefined;
  const reader = readerOf(picture, testDays);
  if (reader !== undefined) return reader.drawingOf(reader.read({ start, world, worlds, moment: "live" }));
  return untilChanged({ start, world, worlds, moment: "live" }, picture, () => {
    const [first = world, ...rest] = worlds.filter(
      ({ simulation }) => simulation.now >= world.simulation.now - FIGURE_MILLIS,
    );
    const frames = rest.map((later) => ({ kind: "wait", world: later }) as const);
    return figureDrawing({ start: first, frames }, { ...picture, extraSeconds: 0 });
  });
}
