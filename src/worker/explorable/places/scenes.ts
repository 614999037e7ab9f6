import type { World } from "@workbook/engine";
import { keyframesOf } from "@workbook/labs";
import type { Picture } from "../../../session/explorable.ts";
import { worldAt } from "../../timeline.ts";
import type { RecordedRun } from "../picture-source.ts";

const SCENES_MAX = 8;
/** A replay has few keyframes, and most changes come soon after one of them. */
const DELAYS_MILLIS = [500, 1500, 3000, 6000, 15_000];

/** The distinct states that a run passes through, in order. A long run keeps its first ones and its last. */
export function scenesOf<Scene>(
  { execution }: RecordedRun,
  describe: (world: World) => Scene | undefined,
): readonly Scene[] {
  const scenes: Scene[] = [];
  const add = (world: World): void => {
    const scene = describe(world);
    if (scene !== undefined && JSON.stringify(scene) !== JSON.stringify(scenes.at(-1))) scenes.push(scene);
  };
  for (const world of samplesOf(keyframesOf(execution))) {
    if (scenes.length === SCENES_MAX - 1) break;
    add(world);
  }
  add(execution.world);
  return scenes;
}

function* samplesOf(marks: readonly World[]): Generator<World> {
  for (const [index, mark] of marks.entries()) {
    yield mark;
    const { now } = mark.simulation;
    const gap = (marks[index + 1]?.simulation.now ?? now) - now;
    for (const delay of DELAYS_MILLIS) if (delay < gap) yield worldAt({ marks }, now + delay);
  }
}

export function textOption(picture: Picture, name: string): string {
  const value = picture[name];
  if (typeof value !== "string") throw new Error(`the ${picture.view} picture needs the option "${name}"`);
  return value;
}
