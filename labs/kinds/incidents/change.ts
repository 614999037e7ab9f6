// What was done to the cluster of an incident before its ticket.
import { AREAS, type CauseSpec, type CauseText } from "./catalog.ts";

/** A cause with its placeholders replaced. */
export interface Cause extends CauseSpec {
  readonly number: number;
  readonly text: CauseText;
  /** If Flux delivers the change, `solution` reverts its commit, and this is the repair with kubectl. */
  readonly manualSolution?: readonly string[];
}

export interface Change {
  /** An `exposure` brings an earlier cause to light, and has no commands if growing load does that. A `distraction` looks like a fault, and a `routine` is everyday work. */
  readonly role: "cause" | "exposure" | "distraction" | "routine";
  readonly commands: readonly string[];
  /** Where they begin in the lab's `setUp`. One pause follows them. */
  readonly index: number;
  readonly description: string;
  /** The number of the cause that it is or exposes. */
  readonly cause?: number;
  /** The field manager of the team that made it. Absent if the cluster has no past. */
  readonly by?: string;
  /** The name of the routine that it is. */
  readonly routine?: string;
  /** The subject of its commit, if Flux delivers it. */
  readonly subject?: string;
}

export type UnplacedChange = Omit<Change, "index">;

export interface History {
  /** Oldest first. */
  readonly changes: readonly Change[];
  readonly setUp: readonly string[];
}

const WAIT_SECONDS = 15;

/** The last lines of every set-up, in which the symptom appears. */
export function waitForTicket(causes: readonly Cause[], extraSeconds = 0): readonly string[] {
  return [
    `sleep ${extraSeconds + Math.max(...causes.map(({ waitSeconds = WAIT_SECONDS }) => waitSeconds))}`,
    "history -c",
  ];
}

/** Such a cause may keep any new Pod from running. */
export function isClusterWide({ area }: CauseSpec): boolean {
  return AREAS.indexOf(area) >= AREAS.indexOf("scheduling");
}

/** An explanation refers to the change, so it begins with it. */
export function explanationOf({ text }: Cause): string {
  return `${text.change}\n\n${text.explanation.trim()}`;
}

/** A cause together with whatever exposes it. */
export function wholeChangeOf({ change, exposedBy = [], number, text }: Cause): UnplacedChange {
  const description = text.exposedBy === undefined ? text.change : `${text.change} ${text.exposedBy}`;
  return { role: "cause", commands: [...change, ...exposedBy], description, cause: number };
}
