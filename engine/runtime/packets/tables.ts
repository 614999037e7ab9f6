// The tables of a machine as a tool finds them, and as it leaves them.
import type { Millis } from "../../kernel/process.ts";
import { changesBetween, isUnchanged, withChanges } from "../../network/changes.ts";
import { secondsLeft, tupleKey } from "../../network/conntrack.ts";
import { type DeviceAddress, type Fabric, withRows } from "../../network/fabric.ts";
import { isRefusal, type Place, removeAddress } from "../../network/netlink.ts";
import type { Context } from "../processes/task.ts";
import type { Networks } from "../traffic/wiring.ts";

/** Where a tool looks: the namespace that its process is in. */
export interface Site {
  readonly networks: Networks;
  readonly space: string;
}

export function siteOf({ networks, inside }: Context): Site | undefined {
  return networks === undefined || inside === undefined
    ? undefined
    : { networks: networks.open(), space: inside.space };
}

export function fabricOf(networks: Networks): Fabric {
  const { derived, changes } = networks;
  networks.fabric ??= changes === undefined ? derived() : withoutExpired(withChanges(derived(), changes), networks);
  return networks.fabric;
}

/** The kernel removes an address whose DHCP lease has ended. */
function withoutExpired(fabric: Fabric, { now, wasEdited }: Networks): Fabric {
  if (!wasEdited) return fabric;
  const isOver = ({ lease }: DeviceAddress): boolean => lease !== undefined && lease.at + 1000 * lease.seconds <= now;
  let left = fabric;
  for (const [space, { devices }] of Object.entries(fabric.spaces))
    for (const device in devices) left = withoutAddresses(left, { space, device }, isOver);
  return left;
}

export function withoutAddresses(fabric: Fabric, place: Place, isGone: (address: DeviceAddress) => boolean): Fabric {
  return (fabric.spaces[place.space]?.devices[place.device]?.addresses ?? []).filter(isGone).reduce((left, address) => {
    const result = removeAddress(left, place, address);
    return isRefusal(result) ? left : result;
  }, fabric);
}

/** Keeps what a command has changed. */
export function keep(networks: Networks, fabric: Fabric): void {
  networks.isEdited = true;
  keepLearned(networks, fabric);
}

/** Keeps what packets have left behind: neighbours, conntrack entries and counters. */
export function keepLearned(networks: Networks, fabric: Fabric): void {
  const changes = changesBetween(networks.derived(), fabric);
  networks.changes = isUnchanged(changes) ? undefined : changes;
  networks.fabric = fabric;
}

/** The fabric without the conntrack entries that have expired. */
export function pruned(fabric: Fabric, now: Millis): Fabric {
  return Object.entries(fabric.spaces).reduce((left, [id, { connections }]) => {
    const expired = Object.values(connections).filter((one) => secondsLeft(one, now) <= 0);
    const rows = Object.fromEntries(expired.map(({ original }) => [tupleKey(original), undefined]));
    return expired.length === 0 ? left : withRows(left, id, { table: "connections", rows });
  }, fabric);
}
