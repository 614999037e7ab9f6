// The journey of a packet through a fabric: every step with the row of the table that decided it, and the fabric afterwards, which has learned. How frames get from device to
// device is after Linux net/core/dev.c; bridges, ARP, IP and netfilter have files of those names. Loops end by TTL, storms by a limit.
import { ask, answerArp, giveUp } from "./arp.ts";
import { enterBond, leaveBond } from "./bond.ts";
import { bridgeFrame } from "./bridge.ts";
import type { Device } from "./fabric.ts";
import { type Frame, lengthOf, type Packet } from "./frame.ts";
import { isForAll } from "./groups.ts";
import { receivePacket, sendPacket } from "./internet-protocol.ts";
import { hasSharer, leaveShared, shareOut } from "./shared-cable.ts";
import { type At, drawn, hit, type Move, note, put, spaceIn, type Travel, wiringOf } from "./travel.ts";
import { readdressed, vpcRefusal } from "./vpc.ts";
import { encapsulate } from "./vxlan.ts";

/** More steps than any journey without a storm has. */
const HOPS_MAX = 3000;

/** Sends a packet from a process of the namespace, and follows all that comes of it. */
export function send(travel: Travel, space: string, packet: Packet): void {
  follow(travel, { kind: "send", space, packet });
}

/** Carries out a move and what follows from it, the oldest first, until nothing moves any more. */
export function follow(travel: Travel, first: Move): void {
  const { moves } = travel;
  moves.push(first);
  while (moves.length > 0 || hasWaiting(travel)) {
    const next = moves.shift();
    if (travel.hops.length > HOPS_MAX) return;
    if (next !== undefined) carryOut(travel, next);
  }
  for (const { space, key, isConfirmed } of travel.opened)
    if (!isConfirmed) put(travel, { space, table: "connections" }, { [key]: undefined });
}

/** Whoever has not answered is asked again, three times in all. Source: arp(7), mcast_solicit, retrans_time. */
function hasWaiting(travel: Travel): boolean {
  const { waiting } = travel;
  travel.waiting = [];
  if (waiting.length > 0) travel.micros += 1_000_000;
  for (const one of waiting) (one.requests < 3 ? ask : giveUp)(travel, one);
  return waiting.length > 0;
}

function carryOut(travel: Travel, move: Move): void {
  // How long a step takes is a choice of this model.
  travel.micros += 3 + (drawn(travel) % 9);
  switch (move.kind) {
    case "send":
      return sendPacket(travel, move.space, move.packet, move.device);
    case "transmit":
      return transmit(travel, move);
    case "arrive":
      return arrive(travel, move);
    case "take-up":
      return takeUp(travel, move);
  }
}

function transmit(travel: Travel, { space, device: name, frame }: At): void {
  const device = spaceIn(travel, space).devices[name];
  const at = { space, device: name, frame };
  if (device?.isUp !== true || device.kind === "dummy")
    return note(travel, { ...at, step: "out", decision: "dropped" });
  if (device.master !== undefined && isTooLong(frame, device))
    return note(travel, { ...at, step: "out", decision: "dropped", row: `mtu ${device.mtu}` });
  note(travel, { ...at, step: "out", decision: "sent" });
  hit(travel, space, `tx ${name}`, lengthOf(frame));
  if (device.kind === "bridge") return bridgeFrame(travel, at);
  if (device.bond !== undefined) return leaveBond(travel, at, device.bond);
  if (device.kind === "loopback") return void travel.moves.push({ ...at, kind: "arrive" });
  if (device.kind === "vxlan") return encapsulate(travel, at);
  if (device.parent !== undefined) return leaveShared(travel, at, device);
  if (device.assigned === undefined) return carry(travel, { space, device, frame });
  const row = vpcRefusal(device, frame, "source");
  if (row !== undefined) return note(travel, { ...at, step: "out", decision: "dropped", row });
  carry(travel, { space, device, frame: readdressed(frame, wiringOf(travel).ends.get(device.wire ?? "") ?? []) });
}

/** A wire hands a frame to every other end that takes it. */
function carry(travel: Travel, from: { readonly space: string; readonly device: Device; readonly frame: Frame }): void {
  const { space, device, frame } = from;
  if (device.kind === "ethernet") {
    travel.sought.push(frame.load.kind === "arp" ? frame.load.targetIp : frame.load.destination);
    travel.micros += 100 + (drawn(travel) % 100);
  }
  for (const end of wiringOf(travel).ends.get(device.wire ?? "") ?? []) {
    const isOther = end.space !== space || end.device.index !== device.index;
    if (!isOther || !end.device.isUp || !(takes(end.device, frame) || hasSharer(travel, end, frame))) continue;
    const at = { space: end.space, device: end.name, frame };
    if (isTooLong(frame, end.device, device.mtu))
      note(travel, { ...at, step: "in", decision: "dropped", row: `mtu ${end.device.mtu}` });
    else travel.moves.push({ ...at, kind: "arrive" });
  }
}

/**
 * A link drops frames that exceed its MTU without telling the sender. A packet that may be fragmented is as long as its largest fragment. Source:
 * include/linux/netdevice.h, __is_skb_forwardable, which leaves 4 bytes for a VLAN tag.
 */
function isTooLong({ load }: Frame, { mtu }: Device, fragmentBytes: number = mtu): boolean {
  if (load.kind === "arp") return false;
  return (load.isWhole ? load.lengthBytes : Math.min(load.lengthBytes, fragmentBytes)) > mtu + 4;
}

/** A network card lets through what is for it; a veth and a port of a bridge take everything. */
function takes({ kind, mac, master }: Device, { destination }: Frame): boolean {
  return kind !== "ethernet" || master !== undefined || destination === mac || isForAll(destination);
}

function arrive(travel: Travel, at: At): void {
  const device = spaceIn(travel, at.space).devices[at.device];
  const row = device && vpcRefusal(device, at.frame, "destination");
  if (row !== undefined) return note(travel, { ...at, step: "in", decision: "dropped", row });
  note(travel, { ...at, step: "in", decision: "received" });
  hit(travel, at.space, `rx ${at.device}`, lengthOf(at.frame));
  if (device?.permanentMac !== undefined) return enterBond(travel, at, device.master ?? "");
  if (device?.master !== undefined) return bridgeFrame(travel, at);
  if (shareOut(travel, at) === "parent-too") takeUp(travel, at);
}

/** The stack above a device takes what is for that, and for everybody. */
function takeUp(travel: Travel, at: At): void {
  const { frame } = at;
  const device = spaceIn(travel, at.space).devices[at.device];
  const isOurs = device?.kind === "loopback" || frame.destination === device?.mac || isForAll(frame.destination);
  if (!isOurs) return note(travel, { ...at, step: "in", decision: "dropped" });
  if (frame.load.kind === "arp") answerArp(travel, at, frame.load);
  else receivePacket(travel, at, frame.load);
}
