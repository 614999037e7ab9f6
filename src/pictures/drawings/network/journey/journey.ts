// The data and options of the journey drawing, which shows packets traveling across a map of network namespaces. The
// map consists of places and the wires between them. A trip is the path of one packet, and a beat is one event on it.
import type { PictureOptions } from "@workbook/labs";

/** What a lab or figure writes under `picture`. README.md describes each option. */
export type JourneyOptions = PictureOptions["journey"];
export type PlaceOptions = Required<JourneyOptions>["map"][number];
/** A box beside a place that shows what it knows, such as a route. */
export type TableOptions = Required<JourneyOptions>["tables"][number];
/** A fact about the setup that is written on the map. */
export type SignOptions = Required<JourneyOptions>["signs"][number];
/** A dashed outline around something that the task is about. */
export type GoalOptions = Required<JourneyOptions>["goals"][number];
/** A firewall on a wire. */
export type WallOptions = Required<JourneyOptions>["walls"][number];

export interface Journey {
  readonly places: readonly Place[];
  readonly wires: readonly Wire[];
  readonly trips: readonly Trip[];
}

/** A column and a row of the map's grid. */
export type Cell = PlaceOptions["at"];

export type PlaceIcon = Required<PlaceOptions>["icon"];

/** A point on the map, usually a network namespace such as a Pod, a node or a router. */
export interface Place {
  readonly id: string;
  readonly name: string;
  /** Drawn instead of its name. */
  readonly label?: string | undefined;
  readonly at: Cell;
  readonly icon: PlaceIcon;
  /** Its IP address, or the interface's name if it is a bridge. */
  readonly address: string;
  /** The name of the node that it is drawn inside, or an empty string. */
  readonly node: string;
  /** Whether it is disconnected from the network. */
  readonly isDown: boolean;
}

/** A line between two places, given by their ids. */
export type Wire = readonly [from: string, to: string];

export type AddressSide = "source" | "destination";

export type Addresses = Readonly<Record<AddressSide, string>>;

/** One packet, from its sender to its end. Its addresses are those with which it is sent. */
export interface Trip extends Addresses {
  /** `query` is a DNS query, `error` an ICMP error, and `data` a packet after the handshake. */
  readonly kind: "request" | "reply" | "ping" | "query" | "arp" | "arpReply" | "refusal" | "error" | "data";
  /** Whether it travels back toward the client. */
  readonly isReturn: boolean;
  /** The id of its sender's place. */
  readonly start: string;
  readonly beats: readonly Beat[];
  /** The text that is written on it, such as the name in a DNS query. */
  readonly says?: string | undefined;
  /** The name of the setting that keeps NAT from rewriting its source, such as `externalTrafficPolicy: Local`. */
  readonly sourceKeptBy?: string | undefined;
  /** It arrives, but with an error, or in a way that the task does not want. */
  readonly isUnwanted?: boolean;
}

/** How a packet's path ends: it arrives, or the reason why it does not. */
export type TripOutcome =
  | "arrived"
  | "refused"
  /** A reply comes from an address that the client has not called. */
  | "unexpected"
  | "noRoute"
  | "noNeighbor"
  | "tooLarge"
  /** The Service allows only Pods on this node, which has none. */
  | "noLocalPod"
  | "noEndpoints"
  /** The kernel rejects its source address, as with `rp_filter`. */
  | "badSource"
  | "wrongMac"
  | "notForwarded"
  | "filtered"
  /** A VXLAN device does not know to which host the frame must go. */
  | "noPort"
  | "noTunnelEnd"
  | "tunnelLoop"
  /** It goes to a place that is not drawn. */
  | "leftMap"
  /** Any other reason. */
  | "dropped";

/** One event of a trip. */
export type Beat = Move | Read | Rewrite | Wrap | Unwrap | Ask | End;

interface AtPlace {
  /** The id of the place where the packet is after the event. */
  readonly at: string;
}

/** The packet travels along a wire. */
interface Move extends AtPlace {
  readonly kind: "move";
  readonly from: string;
  /** The ids of the other places to which a bridge floods it. */
  readonly copies: readonly string[];
  /** Whether it travels through a tunnel, inside another packet. */
  readonly isWrapped: boolean;
}

/** The place consults one of its tables. */
interface Read extends AtPlace {
  readonly kind: "read";
  /** Its index in the option `tables`. */
  readonly table: number;
}

/** NAT replaces one of the packet's addresses with `value`. */
interface Rewrite extends AtPlace {
  readonly kind: "rewrite";
  readonly side: AddressSide;
  readonly value: string;
}

/** The packet enters a tunnel, inside a packet with the `outer` addresses. */
interface Wrap extends AtPlace {
  readonly kind: "wrap";
  readonly outer: Addresses;
}

/** The packet leaves a tunnel. */
interface Unwrap extends AtPlace {
  readonly kind: "unwrap";
}

/** The place asks for a neighbor by ARP, and gets no reply. */
interface Ask extends AtPlace {
  readonly kind: "ask";
  /** The neighbor's name, or the address if nothing has it. */
  readonly neighbor: string;
}

interface End extends AtPlace {
  readonly kind: "end";
  readonly outcome: TripOutcome;
  /** The limit that a `tooLarge` packet has exceeded, and otherwise empty. */
  readonly mtu: string;
}

/** Removes a port or a prefix length. */
export function ipOf(address: string): string {
  return address.replace(/[:/]\d+$/, "");
}

/** A packet's source or destination, after NAT. */
export function finalAddress(trip: Trip, side: AddressSide): string {
  const rewrites = trip.beats.filter((beat) => beat.kind === "rewrite");
  return rewrites.findLast((rewrite) => rewrite.side === side)?.value ?? trip[side];
}

/** Finds the packet that opens a connection or lookup: the first one from the client that is not ARP. */
export function requestAmong(trips: readonly Trip[]): Trip | undefined {
  return trips.find(({ kind, isReturn }) => kind !== "arp" && !isReturn);
}
