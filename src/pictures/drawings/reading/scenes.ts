// A recording keeps only keyframes. These functions compute the worlds between them.
import { advance, type World } from "@workbook/engine";
import { advanceCached, keyframesOf } from "@workbook/labs";
import { worldAt } from "../../../runtime/simulation/timeline.ts";
import { historyOf } from "../../worker/views/history.ts";
import type { PictureRun, RecordedRun } from "../contract.ts";

/** A state that lasts less than this is too short to see. */
const VISIBLE_MILLIS = 40;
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
  for (const world of worldsNearKeyframes(keyframesOf(execution))) {
    if (scenes.length === SCENES_MAX - 1) break;
    add(world);
  }
  add(execution.world);
  return scenes;
}

function* worldsNearKeyframes(marks: readonly World[]): Generator<World> {
  for (const [index, mark] of marks.entries()) {
    yield mark;
    const { now } = mark.simulation;
    const gap = (marks[index + 1]?.simulation.now ?? now) - now;
    for (const delay of DELAYS_MILLIS) if (delay < gap) yield worldAt({ marks }, now + delay);
  }
}

/** The world at the start of the run, and after each change that lasts long enough to see. */
export function lastingWorlds(run: RecordedRun): readonly World[] {
  const worlds = historyOf([...keyframesOf(run.execution), run.execution.world]);
  const lasting = worlds.filter(
    ({ simulation }, index) => (worlds[index + 1]?.simulation.now ?? Infinity) - simulation.now >= VISIBLE_MILLIS,
  );
  return [run.start, ...lasting];
}

/** The world at each of the ascending times, which count from the start of the run. */
export function worldsAt(
  { start, execution, isSolved }: RecordedRun & Pick<PictureRun, "isSolved">,
  times: readonly number[],
): readonly { readonly at: number; readonly world: World }[] {
  const keyframes = keyframesOf(execution);
  let world = start;
  return times.map((at) => {
    const until = start.simulation.now + at;
    const keyframe = keyframes.findLast(({ simulation }) => simulation.now <= until) ?? start;
    if (keyframe.simulation.now >= world.simulation.now) world = keyframe;
    // A grade has cached the steps of its run.
    if (world.simulation.now < until)
      world = isSolved === undefined ? advance(world, { until }) : advanceCached(world, until);
    return { at, world };
  });
}

/** The world before each command of a figure's run, and the one at its end. */
export function worldsBetweenCommands({ start, execution }: RecordedRun): readonly World[] {
  const keyframes = keyframesOf(execution);
  const before = execution.commands.map(
    ({ number }) => keyframes.findLast(({ visitors }) => visitors < number) ?? start,
  );
  return [...before, execution.world];
}
