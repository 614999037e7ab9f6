import type { AccessLog } from "./access-log.ts";
import type { Agenda, Envelope } from "./agenda.ts";
import type { Clocks } from "./clock.ts";
import type { Rule } from "./fabric-rule.ts";
import type { Latencies } from "./fabric.ts";
import { invariant } from "./invariant.ts";
import type { Address, Millis, Process } from "./process.ts";
import type { SortedMap } from "./sorted-map.ts";
import type { Trace } from "./trace.ts";

/** Everything there is: one immutable value. Keeping it is a bookmark, using it twice is a fork. */
export interface World {
  readonly seed: number;
  /** The date of boot, in milliseconds since 1970. */
  readonly epochMillis: number;
  readonly now: Millis;
  /** How many envelopes were ever sent; ties in time break by this order. */
  readonly sent: number;
  /** How many steps were taken. */
  readonly steps: number;
  /** How many steps were taken when the present moment began. */
  readonly momentBegan: number;
  readonly agenda: Agenda;
  readonly residents: SortedMap<Address, Resident>;
  /** The order number of the wake that counts, by address and key; an older one with the same key is void. */
  readonly wakes: SortedMap<string, number>;
  /** What the fabric does to messages, first match first. */
  readonly rules: readonly Rule[];
  /** When the last message of each slow line arrives, by receiver and sender. */
  readonly lines: SortedMap<Address, SortedMap<Address, Millis>>;
  /** What waits for a line that is cut to be whole again, in the order in which it was sent. */
  readonly stranded: readonly Envelope[];
  readonly latencies: Latencies;
  /** The clocks that are wrong, by host. */
  readonly clocks: Clocks;
  /** Who hears of disturbances; the value is the life that asked. */
  readonly attending: SortedMap<Address, number>;
  readonly disturbances: number;
  readonly trace: Trace | null;
  readonly accesses: AccessLog;
  /** Absent unless a process has asked to see the others. */
  readonly witness?: { readonly address: Address; readonly everyMillis: Millis };
}

/** A process at its address. */
export interface Resident {
  readonly program: string;
  readonly settings: unknown;
  readonly state: unknown;
  /** Counts the starts; wakes of an earlier life are void. */
  readonly life: number;
  readonly condition: "running" | "stopped" | "paused";
  /** What arrived while it was paused, oldest first. */
  readonly held: readonly Envelope[];
}

/** The programs by name: the code, which is never part of a world. */
export type Programs = ReadonlyMap<string, Process<unknown, unknown>>;

/** A world in which nothing lives yet. */
export function emptyWorld(seed: number, epochMillis: number): World {
  return {
    seed,
    epochMillis,
    now: 0,
    sent: 0,
    steps: 0,
    momentBegan: 0,
    agenda: null,
    residents: null,
    wakes: null,
    rules: [],
    lines: null,
    stranded: [],
    latencies: null,
    clocks: null,
    attending: null,
    disturbances: 0,
    trace: null,
    accesses: { lists: null },
  };
}

/** When the next thing happens, or undefined when nothing is to come. */
export function nextAt(world: World): Millis | undefined {
  return world.agenda?.envelope.at;
}

/** The program of that name. */
export function programOf(programs: Programs, name: string): Process<unknown, unknown> {
  const program = programs.get(name);
  invariant(program !== undefined, `the program ${name} is registered`);
  return program;
}
