// Derives a node's network from its state: the root namespace with the bridge, a namespace for each Pod, and
// kube-proxy's rules. Follows the CNI plugins bridge, host-local and loopback, and kubeadm's kernel requirements.
// Interface indexes and MAC addresses differ from a real kernel's.
import { uint32At, stream } from "../../../foundations/kernel/prng.ts";
import type { Millis } from "../../../foundations/kernel/process.ts";
import { values } from "../../../foundations/kernel/sorted-map.ts";
import { formatIpv4 } from "../../../network/stack/address.ts";
import {
  type Chain,
  type Device,
  EMPTY_NAMESPACE,
  type Fabric,
  LOOPBACK,
  NEW_NAMESPACE,
  type NetNamespace,
  type Table,
  type RouteEntry,
} from "../../../network/stack/fabric.ts";
import { rangeOf } from "../../../network/stack/netlink.ts";
import { VIRTUAL_NAME_SERVER } from "../../../network/stack/packet-filter.ts";
import type { ProxyTables } from "../../../network/stack/resolve.ts";
import { routeKey } from "../../../network/stack/routing.ts";
import { VPC_MTU } from "../../../network/stack/vpc.ts";
import { withInstalled } from "../../applications/network-agents/installed.ts";
import { netnsName } from "../system/namespaces.ts";
import { proxyTablesOf } from "../system/packet-rules.ts";
import { networkOf } from "../connections/network-configuration.ts";
import { podCidrOf, defaultVethOf } from "../connections/pod-network.ts";
import { API_PORT, CLUSTER_DNS, ETCD_PORTS, KUBELET_HEALTH_PORT, KUBELET_PORT } from "../connections/well-known.ts";
import { listensOn } from "../processes/server.ts";
import { serversOf } from "../connections/servers-in.ts";
import { type CustomNetworkPod, withCustomNetworks, withHostPorts } from "./custom-networks.ts";
import { withPolicies } from "./policy-chains.ts";
import { containersIn, type RuntimeState, type Sandbox } from "../../state.ts";
import { holdsNetwork } from "../../container-runtime/cri.ts";

/** The switch that all machines are plugged into. */
export const SWITCH = "switch";

/** With an `underlay`, each further subnet of nodes has a switch of its own. */
export function switchOf(ip: string): string {
  return ip.startsWith("192.168.64.") ? SWITCH : `${SWITCH} ${rangeOf(ip, NODE_PREFIX)}`;
}

/** The prefix length of the node network. It is a choice of this model. */
export const NODE_PREFIX = 24;

/** The interface index of kube-ipvs0, which is above that of every Pod's veth. */
const IPVS_DEVICE_INDEX = 300;

const LO: Device = { ...LOOPBACK, isUp: true, addresses: [{ ip: "127.0.0.1", prefixLength: 8 }] };

const FORWARDING = { "net.ipv4.ip_forward": "1" };

export function nodeFabric(state: RuntimeState, now: Millis): Fabric {
  const { name, ip } = state.settings.node;
  const proxy = proxyTablesOf(state);
  const spaces: Record<string, NetNamespace> = { ...wiredFabric(state, proxy).spaces };
  const host = `${name}/containerd`;
  const { server } = state.kubelet ?? {};
  const daemonPorts = [
    ...(state.settings.etcdPeers === undefined ? [KUBELET_PORT] : Object.values(ETCD_PORTS)),
    ...[server?.healthzPort ?? KUBELET_HEALTH_PORT, server?.readOnlyPort ?? 0].filter((port) => port !== 0),
    ...(ip === state.settings.network?.apiServer ? [API_PORT] : []),
    ...Object.keys(proxy.health),
  ];
  const ready = values(state.sandboxes).filter(({ view }) => view.state === "ready");
  const hostNetworkListeners = listenersOf(
    state,
    ready.filter(({ config }) => config.isHostNetwork),
    now,
  );
  spaces[name] = {
    ...(spaces[name] ?? EMPTY_NAMESPACE),
    listeners: { ...Object.fromEntries(daemonPorts.map((port) => [`tcp ${port}`, "daemon"])), ...hostNetworkListeners },
    responder: { host, ip, answers: proxy.health },
  };
  for (const pod of ready) {
    const id = podSpace(name, pod.view.id);
    const space = spaces[id];
    if (space !== undefined)
      spaces[id] = { ...space, listeners: listenersOf(state, [pod], now), responder: { host, ip: pod.view.ip } };
  }
  return { spaces };
}

const fabricCache = new WeakMap<object, { readonly inputs: readonly unknown[]; readonly fabric: Fabric }>();

/** Devices, routes and rules. They are built again only when the node's Pods, kube-proxy's rules, the policies, the boot's sysctls or the CNI configuration have changed. */
function wiredFabric(state: RuntimeState, proxy: ProxyTables): Fabric {
  const { settings, sandboxes, filter, agent, system } = state;
  const inputs = [settings, sandboxes, filter, agent, system?.sysctls, networkOf(state)?.isPlain];
  const cached = fabricCache.get(proxy);
  if (cached?.inputs.every((input, index) => input === inputs[index]) === true) return cached.fabric;
  const { name } = state.settings.node;
  const all = values(state.sandboxes).filter(({ view, config }) => !config.isHostNetwork && holdsNetwork(view));
  const pods = all.filter(({ conflist }) => conflist === undefined);
  const spaces = pods.map((pod) => [podSpace(name, pod.view.id), spaceOfPod(state, pod)]);
  const root = withInstalled(spaceOfNode(state, { pods, all }, proxy), state.agent?.installed);
  const plain = { spaces: { [name]: root, ...Object.fromEntries(spaces) } };
  const customPods = all.flatMap((pod): readonly CustomNetworkPod[] =>
    pod.conflist === undefined ? [] : [{ pod, id: podSpace(name, pod.view.id), space: emptySpaceOf(pod) }],
  );
  const fabric = withCustomNetworks(
    withHostPorts(plain, name, pods, podCidrOf(settings).prefixLength),
    name,
    customPods,
  );
  fabricCache.set(proxy, { inputs, fabric });
  return fabric;
}

/** A Pod's namespace before any CNI plugin has run. */
function emptySpaceOf({ view: { id, name: owner } }: Sandbox): NetNamespace {
  return { ...NEW_NAMESPACE, name: netnsName(id), owner, settings: FORWARDING };
}

export function podSpace(node: string, sandbox: string): string {
  return `${node}/${sandbox}`;
}

function spaceOfPod(state: RuntimeState, pod: Sandbox): NetNamespace {
  const { first, prefixLength } = podCidrOf(state.settings);
  const { ip, id } = pod.view;
  const eth0: Device = {
    index: 2,
    kind: "veth",
    mac: macOf(ip),
    mtu: 1500,
    isUp: true,
    wire: `veth ${id}`,
    addresses: [{ ip, prefixLength }],
  };
  return {
    ...EMPTY_NAMESPACE,
    name: netnsName(id),
    owner: pod.view.name,
    devices: { lo: LO, eth0 },
    routes: routesOf(
      { to: "0.0.0.0/0", via: formatIpv4(first + 1), device: "eth0", by: "boot" },
      { to: rangeOf(ip, prefixLength), device: "eth0", source: ip, by: "kernel" },
    ),
    settings: FORWARDING,
  };
}

/** Not modeled: an empty default bridge that outlasts its CNI configuration. */
function keepsBridge(state: RuntimeState): boolean {
  return state.hasBridge === true && networkOf(state)?.isPlain === true;
}

/** `pods` are the Pods on the default bridge; `all` includes those with another CNI configuration. */
function spaceOfNode(
  state: RuntimeState,
  { pods, all }: Readonly<Record<"pods" | "all", readonly Sandbox[]>>,
  proxy: ProxyTables,
): NetNamespace {
  const { node, network: { underlay } = {} } = state.settings;
  const { first, prefixLength } = podCidrOf(state.settings);
  const bridge = formatIpv4(first + 1);
  const range = rangeOf(node.ip, NODE_PREFIX);
  const eth0: Device = {
    index: 2,
    kind: "ethernet",
    mac: macOf(node.ip),
    mtu: 1500,
    isUp: true,
    wire: SWITCH,
    addresses: [{ ip: node.ip, prefixLength: NODE_PREFIX }],
    ...(underlay === undefined ? {} : { wire: switchOf(node.ip) }),
    ...(underlay === "vpc" ? { mtu: VPC_MTU, assigned: [node.ip] } : {}),
  };
  const cni0: Device = {
    index: 3,
    kind: "bridge",
    mac: macOf(bridge),
    mtu: 1500,
    isUp: true,
    addresses: [{ ip: bridge, prefixLength }],
  };
  const hasBridge = pods.length > 0 || keepsBridge(state);
  const local: readonly RouteEntry[] = [{ to: node.podCidr, device: "cni0", source: bridge, by: "kernel" }];
  const rules = { ...proxy.chains, ...(state.settings.daemons === undefined ? TO_NAME_SERVER : {}) };
  // A custom CNI configuration decides for itself whether to masquerade.
  const isPlain = pods.length > 0 || networkOf(state)?.isPlain !== false;
  return {
    ...EMPTY_NAMESPACE,
    devices: {
      lo: LO,
      eth0,
      ...(hasBridge ? { cni0 } : {}),
      ...hostVeths(pods),
      ...ipvsDevice(state, proxy.addresses),
    },
    routes: routesOf(
      { to: "0.0.0.0/0", via: gatewayOf(node.ip), device: "eth0", by: "boot" },
      ...(underlay === undefined ? routesToPods(state, node.podCidr) : []),
      ...(hasBridge ? local : []),
      { to: range, device: "eth0", source: node.ip, by: "kernel" },
      ...(underlay === undefined ? routesToNodes(state, range) : []),
    ),
    chains: withPolicies(isPlain ? withMasquerade(rules) : rules, state.filter, {
      pods: all.map(({ view }) => view),
      isIpvs: proxy.addresses.length > 0,
    }),
    sets: proxy.sets,
    servers: proxy.servers,
    udpCleanups: proxy.udpCleanups,
    // Source: kubernetes.io, Container Runtimes, "Forwarding IPv4 and letting iptables see bridged traffic".
    settings: {
      ...FORWARDING,
      "net.bridge.bridge-nf-call-iptables": "1",
      ...bootSettings(state, pods),
      // kube-proxy sets this for node ports on 127.0.0.1, which it guards with KUBE-FIREWALL.
      ...((proxy.chains["filter KUBE-FIREWALL"]?.rules.length ?? 0) > 0
        ? { "net.ipv4.conf.all.route_localnet": "1" }
        : {}),
    },
  };
}

/** Whatever the machine's files say, the bridge plugin turns forwarding on for its first Pod. */
function bootSettings({ system }: RuntimeState, pods: readonly Sandbox[]): Table<string> {
  return { ...system?.sysctls, ...(pods.length > 0 ? FORWARDING : {}) };
}

/** The node's end of each Pod's veth pair. */
function hostVeths(pods: readonly Sandbox[]): Table<Device> {
  const ends = pods.map(({ view, indexes }): readonly [string, Device] => {
    const { id, ip } = view;
    const { name, index } = defaultVethOf(view);
    const device: Device = {
      index: indexes?.[name] ?? index,
      kind: "veth",
      mac: macOf(`${ip} node`),
      mtu: 1500,
      isUp: true,
      addresses: [],
      master: "cni0",
      isHairpin: true,
      wire: `veth ${id}`,
    };
    return [name, device];
  });
  return Object.fromEntries(ends.toSorted(([, a], [, b]) => a.index - b.index));
}

/** In ipvs mode kube-proxy gives the addresses of Services to an interface that carries no packets. */
function ipvsDevice(state: RuntimeState, ips: readonly string[]): Table<Device> {
  if (ips.length === 0) return {};
  const addresses = ips.map((ip) => ({ ip, prefixLength: 32 }));
  const mac = macOf(`${state.settings.node.ip} ipvs`);
  return { "kube-ipvs0": { index: IPVS_DEVICE_INDEX, kind: "dummy", mac, mtu: 1500, isUp: false, addresses } };
}

/**
 * External hosts have no route to Pods, so packets that leave the private ranges get the node's address. Source:
 * kubernetes.io, IP Masquerade Agent User Guide.
 */
function withMasquerade(chains: Table<Chain>): Table<Chain> {
  const { policy = "ACCEPT", rules = [] } = chains["nat POSTROUTING"] ?? {};
  const local = ["169.254.0.0/16", "10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16"].map(
    (range) => `-d ${range} -j RETURN`,
  );
  return {
    ...chains,
    "nat POSTROUTING": { policy, rules: [...rules, "-m addrtype ! --dst-type LOCAL -j IP-MASQ-AGENT"] },
    "nat IP-MASQ-AGENT": { rules: [...local, "-j MASQUERADE"] },
  };
}

const DNAT_TO_NAME_SERVER: Chain = {
  rules: ["udp", "tcp"].map(
    (protocol) =>
      `-d ${CLUSTER_DNS}/32 -p ${protocol} -m ${protocol} --dport 53 -j DNAT --to-destination ${VIRTUAL_NAME_SERVER}:53`,
  ),
};

/** A cluster without the kubeadm add-on has neither CoreDNS Pods nor the Service kube-dns. These rules replace the Service's, and the gateway replaces the Pods. */
const TO_NAME_SERVER: Table<Chain> = { "dns PREROUTING": DNAT_TO_NAME_SERVER, "dns OUTPUT": DNAT_TO_NAME_SERVER };

/** Nodes with addresses in other subnets, such as those of a second cluster, are on the same switch. */
function routesToNodes({ settings: { network } }: RuntimeState, localSubnet: string): readonly RouteEntry[] {
  const nodes = (network?.routes ?? []).filter(({ cidr, via }) => cidr.endsWith("/32") && via.endsWith("/containerd"));
  const subnets = new Set(nodes.map(({ cidr }) => rangeOf(cidr.replace("/32", ""), NODE_PREFIX)));
  return [...subnets].flatMap((to): readonly RouteEntry[] =>
    to === localSubnet ? [] : [{ to, device: "eth0", by: "boot" }],
  );
}

/** Routes each other node's Pod CIDR through that node. */
export function routesToPods({ settings: { network } }: RuntimeState, localPodCidr?: string): readonly RouteEntry[] {
  const routes = network?.underlay === "vpc" ? [] : (network?.routes ?? []);
  return routes.flatMap(({ cidr, via }): readonly RouteEntry[] => {
    const machine = routes.find((other) => other.via === via && other.cidr.endsWith("/32"));
    const isRemotePodRange = !cidr.endsWith("/32") && cidr !== localPodCidr && machine !== undefined;
    return isRemotePodRange ? [{ to: cidr, via: machine.cidr.replace("/32", ""), device: "eth0", by: "boot" }] : [];
  });
}

export function gatewayOf(ip: string): string {
  return ip.replace(/\d+$/, "1");
}

export function routesOf(...routes: readonly RouteEntry[]): Table<RouteEntry> {
  return Object.fromEntries(routes.map((route) => [routeKey(route), route]));
}

function listenersOf(state: RuntimeState, pods: readonly Sandbox[], now: Millis): Table<string> {
  const servers = pods.flatMap((pod) => containersIn(state, pod)).flatMap(serversOf);
  const listeners: Record<string, string> = {};
  for (const server of servers) {
    const { name, ports } = server.program;
    const open = ports.filter(({ port }) => listensOn(server, port, now));
    for (const { port, protocol } of open) listeners[`${protocol === "udp" ? "udp" : "tcp"} ${port}`] = name;
    if (name === "etcd" && open.length > 0) listeners[`tcp ${ETCD_PORTS.peer}`] = name;
    if (name === "coredns" && open.length > 0) listeners["udp 53"] = listeners["tcp 53"] = name;
  }
  return listeners;
}

/** Derives a stable MAC address from an IP address. */
export function macOf(ip: string): string {
  const { key } = stream(0, `mac ${ip}`);
  const bytes = [0, 8, 16, 24].map((shift) => (uint32At(key, 0) >>> shift) & 255);
  return ["9e", "5d", ...bytes.map((byte) => byte.toString(16).padStart(2, "0"))].join(":");
}
