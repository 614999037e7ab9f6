import { envelopesOf } from "../foundations/kernel/agenda.ts";
import { sharedDigestOf } from "../foundations/kernel/shared-digest.ts";
import { remove } from "../foundations/kernel/sorted-map.ts";
import type { Millis } from "../foundations/kernel/process.ts";
import { boot } from "./boot/boot.ts";
import { collected, interrupt, open, outcomeOf } from "./commands/command.ts";
import { writeFile } from "./commands/file.ts";
import { inject } from "./faults/inject.ts";
import { MAILBOX, send } from "./commands/request.ts";
import { advance, advanceWhen } from "./time.ts";
import type { Topology } from "./boot/topology.ts";
import { type Input, inputsOf, type World } from "./world.ts";

/** The engine whose behaviour a recording relies on; a change of behaviour is a change of version. */
export const ENGINE_VERSION = "0.12.0";

/** The seed and inputs of a world. Replaying them gives the same world. */
export interface Recording {
  readonly engineVersion: string;
  readonly topology: Topology;
  readonly seed: number;
  readonly inputs: readonly Input[];
  /** Where the recording ends. */
  readonly steps: number;
  readonly now: number;
}

/** Returns the recording that reproduces this world. */
export function record(world: World): Recording {
  const { topology, seed, simulation } = world;
  const { steps, now } = simulation;
  return { engineVersion: ENGINE_VERSION, topology, seed, inputs: inputsOf(world), steps, now };
}

/** Runs a recording again. */
export function replay(recording: Recording): World {
  let reached = boot(recording.topology, { seed: recording.seed });
  for (const world of resume(reached, recording)) reached = world;
  return reached;
}

/** The part of a recording that follows a given world. Without `engineVersion` it is taken to come from this engine. */
type History = Pick<Recording, "inputs" | "steps" | "now"> & { readonly engineVersion?: string | undefined };

/** Whether a command had ended, in the recorded run, before the input `next` (or before the end, if there is none). */
type HadEnded = (command: Input, next: Input | undefined) => boolean;

/** A recording does not say when commands ended, so assume a terminal: one command at a time, and edits between them. */
const asInTerminal: HadEnded = (_, next) => next?.kind === "command" || next?.kind === "file";

/** How long an input waits for a command that takes longer than it did in the recorded run. */
const OVERRUN_MILLIS_MAX: Millis = 60_000;

interface RunningCommand {
  readonly command: number;
  readonly input: Input;
}

/**
 * Continues a world with a history. Yields the worlds right before and right after each input, then the final one.
 *
 * Step counts place each input exactly, but only on the engine and starting world that recorded them. Once they do not
 * fit, each input is applied at its recorded time instead, after the commands that had ended by then.
 */
export function* resume(start: World, history: History, hadEnded: HadEnded = asInTerminal): Generator<World, void> {
  const { inputs, steps, now, engineVersion = ENGINE_VERSION } = history;
  const delay = Math.max(0, start.simulation.now - (inputs[0]?.at ?? now));
  let isExact = engineVersion === ENGINE_VERSION && delay === 0;
  let world = start;
  let running: readonly RunningCommand[] = [];
  for (const input of [...inputs, undefined]) {
    const { at, step } = input ?? { at: now, step: steps };
    world = advance(world, { until: at + delay - 1 });
    const exact: World | undefined = isExact ? atStep(world, at, step) : undefined;
    isExact = exact !== undefined;
    const awaited = running.filter((candidate) => hadEnded(candidate.input, input));
    const reached = exact ?? afterCommands(advance(world, { until: at + delay }), awaited);
    world = running.reduce((next, { command }) => collected(next, command), reached);
    yield world;
    if (input === undefined) return;
    running = running.filter(({ command }) => !hasEnded(reached, command));
    world = apply(world, isExact ? input : retargetInterrupt(input, running));
    yield world;
    if (input.kind === "command") running = [...running, { command: world.visitors, input }];
  }
}

/** The world after exactly `step` steps, if that point lies in the millisecond `at`. Everything earlier has already run. */
function atStep(start: World, at: Millis, step: number): World | undefined {
  let world = start;
  while (world.simulation.steps < step && world.simulation.agenda?.envelope.at === at)
    world = advance(world, { steps: 1 });
  if (world.simulation.steps !== step || world.simulation.now > at) return undefined;
  return { ...world, simulation: { ...world.simulation, now: at } };
}

/** Waits for each command to end. One that does not, such as a watch, is left running and costs no time. */
function afterCommands(start: World, awaited: readonly RunningCommand[]): World {
  return awaited.reduce((world, { command }) => {
    const waited = advanceWhen(world, (next) => hasEnded(next, command), OVERRUN_MILLIS_MAX);
    return waited.isReached ? waited.world : world;
  }, start);
}

function hasEnded(world: World, command: number): boolean {
  return outcomeOf(world, command).exitCode !== undefined;
}

/** Command numbers shift when a lab's set-up changes. Ctrl-C then goes to the newest running command. */
function retargetInterrupt(input: Input, running: readonly RunningCommand[]): Input {
  if (input.kind !== "interrupt" || running.some(({ command }) => command === input.command)) return input;
  return { ...input, command: running.at(-1)?.command ?? input.command };
}

function apply(world: World, input: Input): World {
  switch (input.kind) {
    case "command":
      return open(world, input.line, input.edited === undefined ? {} : { edited: input.edited }).world;
    case "interrupt":
      return interrupt(world, input.command);
    case "request":
      return send(world, input.request, input.as).world;
    case "file":
      return writeFile(world, input.path, input.text);
    case "fault":
      return inject(world, input.fault);
  }
}

/** Hashes the whole simulation state. Equal histories give equal digests on every machine. */
export function digest(world: World): string {
  const { simulation } = world;
  const residents = remove(simulation.residents, MAILBOX);
  return sharedDigestOf({ ...simulation, residents, agenda: envelopesOf(simulation.agenda), accesses: undefined });
}
