import { advance, trace, type World } from "@workbook/engine";

/** Worlds that are closer than this need none in between. */
const GAP_MILLIS = 250;
const BETWEEN_MAX = 200;

const cache = new WeakMap<World, { readonly from: World; readonly worlds: readonly World[] }>();

/**
 * Inserts a world for each moment with trace activity between two given worlds. There must be no external input between
 * neighbors.
 */
export function historyOf(worlds: readonly World[]): readonly World[] {
  return worlds.flatMap((world, index) => [...worldsBetween(worlds[index - 1] ?? world, world), world]);
}

function worldsBetween(from: World, to: World): readonly World[] {
  if (to.simulation.now - from.simulation.now <= GAP_MILLIS) return [];
  const cached = cache.get(to);
  if (cached?.from === from) return cached.worlds;
  const times = [...new Set(trace(to, from.simulation.trace?.line.id).map(({ at }) => at))].filter(
    (at) => at < to.simulation.now,
  );
  const stride = Math.ceil(times.length / BETWEEN_MAX);
  let world = from;
  const worlds = times
    .filter((_, index) => (times.length - 1 - index) % stride === 0)
    .map((until) => (world = advance(world, { until })));
  cache.set(to, { from, worlds });
  return worlds;
}
