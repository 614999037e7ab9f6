// Caches simulation work across the schedules of a grade. They all fork one world, and are identical until their faults
// differ. A world is immutable and its future is a pure function of it, so each shared prefix is simulated only once.
import { type Siblings, siblings, type World } from "@workbook/engine";
import type { Move } from "../model/lab.ts";
import { DEFAULT_ENVIRONMENT, type Environment } from "../scenario/environment.ts";
import { startExecution } from "../scenario/execution.ts";
import { runToEnd } from "../scenario/runner.ts";

/** The time after a move, during which the world runs undisturbed. */
interface Segment {
  /** How many moves came before it. */
  readonly moves: number;
  /** Oldest first. */
  readonly snapshots: World[];
  /** Shared by all worlds that descend from the same root. */
  readonly family: Siblings;
}

const segments = new WeakMap<World, Segment>();

/** The worlds that follow from one world, keyed by the serialized move, and the number of cache hits. */
interface Fork {
  readonly results: Map<string, World>;
  found: number;
}

const forks = new WeakMap<World, Fork>();

/** After this many moves, schedules rarely still match, so caching would only use memory. */
const SHARED_MOVES_MAX = 3;

/** A fork stops caching after this many entries without a hit, because they would only slow the garbage collector. */
const MISSES_MAX = 100;

/** Advances the world to `until` without any move, starting from the latest cached snapshot. */
export function advanceCached(world: World, until: number): World {
  const segment = segmentOf(world);
  const { moves, snapshots, family } = segment;
  if (moves > SHARED_MOVES_MAX) {
    const later = family.advance(world, until);
    segments.set(later, segment);
    return later;
  }
  const index = snapshots.findLastIndex((stop) => stop.simulation.now <= until);
  const latest = snapshots[index];
  if (latest?.simulation.now === until) return latest;
  const reached = family.advance(latest ?? world, until);
  snapshots.splice(index + 1, 0, reached);
  segments.set(reached, segment);
  return reached;
}

function segmentOf(world: World): Segment {
  const cached = segments.get(world);
  if (cached !== undefined) return cached;
  const created: Segment = { moves: 0, snapshots: [], family: siblings(world) };
  segments.set(world, created);
  return created;
}

/** Lets the runner share work between schedules. */
export const SHARED_TIMELINE: Environment = {
  exec: DEFAULT_ENVIRONMENT.exec,
  open: (world, lines) => branch(world, lines, () => lines.reduce(segmentOf(world).family.open, world)),
  inject: (world, faults) => branch(world, faults, () => DEFAULT_ENVIRONMENT.inject(world, faults)),
  advance: advanceCached,
};

/** The world after the steps of a move. */
export function moved(world: World, move: Move): World {
  return runToEnd(startExecution(world, move.steps), SHARED_TIMELINE).world;
}

function branch(world: World, events: readonly unknown[], compute: () => World): World {
  if (events.length === 0) return world;
  const segment = segmentOf(world);
  if (segment.moves >= SHARED_MOVES_MAX) return beginSegment(compute(), segment);
  const key = JSON.stringify(events);
  const fork = forks.get(world) ?? { results: new Map<string, World>(), found: 0 };
  forks.set(world, fork);
  const cached = fork.results.get(key);
  if (cached !== undefined) {
    fork.found += 1;
    return cached;
  }
  const { size } = fork.results;
  if (size >= MISSES_MAX && fork.found === 0) return beginSegment(compute(), { ...segment, moves: SHARED_MOVES_MAX });
  const next = beginSegment(compute(), segment);
  fork.results.set(key, next);
  return next;
}

function beginSegment(world: World, { moves, family }: Segment): World {
  segments.set(world, { moves: moves + 1, snapshots: [], family });
  return world;
}
