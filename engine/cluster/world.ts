import type { ApiRequest, Identity } from "../api/wire.ts";
import type { ShellMemory } from "../clients/library/command.ts";
import type { FileTimes } from "../clients/library/file-times.ts";
import type { Millis } from "../foundations/kernel/process.ts";
import type { World as Simulation } from "../foundations/kernel/world.ts";
import type { SortedMap } from "../foundations/kernel/sorted-map.ts";
import type { Fault } from "./faults/fault.ts";
import type { Topology } from "./boot/topology.ts";

/** The immutable state of a simulated cluster. Keep a world to return to it later, or advance it twice to fork it. */
export interface World {
  readonly topology: Topology;
  readonly seed: number;
  readonly simulation: Simulation;
  /** The external inputs so far, newest first. With the topology and seed, they determine the whole history. */
  readonly inputs: Inputs | null;
  /** The learner's files, by absolute path. */
  readonly files: SortedMap<string, string>;
  /** The files' modification times. Absent until the first write. */
  readonly fileTimes?: FileTimes;
  /** How many writes of each background job `files` includes, by the job's command number. */
  readonly appliedWrites?: Readonly<Record<number, number>>;
  /** The state of the learner's shell: variables, functions and working directory. */
  readonly shell?: ShellMemory;
  /** How many commands and requests were ever started. */
  readonly visitors: number;
}

/** A list of inputs that shares its past with all forks. */
export interface Inputs {
  readonly input: Input;
  readonly before: Inputs | null;
}

/** An external input, with the time and step count at which it was applied. */
export type Input = { readonly at: Millis; readonly step: number } & Cause;

export type Cause =
  | { readonly kind: "command"; readonly line: string; readonly edited?: string }
  | { readonly kind: "interrupt"; readonly command: number }
  | { readonly kind: "request"; readonly request: ApiRequest; readonly as: Identity | null }
  | { readonly kind: "file"; readonly path: string; readonly text: string | null }
  | { readonly kind: "fault"; readonly fault: Fault };

/** Returns the world with the new `simulation`, and records the input that caused it. */
export function withInput(world: World, simulation: Simulation, cause: Cause): World {
  const input: Input = { ...cause, at: world.simulation.now, step: world.simulation.steps };
  return { ...world, simulation, inputs: { input, before: world.inputs } };
}

/** The inputs, oldest first. */
export function inputsOf(world: World): Input[] {
  const inputs: Input[] = [];
  for (let link = world.inputs; link !== null; link = link.before) inputs.push(link.input);
  return inputs.toReversed();
}
