import type { Millis } from "../../../foundations/kernel/process.ts";
import type { NeighborEntry } from "../../../network/stack/fabric.ts";
import type { SandboxConfig } from "../../container-runtime/cri.ts";
import { packetTools } from "../network-tools/tools.ts";
import { deletedPlugins, hasReservations } from "../files/plugin-files.ts";
import { networkOf } from "./network-configuration.ts";
import { type CniSideEffects, type PodNetworkSetup, setUpNetwork } from "./pod-network.ts";
import type { RuntimeState, Sandbox } from "../../state.ts";

/** CNI ADD for a sandbox. Runs the plugins only if their result is not known in advance. */
export function joinNetwork(
  state: RuntimeState,
  sandbox: { readonly id: string; readonly config: SandboxConfig },
  now: Millis,
): PodNetworkSetup {
  const network = networkOf(state);
  const isKnown = network === undefined || (network.isPlain && !hasReservations(state));
  return isKnown && deletedPlugins(state).length === 0
    ? setUpNetwork(state, sandbox.id)
    : packetTools.attach(state, sandbox, now);
}

/**
 * Drops what the node and its Pods have learned about the previous owner of a new sandbox's address. This stands in for
 * the gratuitous ARP request of the new interface. Source: containernetworking/plugins, which set arp_notify.
 */
export function withoutCachedNeighbor(state: RuntimeState, ip: string): RuntimeState {
  const { networks } = state;
  if (networks === undefined) return state;
  const isOutdated = ([key, entry]: readonly [string, unknown]): boolean =>
    key.endsWith(` ${ip}`) && (entry as NeighborEntry).isPermanent !== true;
  const tables = networks.tables.map((change) =>
    change.table === "neighbours"
      ? { ...change, added: Object.fromEntries(Object.entries(change.added).filter((row) => !isOutdated(row))) }
      : change,
  );
  return { ...state, networks: { ...networks, tables } };
}

/** CNI DEL. Returns undefined if the plugins have nothing to clean up. */
export function leaveNetwork(state: RuntimeState, sandbox: Sandbox, now: Millis): CniSideEffects | undefined {
  const isKnown = sandbox.conflist === undefined && !hasReservations(state);
  return isKnown || sandbox.config.isHostNetwork ? undefined : packetTools.detach(state, sandbox, now);
}
