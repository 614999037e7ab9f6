// The options and data of the journey drawing in a lab that lists `calls`. A call is a command such as curl, and
// causes one or more connections. reader.ts produces the data, and drawing.tsx plays the connections one after another.
// A trip is the path of one packet, and a wire is a line between two places on the map.
import type { Cover } from "../../../reading/sight.ts";
import type { JourneyOptions, Wire } from "../journey.ts";
import type { AnnotatedJourney } from "../annotations.ts";

/** A command that the drawing runs to cause traffic, and the place that its request should reach. */
export type JourneyCall = Required<JourneyOptions>["calls"][number];

export interface CallsOptions extends JourneyOptions {
  readonly calls: readonly JourneyCall[];
}

/** One connection or DNS query, with its reply. */
export interface Connection {
  /** Such as `shop → stock`, or the name in a DNS query. */
  readonly label: string;
  /** The search domain that the resolver appended to the name, if the name took several queries. */
  readonly suffix?: string | undefined;
  /** The command that caused it. */
  readonly call: string;
  /** Its packets are the picture's `trips` from the first index up to, but without, the second. */
  readonly trips: readonly [from: number, to: number];
  readonly isLookup: boolean;
  /** Whether it went as the task wants: no packet was lost, the reply is no error, and it reached the right place. */
  readonly isGood: boolean;
  /** The ids of the places that are down while it is made. */
  readonly down: readonly string[];
  /** The "?" that is drawn `at` the sender instead of the packets, until the learner has found out why they fail. */
  readonly cover?: (Cover & { readonly at: string }) | undefined;
}

/** What the reader hands to the drawing: the map, the packets of all calls, and their grouping into connections. */
export interface CallsPicture extends AnnotatedJourney {
  readonly connections: readonly Connection[];
  /** The index of the connection after which the animation stops, such as one that fails. */
  readonly lastPlayed: number;
  /** The index of the connection that stays on the map after the animation. */
  readonly shownAtEnd: number;
  /** For a shortcut A–C, a packet that goes from A through B to C is drawn as one line, without B. */
  readonly shortcuts: readonly Wire[];
  /** A packet between these `ends`, a Pod and its node, is drawn with a stop at the node's `bridge`. */
  readonly bridgeDetours: readonly { readonly ends: Wire; readonly bridge: string }[];
  /** The lab's options, with the Pods' full names. */
  readonly options: Omit<JourneyOptions, "calls">;
  /** Whether the grader has passed the run. Undefined if the cluster that is drawn has not been graded. */
  readonly isSolved?: boolean | undefined;
  /**
   * Whether a table on the map, such as an ARP cache, shows "?" because the learner has yet to print it. Labels that
   * would give its content away are then left out.
   */
  readonly hasUnreadTable?: boolean;
}

/** The connection that is playing, and how much of it has played. */
export interface CallsMoment {
  readonly index: number;
  /** From 0 to 1. */
  readonly share: number;
}

const MILLIS = { connection: 3200, lookup: 1300 };

/** How long each connection plays. DNS lookups are quicker, because they all take the same path. */
export function durationsOf({ connections, lastPlayed }: CallsPicture): readonly number[] {
  return connections.slice(0, lastPlayed + 1).map(({ isLookup }) => (isLookup ? MILLIS.lookup : MILLIS.connection));
}
