// Runs steps in a fork of a world, for checks. Unlike the engine's functions of the same names, these appear in the
// check's replay.
import { type Fault, type Millis, trace, type TraceLine, type World } from "@workbook/engine";
import { DEFAULT_ENVIRONMENT, type Environment } from "../scenario/environment.ts";
import { type Execution, startExecution } from "../scenario/execution.ts";
import { runToEnd } from "../scenario/runner.ts";
import type { CommandResult, Seen, Step } from "../scenario/step.ts";
import { logRecording } from "./step-log.ts";

export interface Fork {
  readonly before: World;
  readonly world: World;
  /** The trace since the fork, oldest first. */
  readonly lines: readonly TraceLine[];
  /** The results of the commands, in their order. */
  readonly outputs: readonly CommandResult[];
}

/** Takes the steps in a copy of the world. */
export function fork(before: World, steps: readonly Step[]): Fork {
  const { world, results } = runLogged(before, steps);
  return { before, world, lines: trace(world, before.simulation.trace?.line.id ?? 0), outputs: results };
}

export function exec(before: World, command: string): CommandResult & { readonly world: World } {
  const { world, results } = runLogged(before, [{ command }]);
  const [result] = results;
  if (result === undefined) throw new Error("a command that has ended has a result");
  return { ...result, world };
}

export function advance(before: World, duration: { readonly for: Millis }): World {
  return runLogged(before, [{ waitMillis: duration.for }]).world;
}

export function advanceWhen(
  before: World,
  condition: (now: World) => boolean,
  limitMillis: Millis,
): { readonly world: World; readonly isReached: boolean } {
  let isReached = false;
  const until = (seen: Seen): boolean => {
    isReached = condition(seen.world);
    return isReached;
  };
  const { world } = runLogged(before, [{ until, limitMillis }]);
  return { world, isReached };
}

export function inject(before: World, fault: Fault): World {
  return runLogged(before, [fault]).world;
}

function runLogged(before: World, steps: readonly Step[]): Execution {
  const execution = runToEnd(startExecution(before, steps), CACHING_ENVIRONMENT);
  logRecording(execution);
  return execution;
}

/** The conditions of a lab often begin with the same steps. */
const CACHING_ENVIRONMENT: Environment = {
  exec: memoize(DEFAULT_ENVIRONMENT.exec),
  open: memoize(DEFAULT_ENVIRONMENT.open),
  inject: memoize(DEFAULT_ENVIRONMENT.inject),
  advance: memoize(DEFAULT_ENVIRONMENT.advance),
};

/** Runs a command in a copy of the world, and logs nothing. A drawing gets from it what a check has already observed there. */
export const observe: Environment["exec"] = CACHING_ENVIRONMENT.exec;

function memoize<Input, Result>(operation: (world: World, input: Input) => Result): typeof operation {
  const results = new WeakMap<World, Map<string, Result>>();
  return (world, input) => {
    const resultsByInput = results.get(world) ?? new Map<string, Result>();
    const key = JSON.stringify(input);
    const result = resultsByInput.get(key) ?? operation(world, input);
    results.set(world, resultsByInput.set(key, result));
    return result;
  };
}
