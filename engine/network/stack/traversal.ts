// The state of a packet's traversal of the network, and the record of its hops. Each layer of the stack queues the next
// move, and `journey.ts` executes it.
import { uint32At } from "../../foundations/kernel/prng.ts";
import type { Millis } from "../../foundations/kernel/process.ts";
import type { Chain, LinkEnd, Fabric, NetNamespace, TableName, Tuple } from "./fabric.ts";
import type { EthernetFrame, Packet } from "./frame.ts";

/** One step of a packet, with the row of the table that decided it. */
export interface Hop {
  /** The namespace, and the device where there is one. */
  readonly space: string;
  readonly device: string;
  readonly step: TraversalStep;
  readonly frame?: EthernetFrame;
  readonly packet?: Packet;
  /** The packet afterwards, where the step has changed it. */
  readonly after?: Packet;
  readonly decision: Decision;
  /** The row as the table's own tool prints it. */
  readonly row?: string;
  /** The netfilter table and the chains that led to that rule: `nat PREROUTING > KUBE-SERVICES`. */
  readonly chains?: string;
  /** Set if a NetworkPolicy dropped the packet. */
  readonly isolates?: NonNullable<Chain["isolates"]>;
  /** Time since the first packet was sent. */
  readonly micros: number;
}

export type Hook = "PREROUTING" | "INPUT" | "FORWARD" | "OUTPUT" | "POSTROUTING";

/** `out` and `in` are what a capture on the device sees; the hooks are those of netfilter. */
export type TraversalStep = "out" | "in" | "bridge" | "neighbour" | "route" | "process" | Hook;

export type Decision =
  | "sent"
  | "received"
  | "learned"
  | "forwarded"
  | "flooded"
  | "filtered"
  | "found"
  | "asked"
  | "missing"
  | "accepted"
  | "translated"
  | "dropped"
  | "delivered";

/** What comes next: a frame leaves a device, arrives at one, or goes up from it to ARP and IP; a packet leaves a process. */
export type PacketMove =
  | (FrameAtDevice & { readonly kind: "transmit" | "arrive" | "take-up" })
  | { readonly kind: "send"; readonly space: string; readonly packet: Packet; readonly device?: string | undefined };

export interface FrameAtDevice {
  readonly space: string;
  readonly device: string;
  readonly frame: EthernetFrame;
}

/** The mutable state of one traversal. */
export interface PacketTraversal {
  fabric: Fabric;
  readonly now: Millis;
  readonly hops: Hop[];
  readonly moves: PacketMove[];
  /** Packets that wait for an ARP reply. */
  waiting: readonly QueuedPacket[];
  /** Packets that were delivered to a process or to the kernel. */
  readonly received: ReceivedPacket[];
  /** The IP addresses that frames between hosts were sent to. Their hosts may be missing from `fabric`. */
  readonly sought: string[];
  micros: number;
  /** The random seed. `draws` and `choices` count the numbers taken from its two streams. */
  readonly chance: number;
  draws: number;
  choices: number;
  /** The conntrack entries that this traversal created. An entry is removed unless its packet passes the last hook. */
  readonly opened: { readonly space: string; readonly key: string; isConfirmed: boolean }[];
  /** Sockets that an earlier traversal opened. */
  readonly sockets: Tuple[];
  /** The tables that this traversal has copied and may change in place. */
  readonly copied: Set<object>;
  /** A cache of the devices on each link, and of all subinterfaces. Packets never change them. */
  wiring?: { readonly ends: ReadonlyMap<string, readonly LinkEnd[]>; readonly subinterfaces: readonly LinkEnd[] };
  /** Set when the traversal tests a path instead of making a connection. */
  trial?: PathTrial;
}

/** A test of a path. It assumes that a process listens at the destination. */
export interface PathTrial {
  /** The endpoint (`ip:port`) that load balancing selects. */
  readonly endpoint: string;
  /** The packets belong to a connection that is already open. */
  readonly isEstablished: boolean;
}

export interface ReceivedPacket {
  readonly space: string;
  readonly packet: Packet;
  readonly micros: number;
}

export interface QueuedPacket {
  readonly space: string;
  readonly device: string;
  readonly nextHop: string;
  readonly packet: Packet;
  readonly requests: number;
}

export function beginTraversal(
  fabric: Fabric,
  { now, chance }: { readonly now: Millis; readonly chance: number },
): PacketTraversal {
  const empty = { hops: [], moves: [], waiting: [], received: [], sought: [], micros: 0, draws: 0 };
  return { fabric, now, chance, ...empty, choices: 0, opened: [], sockets: [], copied: new Set() };
}

export function nextRandom(traversal: PacketTraversal): number {
  return uint32At(traversal.chance, traversal.draws++);
}

/** A random number for load balancing. It has its own stream, so that the choice does not depend on how many steps ARP needed. */
export function nextBalancingRandom(traversal: PacketTraversal): number {
  return uint32At(~traversal.chance, traversal.choices++);
}

export function wiringOf(traversal: PacketTraversal): NonNullable<PacketTraversal["wiring"]> {
  if (traversal.wiring !== undefined) return traversal.wiring;
  const ends = new Map<string, LinkEnd[]>();
  const subinterfaces: LinkEnd[] = [];
  for (const [space, { devices }] of Object.entries(traversal.fabric.spaces))
    for (const [name, device] of Object.entries(devices)) {
      const end = { space, name, device };
      if (device.parent !== undefined) subinterfaces.push(end);
      if (device.wire !== undefined) ends.set(device.wire, [...(ends.get(device.wire) ?? []), end]);
    }
  traversal.wiring = { ends, subinterfaces };
  return traversal.wiring;
}

/** Adds a packet to a counter. */
export function countPacket(traversal: PacketTraversal, space: string, key: string, bytes: number): void {
  const before = namespaceIn(traversal, space).hits[key];
  tableIn(traversal, space, "hits")[key] = { packets: (before?.packets ?? 0) + 1, bytes: (before?.bytes ?? 0) + bytes };
}

/** Keeps `hop` itself, because copying it would cost more than the step that it records. */
export function recordHop(traversal: PacketTraversal, hop: Omit<Hop, "micros">): void {
  traversal.hops.push(Object.assign(hop, { micros: traversal.micros }));
}

export function namespaceIn({ fabric }: PacketTraversal, id: string): NetNamespace {
  const space = fabric.spaces[id];
  if (space === undefined) throw new Error(`no network namespace ${id}`);
  return space;
}

/** Sets rows of a table. An undefined row is deleted. */
export function putRows<Name extends TableName>(
  traversal: PacketTraversal,
  { space, table }: { readonly space: string; readonly table: Name },
  rows: Readonly<Record<string, NetNamespace[Name][string] | undefined>>,
): void {
  const target = tableIn(traversal, space, table);
  for (const key in rows)
    if (rows[key] === undefined) delete target[key];
    else target[key] = rows[key];
}

function tableIn(traversal: PacketTraversal, space: string, table: TableName): Record<string, unknown> {
  const spaces = writable(traversal, traversal.fabric.spaces);
  if (spaces !== traversal.fabric.spaces) traversal.fabric = { spaces: spaces as Fabric["spaces"] };
  const netns = (spaces[space] = writable(traversal, namespaceIn(traversal, space)));
  return (netns[table] = writable(traversal, netns[table] as object));
}

/** Copies an object on the traversal's first write to it. */
function writable({ copied }: PacketTraversal, original: object): Record<string, unknown> {
  if (copied.has(original)) return original as Record<string, unknown>;
  const copy = { ...original };
  copied.add(copy);
  return copy;
}
