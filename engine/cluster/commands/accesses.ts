// What a command line has read and written, whatever its text was.
import { isEqual } from "../../api/semantic-equal.ts";
import type { ShellMemory } from "../../clients/library/command.ts";
import type { CommandState } from "../../clients/library/command-state.ts";
import type { Access } from "../../foundations/kernel/access-log.ts";
import { forEachDifference } from "../../foundations/kernel/difference.ts";
import { get } from "../../foundations/kernel/sorted-map.ts";
import type { World } from "../world.ts";
import { stateOf } from "./command.ts";
import { addressOf } from "./jobs.ts";

export interface CommandAccesses {
  readonly reads: readonly Access[];
  /** Without what it has created and deleted again, such as the Pod of `kubectl run --rm`. */
  readonly writes: readonly Access[];
  readonly tries: readonly Access[];
  /** Whether it set out to write, but was refused or found nothing to change. */
  readonly hasOnlyTried: boolean;
  /** The shell in which it began. */
  readonly shell: ShellMemory | undefined;
  /** Whether later lines find another shell, directory, variable or job. */
  readonly changesShell: boolean;
  readonly isJob: boolean;
  /** The words of the line's program that waits now. */
  readonly waitingProgram: readonly string[] | undefined;
  /** Whether it and its jobs have ended. */
  readonly isComplete: boolean;
}

/** Any kubectl command may refresh its discovery cache, and create the directories for it. */
const DISCOVERY_CACHE = /\/\.kube(?:$|\/cache\b)/;

/** The accesses of a command and of its background jobs so far. */
export function accessesOf(world: World, command: number): CommandAccesses {
  const state = stateOf(world, command);
  const { jobs = [], settings, memory = settings?.memory } = state ?? {};
  const all = [command, ...jobs].flatMap((pid) => [
    ...(get(world.simulation.accesses.lists, addressOf(pid)) ?? []),
    ...listFileWrites(stateOf(world, pid)),
  ]);
  const writes = all.filter(({ how, name }) => how !== "read" && how !== "tried" && !DISCOVERY_CACHE.test(name));
  const tries = all.filter(({ how }) => how === "tried");
  const isJob = settings?.job !== undefined;
  return {
    reads: all.filter(({ how }) => how === "read"),
    writes: withoutTemporary(writes),
    tries,
    hasOnlyTried: writes.length === 0 && tries.length > 0,
    isJob,
    waitingProgram: state?.waitingFor?.asker,
    isComplete: [command, ...jobs].every((pid) => stateOf(world, pid)?.exitCode !== undefined),
    shell: settings?.memory,
    changesShell: jobs.length > 0 || (!isJob && !isEqual(lastingPartOf(settings?.memory), lastingPartOf(memory))),
  };
}

function listFileWrites(state: CommandState | undefined): readonly Access[] {
  if (state === undefined) return [];
  const { settings, files, writes = [], memory } = state;
  // Beside other commands, its copy of the files has their writes too.
  const isOwn = (path: string): boolean =>
    state.peers === undefined || writes.some(({ change }) => `${path}/`.startsWith(`${change.path}/`));
  const found: Access[] = [];
  forEachDifference(settings.files, files, (name, old, text) => {
    const how = old === undefined ? "created" : "changed";
    if (isOwn(name)) found.push({ how: text === undefined ? "deleted" : how, place: "laptop", name });
  });
  const modes = new Map(settings.memory?.modes);
  for (const [name, mode] of memory?.modes ?? [])
    if (modes.get(name) !== mode) found.push({ how: "changed", place: "laptop", name });
  return found;
}

function withoutTemporary(writes: readonly Access[]): readonly Access[] {
  const first = new Map(writes.toReversed().map(({ name, how }) => [name, how]));
  const last = new Map(writes.map(({ name, how }) => [name, how]));
  return writes.filter(({ name }) => first.get(name) !== "created" || last.get(name) !== "deleted");
}

/** The shell sets these after every command. */
const AUTOMATIC_VARIABLES: ReadonlySet<string> = new Set(["_", "PIPESTATUS"]);

function lastingPartOf(memory: Partial<ShellMemory> = {}): unknown {
  const {
    variables = {},
    others = [],
    exported = [],
    functions = [],
    workingDirectory = "/home/learner",
    inside,
    options,
  } = memory;
  const assigned = [...Object.entries(variables), ...others].filter(([name]) => !AUTOMATIC_VARIABLES.has(name));
  return [assigned, exported, functions, workingDirectory, inside, options];
}
