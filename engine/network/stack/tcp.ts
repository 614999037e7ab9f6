// The segments of an open TCP connection: a request, a response and the close. After RFC 9293, with path MTU discovery after RFC 1191.
// Not modelled: sequence numbers, windows, retransmission after a loss, segmentation offload.
import { isSameTuple, reverseTuple, tupleOf } from "./conntrack.ts";
import type { Tuple } from "./fabric.ts";
import { headerBytes, type Packet, packetOf } from "./frame.ts";
import { send } from "./journey.ts";
import { routeTo } from "./routing.ts";
import { namespaceIn, type PacketTraversal } from "./traversal.ts";

/** One end of a connection. Its tuple describes the packets that it sends. */
export interface Socket {
  readonly space: string;
  readonly tuple: Tuple;
}

export interface Payload {
  readonly bytes: number;
  /** How tcpdump decodes it. */
  readonly summary?: string;
  readonly text?: string;
}

/** The most segments that are simulated for one payload. */
const SEGMENTS_MAX = 16;

/** The packet that a socket sends. */
export function segmentFrom({ tuple }: Socket, flags: string, { bytes, ...content }: Payload = { bytes: 0 }): Packet {
  const { protocol, source, destination, sourcePort, destinationPort } = tuple;
  const ports = { sourcePort, destinationPort, ...content };
  return protocol === "tcp"
    ? packetOf({ source, destination, isWhole: true }, { protocol, flags, ...ports }, bytes)
    : packetOf({ source, destination }, { protocol: "udp", ...ports }, bytes);
}

/** Sends one packet. The result says whether it reached the other socket, or the MTU that a router reported instead. */
export function transmit(
  traversal: PacketTraversal,
  [from, to]: readonly [Socket, Socket],
  packet: Packet,
): boolean | number {
  const before = traversal.received.length;
  send(traversal, from.space, packet);
  for (const { space, packet: received } of traversal.received.slice(before)) {
    const { body } = received;
    if (body.protocol !== "icmp" && space === to.space && isSameTuple(tupleOf(received), reverseTuple(to.tuple)))
      return true;
    if (space === from.space && "mtu" in body) return body.mtu ?? false;
  }
  return false;
}

function mtuOf(traversal: PacketTraversal, { space, tuple }: Socket): number {
  const netns = namespaceIn(traversal, space);
  return netns.devices[routeTo(netns, tuple.destination)?.device ?? "lo"]?.mtu ?? 0;
}

/** Sends a payload in segments that fit both ends' MTUs, as the MSS option arranges; false if a segment or its acknowledgement is lost. */
export function stream(traversal: PacketTraversal, [from, to]: readonly [Socket, Socket], payload: Payload): boolean {
  const overhead = headerBytes(segmentFrom(from, ".").body);
  let mtu = Math.min(mtuOf(traversal, from), mtuOf(traversal, to));
  let remaining = payload.bytes;
  for (let count = 0; remaining > 0 && count < SEGMENTS_MAX; count++) {
    const bytes = Math.min(remaining, mtu - overhead);
    const sent = payload.bytes - remaining;
    const text = payload.text?.slice(sent, sent + bytes);
    const part = { ...(sent === 0 && payload), bytes, ...(text !== undefined && { text }) };
    const result = transmit(traversal, [from, to], segmentFrom(from, bytes === remaining ? "P." : ".", part));
    if (typeof result === "number" && result < mtu) mtu = result;
    else if (result === true && transmit(traversal, [to, from], segmentFrom(to, ".")) === true) remaining -= bytes;
    else return false;
  }
  return true;
}

/** The first socket closes, and the second follows. */
export function close(traversal: PacketTraversal, [first, second]: readonly [Socket, Socket]): void {
  if (transmit(traversal, [first, second], segmentFrom(first, "F.")) !== true) return;
  if (transmit(traversal, [second, first], segmentFrom(second, "F.")) !== true) return;
  transmit(traversal, [first, second], segmentFrom(first, "."));
}
