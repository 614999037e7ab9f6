// Finds the hosts that the address-map drawing shows, and their addresses. A host is a node, a Pod, a Service, a server
// outside the cluster, or an office device, which the lab simulates as a network namespace on the sender's node.
import { type NodeNetwork, nodeNetwork, type World } from "@workbook/engine";
import { listObjects } from "../../reading/lookup.ts";
import type { Address, AddressMapOptions, Host, HostOptions } from "./model.ts";
import { toAddress } from "./parse.ts";

export type NetworkNamespace = NodeNetwork["spaces"][string];

/** A host that is drawn on the sender's side of the router, and from which no reply is expected. */
const NEAR_AND_IDLE = { isFar: false, state: "idle" } as const;

/** Stands in for a Service that the task wants and that does not exist yet. It is drawn as an empty outline. */
export const WANTED_SERVICE: Host = { name: "", icon: "service", address: undefined, ...NEAR_AND_IDLE };

/** Reads the host that sends the pings, which is the option `pod` or else the option `node`. */
export function readSender(world: World, { node, pod, device, hosts = [], ranges }: AddressMapOptions): Host {
  if (pod !== undefined) {
    const namespace = listNamespaces(world, node).find(({ owner }) => owner === pod);
    return { name: pod, icon: "pod", address: addressIn(namespace, device), ...NEAR_AND_IDLE };
  }
  // Unless the lab lists other nodes or draws its routing table, the sender's node stands for an office computer, which is drawn as a screen.
  const isAmongNodes = ranges === "table" || hosts.some((host) => host.icon === "node");
  const icon = isAmongNodes ? "node" : "screen";
  return { name: node, icon, address: addressIn(rootNamespaceOf(world, node), device), ...NEAR_AND_IDLE };
}

/** Finds the address of a host that the lab lists: another node, an outside server or an office device. */
export function findAddress(world: World, { node }: AddressMapOptions, host: HostOptions): Address | undefined {
  // The options give the address of an outside server, or choose one of a node's several addresses.
  const givenAddress = toAddress(host.address);
  if (givenAddress !== undefined) return givenAddress;
  if (host.icon === "node") return addressIn(rootNamespaceOf(world, host.name));
  return addressIn(listNamespaces(world, node).find(({ name }) => name === host.name));
}

/** Finds the Service that has an address as its cluster IP, or else as an external IP. */
export function findService(world: World, address: Address | undefined): Host | undefined {
  if (address === undefined) return undefined;
  const services = listObjects(world, "services");
  const byClusterIp = services.find(({ spec }) => spec?.clusterIP === address.text);
  const service = byClusterIp ?? services.find(({ spec }) => spec?.externalIPs?.includes(address.text));
  if (service === undefined) return undefined;
  const isExternal = byClusterIp === undefined;
  return { name: service.metadata.name, icon: "service", address, ...NEAR_AND_IDLE, isExternal };
}

export function listNamespaces(world: World, node: string): readonly NetworkNamespace[] {
  return Object.values(nodeNetwork(world, node).spaces);
}

/** A node's own network namespace has the node's name. */
export function rootNamespaceOf(world: World, node: string): NetworkNamespace | undefined {
  return nodeNetwork(world, node).spaces[node];
}

function addressIn(namespace: NetworkNamespace | undefined, device = "eth0"): Address | undefined {
  const [first] = namespace?.devices[device]?.addresses ?? [];
  return toAddress(first?.ip, first?.prefixLength);
}
