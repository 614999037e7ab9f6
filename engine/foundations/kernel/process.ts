import type { AccessEffect } from "./access-log.ts";
import type { Rule } from "./fabric-rule.ts";
import type { Note } from "./note.ts";
import type { Prng } from "./prng.ts";
import type { SortedMap } from "./sorted-map.ts";

/** Milliseconds of virtual time since boot: an integer. */
export type Millis = number;

/** Where a process lives: `host/process`, for example `worker-1/kubelet`. The host stands before the first slash. */
export type Address = string;

/**
 * The only contract between a component and time.
 *
 * `start` makes the state that the component has when its machine boots. `step` takes one message and answers with the
 * next state and with what shall happen outside; it may know nothing but its arguments. State and messages are plain
 * immutable data: no closures, no promises, nothing that cannot be compared and stored.
 */
export interface Process<State, Message> {
  readonly name: string;
  start(birth: Birth): Outcome<State>;
  step(state: State, message: Message, moment: Moment): Outcome<State>;
  /** What is left of the state when the process is killed and started again: its disk. Nothing, when absent. */
  restart?(state: State, birth: Birth): Outcome<State>;
  /** What its machine still does for it when it is killed: connections that it held are closed, and the other ends hear of it. */
  closing?(state: State): readonly Effect[];
  /** What it has written to its machine's journal. */
  journal?(state: State): readonly JournalEntry[];
  /** After a `witness` effect: takes note of the other processes. */
  witness?(state: State, sight: Sight): State;
}

/** All processes, as they are at each multiple of the witness's period from `from` to `until`, before the steps of that time. */
export interface Sight {
  readonly from: Millis;
  readonly until: Millis;
  readonly residents: SortedMap<
    Address,
    { readonly program: string; readonly state: unknown; readonly condition: string }
  >;
}

/** What a process is told when it starts. */
export interface Birth {
  readonly self: Address;
  readonly now: Millis;
  /** The component's own stream of chance; keep it in the state. */
  readonly prng: Prng;
  /** Settings from the topology, as the component's room defines them. */
  readonly settings: unknown;
  /** The date of boot, in milliseconds since 1970: `epochMillis + now` is the time that an object shows. */
  readonly epochMillis: number;
}

/** The circumstances of one step: all that a process may know about a message besides its content. */
export interface Moment {
  readonly now: Millis;
  readonly self: Address;
  readonly from: Address;
  readonly epochMillis: number;
  /** How often the world was disturbed so far: see `attend`. */
  readonly disturbances: number;
}

export interface Outcome<State> {
  readonly state: State;
  readonly effects: readonly Effect[];
}

export type Effect =
  | AccessEffect
  /** Delivers `message` after the latency of the link, plus `delayMillis`. Order between two addresses is kept for equal delays. */
  | { readonly kind: "send"; readonly to: Address; readonly message: unknown; readonly delayMillis?: Millis }
  /** Delivers `{ kind: "wake", key }` to the process itself at `at`; a wake with the same key replaces the earlier one. */
  | { readonly kind: "wake"; readonly key: string; readonly at: Millis }
  /** Takes a wake back. */
  | { readonly kind: "cancel"; readonly key: string }
  /** A line of the trace, for people. What is sent after it in the same step has it as its cause. */
  | { readonly kind: "note"; readonly note: Note }
  /** Starts a process of the named program on an address of its own. With `ifAbsent`, a process that is there already stays as it is. */
  | {
      readonly kind: "spawn";
      readonly address: Address;
      readonly program: string;
      readonly settings: unknown;
      readonly ifAbsent?: true;
    }
  /** Ends the process itself; its state is forgotten. */
  | { readonly kind: "exit" }
  /** The process dies of what the note tells, as when it is killed: its disk stays. */
  | { readonly kind: "crash"; readonly note: Note }
  /**
   * From now on, for as long as it lives, the process hears `Disturbed` whenever a fault touches the world. It is for components whose exchanges have a closed
   * form while nothing goes wrong, such as heartbeats: they take no step until something could change them.
   */
  | { readonly kind: "attend" }
  /** Makes the process the world's only witness: see `witness.ts`. */
  | { readonly kind: "witness"; readonly everyMillis: Millis }
  /** Asks the operating system about the processes of its own machine; answered at once by `Surveyed`. */
  | { readonly kind: "survey"; readonly id: number }
  /** Replaces the fabric's rules of one group: a machine's firewall decides which connections between processes get through. */
  | { readonly kind: "firewall"; readonly id: string; readonly rules: readonly Omit<Rule, "id">[] }
  /** What a service manager does with another process of its machine: stops or kills it, starts it again with what its disk kept, or sees it fail as soon as it is started. */
  | {
      readonly kind: "service";
      readonly name: string;
      readonly to: "stopped" | "killed" | "running" | "failed";
      /** Settings that replace those of the same name, from this start on. */
      readonly settings?: object;
      /** `lost`: the process starts without what its disk kept. */
      readonly disk?: "lost";
    };

/** Told to those who attend: a process was killed, started, frozen or woken, or a rule of the fabric came or went. */
export interface Disturbed {
  readonly kind: "disturbed";
  /** When that was: one who was frozen hears of it later. */
  readonly at: Millis;
  /** From now on chance decides about deliveries, or a clock runs wrong: nothing can be told ahead. */
  readonly isLasting: boolean;
}

/** What the operating system knows about the processes of a machine. */
export interface Surveyed {
  readonly kind: "surveyed";
  readonly id: number;
  readonly neighbours: readonly Neighbour[];
}

/** A process of the same machine. */
export interface Neighbour {
  /** What stands after the slash of its address. */
  readonly name: string;
  readonly isRunning: boolean;
  /** Its starts and ends since boot, oldest first. */
  readonly history: readonly { readonly at: Millis; readonly reason: string }[];
  readonly journal?: readonly JournalEntry[] | undefined;
}

/** An event and its values. The reader of the journal has the words for it. */
export type JournalEntry = readonly [at: Millis, event: string, ...values: string[]];

/** Delivered when a wake is due. */
export interface Wake {
  readonly kind: "wake";
  readonly key: string;
}

/** Delivered to the sender when nothing listens at the address: the connection is refused. */
export interface Refused {
  readonly kind: "refused";
  readonly to: Address;
  readonly message: unknown;
  /** The connection attempt got no reply at all. */
  readonly isTimeout?: true;
}

/** The host of an address: what stands before the first slash. */
export function hostOf(address: Address): string {
  const slash = address.indexOf("/");
  return slash < 0 ? address : address.slice(0, slash);
}
