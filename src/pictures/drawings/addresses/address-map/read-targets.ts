// Finds out whether each target in the address-map drawing, which is a host that is pinged, replies. With the option
// `scene: latest-ping`, the learner's own pings decide that. Otherwise, this file pings each target itself.
// A host with the option `unknown` has an address that the learner must discover, by a broadcast ping.
import { trace, type World } from "@workbook/engine";
import { listPingTrials, type PingTrial } from "@workbook/labs";
import { type Call, callHost, sendPing } from "./call-host.ts";
import type { Address, AddressMapOptions, Host, HostOptions } from "./model.ts";
import { findAddress } from "./read-hosts.ts";

export interface Target {
  readonly host: Host;
  /** Its real address, even while the drawing hides it. */
  readonly address: Address | undefined;
  /** The pings that decide whether it has replied. */
  readonly pings: readonly Call[];
}

interface LearnerPings {
  /** Oldest first. */
  readonly all: readonly PingTrial[];
  readonly drawn: readonly PingTrial[];
}

export const NO_LEARNER_PINGS: LearnerPings = { all: [], drawn: [] };

export function readLearnerPings(world: World, options: AddressMapOptions, sender: string): LearnerPings {
  const all = listPingTrials(trace(world), sender);
  return { all, drawn: chooseDrawnPings(world, options, all) };
}

/**
 * Usually, only the latest ping is drawn. Once an `unknown` host is discovered, it is also pinged directly, to show
 * whether the sender has a route to it. If it replies, that ping replaces the learner's.
 */
function chooseDrawnPings(world: World, options: AddressMapOptions, all: readonly PingTrial[]): readonly PingTrial[] {
  const latest = all.slice(-1);
  const discovered = options.hosts?.find((host) => host.unknown === true && hasReplied(host, all));
  if (discovered === undefined) return latest;
  const address = findAddress(world, options, discovered);
  const directPing = address && sendPing(world, options, address);
  if (directPing === undefined) return latest;
  return hasReplied(discovered, [directPing]) ? [directPing] : [...latest, directPing];
}

export function readTarget(world: World, options: AddressMapOptions, host: HostOptions, learner: LearnerPings): Target {
  const { name, icon, unknown: mustBeDiscovered = false, far: isFar = false, cutOff: isCutOff = false } = host;
  const address = findAddress(world, options, host);
  // Another node is drawn only for its addresses, and is not pinged.
  const isPingedHere = options.scene !== "latest-ping" && icon !== "node" && host.idle !== true;
  const ownPing = isPingedHere && address !== undefined ? callHost(world, options, { name, address }) : undefined;
  const pings = ownPing === undefined ? learner.drawn : [ownPing];
  const state = stateOf({ hasReply: hasReplied(host, pings), isReplyExpected: isPingedHere || mustBeDiscovered });
  const hidesAddress = mustBeDiscovered && !hasReplied(host, [...learner.all, ...pings]);
  return { host: { name, icon, isFar, isCutOff, state, address: hidesAddress ? undefined : address }, address, pings };
}

function stateOf({
  hasReply,
  isReplyExpected,
}: Readonly<Record<"hasReply" | "isReplyExpected", boolean>>): Host["state"] {
  if (hasReply) return "replied";
  return isReplyExpected ? "silent" : "idle";
}

function hasReplied({ name }: HostOptions, pings: readonly PingTrial[]): boolean {
  return pings.some(({ responders }) => responders.includes(name));
}
