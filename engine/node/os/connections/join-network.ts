import type { Millis } from "../../../foundations/kernel/process.ts";
import type { NeighborEntry, RouteEntry } from "../../../network/stack/fabric.ts";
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

/**
 * The bridge plugin creates a missing bridge for each new Pod, but does not reconnect the earlier ones. Source:
 * containernetworking/plugins, ensureBridge.
 */
export function withBridge(state: RuntimeState): RuntimeState {
  const { networks } = state;
  const { name, podCidr } = state.settings.node;
  if (networks === undefined || state.isEdited !== true) return state;
  const devices = networks.tables.find(({ space, table }) => space === name && table === "devices");
  const deletion = devices?.edited.find(({ key, row }) => key === "cni0" && row === undefined);
  if (deletion === undefined) return state;
  const tables = networks.tables.map((change) => {
    const isRoute = (base: unknown): boolean =>
      change.space === name && change.table === "routes" && (base as RouteEntry).to === podCidr;
    return { ...change, edited: change.edited.filter((edit) => edit !== deletion && !isRoute(edit.base)) };
  });
  return { ...state, networks: { ...networks, tables } };
}

/** CNI DEL. Returns undefined if the plugins have nothing to clean up. */
export function leaveNetwork(state: RuntimeState, sandbox: Sandbox, now: Millis): CniSideEffects | undefined {
  const isKnown = sandbox.conflist === undefined && !hasReservations(state);
  return isKnown || sandbox.config.isHostNetwork ? undefined : packetTools.detach(state, sandbox, now);
}
