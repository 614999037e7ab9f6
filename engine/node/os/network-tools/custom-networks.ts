// Networks of Pods with a custom CNI configuration. Like the rest of a node's network they are not stored: the plugins
// run again whenever it is derived.
import type { Fabric, NetNamespace } from "../../../network/stack/fabric.ts";
import type { CniHost } from "../../../network/cni/call.ts";
import { addNetwork, type ConfigList, type ListCall, withLoopback } from "../../../network/cni/list.ts";
import { portmap } from "../../../network/cni/portmap.ts";
import { DEFAULT_NETWORK } from "../connections/network-configuration.ts";
import type { SandboxConfig } from "../../container-runtime/cri.ts";
import { netnsName } from "../system/namespaces.ts";
import type { Sandbox } from "../../state.ts";
import { withUniqueIndexes } from "../../../network/stack/indexes.ts";

/** How containerd calls the plugins for a sandbox. */
export function cniCallFor(space: string, id: string, { bandwidth, portMappings }: SandboxConfig): ListCall {
  const capabilities = { ...(bandwidth && { bandwidth }), ...(portMappings && { portMappings }) };
  return { container: id, netns: `/var/run/netns/${netnsName(id)}`, space, interface: "eth0", capabilities };
}

/** Parses a CNI configuration. That of a single plugin becomes a list with one entry. */
export function parseConfigList(text: string): ConfigList {
  const value = JSON.parse(text) as Partial<ConfigList>;
  return { ...value, plugins: value.plugins ?? [value] };
}

/** Of the default configuration, only `portmap` has to run, and only for a Pod with a hostPort. */
export function withHostPorts(fabric: Fabric, machine: string, pods: readonly Sandbox[], prefixLength: number): Fabric {
  return pods
    .filter(({ config }) => config.portMappings !== undefined)
    .toSorted((a, b) => a.view.createdAt - b.view.createdAt)
    .reduce((current, { view, config }) => {
      const { capabilities, ...call } = cniCallFor("", view.id, config);
      const prevResult = { ips: [{ address: `${view.ip}/${prefixLength}` }] };
      const settings = { name: DEFAULT_NETWORK.name, runtimeConfig: capabilities, prevResult };
      const host = { fabric: current, machine, reservations: {}, calls: [] };
      return portmap(host, { ...call, verb: "ADD", config: settings }).host.fabric;
    }, fabric);
}

export interface CustomNetworkPod {
  readonly pod: Sandbox;
  readonly id: string;
  /** Its namespace before any plugin was called. */
  readonly space: NetNamespace;
}

/** Adds the oldest Pod first, because its call created the shared devices. Each Pod keeps its address and indexes. */
export function withCustomNetworks(fabric: Fabric, machine: string, pods: readonly CustomNetworkPod[]): Fabric {
  const oldestFirst = pods.toSorted((a, b) => a.pod.view.createdAt - b.pod.view.createdAt);
  const { spaces } = oldestFirst.reduce((current, { pod: { view, config, conflist = "{}" }, id, space }) => {
    const before: CniHost = {
      fabric: { spaces: { ...current.spaces, [id]: space } },
      machine,
      reservations: {},
      calls: [],
    };
    const call = { ...cniCallFor(id, view.id, config), ip: view.ip };
    return addNetwork(withLoopback(before, call), parseConfigList(conflist), call).host.fabric;
  }, fabric);
  const node = spaces[machine];
  if (node === undefined) return { spaces };
  const stored = new Map(pods.flatMap(({ pod }) => Object.entries(pod.indexes ?? {})));
  const restored = Object.entries(node.devices).map(
    ([name, device]) => [name, { ...device, index: stored.get(name) ?? device.index }] as const,
  );
  const devices = withUniqueIndexes(Object.fromEntries(restored), (name) => stored.has(name));
  return { spaces: { ...spaces, [machine]: { ...node, devices } } };
}
