// Decides how often a reader looks at a run.
import type { TraceLine, World } from "@workbook/engine";
import { worldAt } from "../../../runtime/simulation/timeline.ts";
import type { PictureRun } from "../contract.ts";

/** Most changes come soon after the answer is applied. */
const SAMPLE_DELAYS_MILLIS = [0, 1500, 5000, 15_000, 40_000];

/** The distinct states on the way to the last world, for a picture to play. A live picture has only the last one. */
export function statesOf<State>(run: PictureRun, stateOf: (world: World) => State): readonly State[] {
  const { start, world, worlds, moment } = run;
  if (moment === "live") return [stateOf(world)];
  const marks = worlds.slice(1);
  const times = SAMPLE_DELAYS_MILLIS.map((delay) => (marks[0] ?? world).simulation.now + delay);
  const between = times.filter((at) => at < world.simulation.now).map((at) => worldAt({ marks }, at));
  return [start, ...between, world]
    .map((one) => stateOf(one))
    .filter((state, index, all) => JSON.stringify(state) !== JSON.stringify(all[index + 1]));
}

/** A change can reach the network this much later than its last line in the trace. */
const SETTLE_MILLIS = 2000;
const ROUTINE_KINDS: ReadonlySet<string | undefined> = new Set(["Lease", "Event"]);

interface Remembered {
  readonly change: TraceLine | undefined;
  readonly doublings: number;
  readonly commandCount: number;
  readonly unseenCount: number;
  readonly value: unknown;
}

const remembered = new WeakMap<object, Remembered>();

/**
 * For what is too slow for every frame, such as running commands. A live picture repeats `compute` only after
 * something other than a heartbeat has happened, and each time the quiet since then has doubled, because a slow
 * application starts to listen without a line in the trace. `key` is an object of the lab's options, and has one value.
 * It is also repeated after a command, and once the learner has seen another fact.
 */
export function untilChanged<Value>(run: PictureRun, key: object, compute: (run: PictureRun) => Value): Value {
  const { world, moment } = run;
  if (moment !== "live") return compute(run);
  let link = world.simulation.trace;
  while (link !== null && ROUTINE_KINDS.has(link.line.object?.kind)) link = link.before;
  const change = link?.line;
  const quietMillis = world.simulation.now - (change?.at ?? 0);
  const doublings = quietMillis < SETTLE_MILLIS ? -1 : Math.floor(Math.log2(quietMillis / SETTLE_MILLIS));
  const known = remembered.get(key);
  const isUnchanged = known !== undefined && known.change === change && known.doublings === doublings;
  const unseenCount = run.sight.unseen.length;
  if (isUnchanged && known.unseenCount === unseenCount && known.commandCount === world.visitors)
    return known.value as Value;
  const value = compute(run);
  remembered.set(key, { change, doublings, commandCount: world.visitors, unseenCount, value });
  return value;
}
