// Turns a packet's hops into trace notes, with the same details that a capture and the tables would show.
// A container's own connections are traced only if it reads a terminal, or during its first 250 ms. An untraced loop
// reuses a path for up to 200 ms while the cluster has neither edits nor policies.
import type { Note } from "../../../foundations/kernel/note.ts";
import type { Arp, Packet } from "../../../network/stack/frame.ts";
import type { Hop, PacketTraversal } from "../../../network/stack/traversal.ts";
import { packetText, frameText } from "./packet-text.ts";

export function notesOf({ hops, fabric }: PacketTraversal): readonly Note[] {
  return hops.map((hop) => {
    const { owner, name = hop.space } = fabric.spaces[hop.space] ?? {};
    return { reason: "PacketPassed", facts: { at: owner ?? name, ...factsOf(hop) } };
  });
}

/** A line for the first packet that a NetworkPolicy dropped. */
export function dropNotes({ hops }: PacketTraversal): readonly Note[] {
  const { isolates, packet } = hops.find((hop) => hop.isolates !== undefined) ?? {};
  if (isolates === undefined || packet === undefined) return [];
  const { pod, direction, policies } = isolates;
  const [namespace, name = ""] = pod.split("/");
  const { source: from, destination: to, body } = packet;
  const port = "destinationPort" in body ? body.destinationPort : "none";
  const facts = { direction, from, to, port, protocol: body.protocol.toUpperCase(), policies: policies.join(", ") };
  return [{ reason: "PacketDropped", object: { kind: "Pod", namespace, name }, facts }];
}

function factsOf({
  space,
  device,
  step,
  decision,
  frame,
  packet,
  after,
  row,
  chains,
}: Hop): NonNullable<Note["facts"]> {
  const packetSummary = packet === undefined ? "" : packetText(packet);
  const text = frame === undefined ? packetSummary : frameText(frame, true);
  const payload = frame?.load ?? packet;
  return {
    space,
    device,
    step,
    decision,
    packet: text,
    ...(frame === undefined ? {} : { sourceMac: frame.source, destinationMac: frame.destination }),
    ...(payload === undefined ? {} : headerFactsOf(payload)),
    ...(after === undefined ? {} : { after: packetText(after) }),
    ...(row === undefined ? {} : { row }),
    ...(chains === undefined ? {} : { chains }),
  };
}

/** The packet's kind, source and destination. */
function headerFactsOf(payload: Arp | Packet): NonNullable<Note["facts"]> {
  if (payload.kind === "arp")
    return { kind: `ARP ${payload.operation}`, source: payload.senderIp, destination: payload.targetIp };
  const { source, destination, ttl, body } = payload;
  const protocol = body.protocol === "tcp" ? `TCP ${body.flags}` : body.protocol.toUpperCase();
  const kind = body.protocol === "icmp" ? body.type : protocol;
  const ports = "sourcePort" in body ? { sourcePort: body.sourcePort, destinationPort: body.destinationPort } : {};
  return { kind, source, destination, ttl, ...ports };
}
