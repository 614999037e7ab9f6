// How a host sends and receives broadcasts and multicasts. After Linux net/ipv4/ip_output.c (ip_mc_output), route.c and icmp.c. They need no ARP and are not forwarded.
import { type Packet, packetOf } from "./frame.ts";
import { groupMac, isMember } from "./groups.ts";
import { pass } from "./netfilter.ts";
import type { Passage } from "./passage.ts";
import { routeText, routeTo, sourceFor } from "./routing.ts";
import { type At, note, spaceIn, type Travel } from "./travel.ts";

export function sendToGroup(travel: Travel, space: string, packet: Packet, chosen?: string): void {
  const own = spaceIn(travel, space);
  const { destination } = packet;
  const route = chosen === undefined ? routeTo(own, destination) : undefined;
  const device = chosen ?? route?.device;
  if (device === undefined)
    return note(travel, { space, device: "", packet, step: "route", decision: "missing", row: destination });
  const passage = pass(travel, space, "OUTPUT", { packet, mark: 0, input: "", output: device });
  if (passage === undefined) return;
  const row = route === undefined ? `${destination} dev ${device}` : routeText(route);
  note(travel, { space, device, packet, step: "route", decision: "found", row });
  const load = pass(travel, space, "POSTROUTING", passage)?.packet;
  if (load === undefined) return;
  // The sender is on the link too, and gets a copy.
  if (isMember(destination) && own.settings[IGNORES] === "0") answer(travel, space, packet);
  const frame = { source: own.devices[device]?.mac ?? "", destination: groupMac(destination), load };
  travel.moves.push({ kind: "transmit", space, device, frame });
}

const IGNORES = "net.ipv4.icmp_echo_ignore_broadcasts";

export function receiveForGroup(travel: Travel, space: string, passage: Passage): void {
  const { packet, input: device } = passage;
  const at = { space, device, packet };
  if (!isMember(packet.destination))
    return note(travel, { ...at, step: "route", decision: "dropped", row: `not a member of ${packet.destination}` });
  if (pass(travel, space, "INPUT", passage) === undefined) return;
  const { settings, listeners } = spaceIn(travel, space);
  const { body } = packet;
  if (body.protocol === "icmp" && settings[IGNORES] !== "0")
    return note(travel, { ...at, step: "process", decision: "dropped", row: `${IGNORES} = 1` });
  if (body.protocol !== "icmp" && (body.protocol !== "udp" || listeners[`udp ${body.destinationPort}`] === undefined))
    return;
  note(travel, { ...at, step: "process", decision: "delivered" });
  answer(travel, space, packet);
}

/** An echo reply comes from the host's own address, not from the group's. */
function answer(travel: Travel, space: string, { body, source, lengthBytes }: Packet): void {
  const own = spaceIn(travel, space);
  if (body.protocol !== "icmp" || body.type !== "echo-request") return;
  if (own.settings["net.ipv4.icmp_echo_ignore_all"] === "1") return;
  const reply = packetOf({ source: sourceFor(own, source), destination: source }, { ...body, type: "echo-reply" });
  travel.moves.push({ kind: "send", space, packet: { ...reply, lengthBytes } });
}

/** A DHCP client reads its replies from a raw socket, because the host does not have their destination address yet. */
export function takeDhcpReply(travel: Travel, { space, device }: Omit<At, "frame">, packet: Packet): boolean {
  const dhcp = packet.body.protocol === "udp" ? packet.body.dhcp : undefined;
  if (dhcp?.terms === undefined || dhcp.client !== spaceIn(travel, space).devices[device]?.mac) return false;
  const row = `DHCP${dhcp.type.toUpperCase()} ${dhcp.address}`;
  note(travel, { space, device, packet, step: "process", decision: "delivered", row });
  travel.received.push({ space, packet, micros: travel.micros });
  return true;
}
