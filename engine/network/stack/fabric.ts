// The network state of all hosts, as their kernels hold it: namespaces with devices, routes, neighbors, forwarding
// tables, rules and connections. Follows network_namespaces(7).
// Commands print these tables, and packets read and update them (journey.ts).
import type { IpvsScheduler } from "../../foundations/formats/ipvs-scheduler.ts";
import type { Address, Millis } from "../../foundations/kernel/process.ts";
import type { Answer, Endpoint } from "./exchange.ts";

export interface Fabric {
  /** By ID. A host's root namespace has the host's name, and its others have IDs such as `worker-1/ns1`. */
  readonly spaces: Table<NetNamespace>;
}

export type Table<Row> = Readonly<Record<string, Row>>;

/** A network namespace. */
export interface NetNamespace {
  /** By name. */
  readonly devices: Table<Device>;
  /** By `routeKey`. */
  readonly routes: Table<RouteEntry>;
  /** The rules of `ip rule` beyond the three default ones, by their text. */
  readonly routingRules: Table<RoutingRule>;
  /** By device and address: `eth0 10.1.0.3`. */
  readonly neighbours: Table<NeighborEntry>;
  /** Forwarding tables of bridges and tunnels, by device and MAC address: `br0 52:54:00:00:00:01`. */
  readonly forwarding: Table<FdbEntry>;
  /** Chains of netfilter by table and name: `nat PREROUTING`. */
  readonly chains: Table<Chain>;
  /** The elements of ipsets and of the sets and maps of nftables, by name. */
  readonly sets: Table<readonly string[]>;
  /** IPVS virtual servers, by protocol, address and port: `tcp 10.96.0.1:443`. */
  readonly servers: Table<VirtualServer>;
  /** Packet and byte counters of rules (`hitKey`), of chain policies (`filter INPUT`) and of devices (`rx eth0`, `tx eth0`). */
  readonly hits: Table<Hits>;
  /** Connections that are tracked, by the tuple of their first packet. */
  readonly connections: Table<Connection>;
  /** By a UDP Service's `IP:PORT`, or `*:PORT` for its node port. */
  readonly udpCleanups?: Table<UdpCleanup> | undefined;
  /** When the iptables `recent` match last saw each address, by list name and address. */
  readonly recent: Table<Millis>;
  /** What connection tracking has counted: `drop`, `insert_failed`. */
  readonly counters: Table<number>;
  /** Parameters of the kernel that are not at their default: `net.ipv4.ip_forward`. */
  readonly settings: Table<string>;
  /** Listening processes, by protocol and port: `tcp 80`. */
  readonly listeners: Table<string>;
  /** The configuration and the leases of a DHCP server, under the key `server`. */
  readonly dhcp: Table<DhcpServer>;
  /** Which process responds to requests that arrive here. */
  readonly responder?: Responder;
  /** The name of its Pod, for display. */
  readonly owner?: string;
  /** Its name under /run/netns. Absent for root and anonymous namespaces. */
  readonly name?: string;
}

/** kube-proxy's last cleanup of the flows to one destination. It takes no step, and is applied when conntrack is read. */
export interface UdpCleanup {
  readonly at: Millis;
  /** By each endpoint that it has spared, as `IP:PORT`: the first cleanup that did. */
  readonly servingSince: Table<Millis>;
}

export interface Responder {
  readonly host: Address;
  /** The address by which that process knows the namespace. */
  readonly ip: string;
  /** Fixed responses by port, such as kube-proxy's health check node ports. */
  readonly answers?: Table<Answer>;
}

export interface DhcpServer {
  readonly ranges: readonly DhcpRange[];
  /** The devices that it serves; all if empty. */
  readonly devices: readonly string[];
  /** The clients' gateway, if it is not the server. */
  readonly router?: string;
  /** Reserved addresses and leases, by the client's MAC address. */
  readonly hosts: Table<string>;
  readonly leases: Table<{ readonly address: string; readonly expiresAt: Millis }>;
}

export interface DhcpRange {
  readonly first: string;
  readonly last: string;
  readonly leaseSeconds: number;
  /** The prefix length that clients get, if it differs from that of the server's interface. */
  readonly prefixLength?: number;
}

export interface Hits {
  readonly packets: number;
  readonly bytes: number;
}

export interface VirtualServer {
  /** The oldest first. */
  readonly backends: readonly RealServer[];
  /** How long a client keeps its backend; 0 without session affinity. */
  readonly persistenceSeconds: number;
  readonly scheduler: IpvsScheduler;
  /** kube-proxy has created it, so it keeps its connections in conntrack, and not in `assignments`. */
  readonly isOfProxy?: true;
  /** How many connections the scheduler has assigned since the last change. */
  readonly turn?: number;
  /** Its connections, by the client's address and port. */
  readonly assignments?: Table<IpvsAssignment>;
}

export interface RealServer extends Endpoint {
  /** NAT (the default), direct routing or tunneling, as ipvsadm lists them. */
  readonly method?: "Masq" | "Route" | "Tunnel";
  /** 1 by default. */
  readonly weight?: number;
}

export interface IpvsAssignment {
  readonly to: RealServer;
  readonly expiresAt: Millis;
  /** The handshake is over, so another SYN from that port begins a new connection. */
  readonly isOpened: boolean;
}

/** Selects a routing table for the packets that match. */
export interface RoutingRule {
  readonly priority: number;
  readonly from?: string;
  readonly to?: string;
  readonly mark?: number;
  /** The bits of the mark that are compared; all if absent. */
  readonly markMask?: number;
  readonly input?: string;
  readonly table: string;
}

export interface Device {
  readonly index: number;
  readonly kind: "loopback" | "ethernet" | "veth" | "bridge" | "vxlan" | "ipip" | "dummy" | "bond" | SubinterfaceKind;
  readonly mac: string;
  readonly mtu: number;
  readonly isUp: boolean;
  readonly addresses: readonly DeviceAddress[];
  /** The bridge or the bond that it is a port of. */
  readonly master?: string;
  /** Its bridge may send a frame back out of this port. */
  readonly isHairpin?: boolean;
  readonly isPromiscuous?: boolean;
  readonly bond?: Bond;
  /** Its own MAC address, while it has that of its bond. */
  readonly permanentMac?: string;
  /** The ID of its link. The two ends of a veth pair share one, as do all hosts on a switch. */
  readonly wire?: string;
  /** How long a bridge keeps forwarding entries; 300 s by default. With 0 it acts as a hub. */
  readonly ageingMillis?: Millis;
  readonly tunnel?: {
    readonly network: number;
    readonly port: number;
    readonly local: string;
    readonly remote?: string;
  };
  /** The outer addresses of an ipip tunnel. Without `remote` it accepts packets from anywhere. */
  readonly ipip?: { readonly local: string; readonly remote?: string };
  /** The parent interface of a macvlan, ipvlan or VLAN device. */
  readonly parent?: { readonly space: string; readonly device: string };
  /** Set on an ENI: the addresses that the VPC has assigned to it. */
  readonly assigned?: readonly string[];
  /** The VLAN that it belongs to. */
  readonly vlanId?: number;
  /** It has the `noqueue` qdisc, like the devices that CNI plugins create. */
  readonly hasNoQueue?: true;
  /** Its egress rate limit. */
  readonly shaping?: { readonly bitsPerSecond: number; readonly burstBits: number };
  /** Whether the bandwidth plugin was asked to limit what the Pod behind this device sends. */
  readonly hasEgressLimit?: boolean;
}

export interface Bond {
  readonly mode: "balance-rr" | "active-backup" | "balance-xor";
  readonly hashPolicy: "layer2" | "layer2+3" | "layer3+4";
  /** How often it checks its links' carriers, in milliseconds; never with 0. */
  readonly miimon: number;
  /** In active-backup mode, the preferred link and the one in use. */
  readonly primary?: string;
  readonly active?: string | undefined;
}

/** Interfaces that use a parent interface's link. */
export type SubinterfaceKind = "macvlan" | "ipvlan" | "vlan";

export interface DeviceAddress {
  readonly ip: string;
  readonly prefixLength: number;
  /** A manually added address has a broadcast address only with `brd +`. */
  readonly hasBroadcast?: boolean;
  /** A broadcast address that was typed out. */
  readonly broadcast?: string;
  /** The name that ifconfig shows it under, such as `eth0:1`. */
  readonly label?: string;
  /** `scope host`. */
  readonly isOfHost?: true;
  /** `noprefixroute`: a DHCP client added it, and manages its routes. */
  readonly hasNoRoute?: true;
  /** The kernel removes the address when its lease ends. */
  readonly lease?: { readonly at: Millis; readonly seconds: number };
}

/** A row of the routing table. */
export interface RouteEntry {
  /** In prefix notation; `0.0.0.0/0` is the default. */
  readonly to: string;
  readonly via?: string | undefined;
  readonly device: string;
  /** The source address for local processes. */
  readonly source?: string;
  readonly metric?: number;
  /** The route's origin (`proto`): the kernel for an address's subnet, the administrator (`boot`), or a daemon. */
  readonly by: "kernel" | "boot" | "static" | "dhcp" | "bird";
  /** `scope host`. Source: rtnetlink(7), RT_SCOPE_HOST. */
  readonly isOfHost?: true;
  /** The routing table, if it is not `main`. */
  readonly table?: string;
  /** A route that discards packets. It has no device. */
  readonly type?: "blackhole" | "unreachable" | "prohibit";
  /** `onlink`: the next hop need not be in one of the device's subnets. */
  readonly isOnLink?: boolean;
  /** Of a multipath route, which has no `via` or `device` until a lookup chooses one of these. */
  readonly nextHops?: readonly NextHop[];
}

export interface NextHop {
  readonly via?: string;
  readonly device: string;
  readonly weight: number;
}

export interface NeighborEntry {
  /** Absent if resolution failed. */
  readonly mac?: string;
  readonly isPermanent?: boolean;
  /** When its reachability was last confirmed. */
  readonly confirmedAt?: Millis;
  /** When it was first used after becoming stale. */
  readonly usedAt?: Millis;
}

export interface FdbEntry {
  readonly port: string;
  readonly seenAt: Millis;
  readonly isPermanent?: boolean;
  readonly isStatic?: true;
  /** The other end of a tunnel. */
  readonly remote?: string;
}

export interface Chain {
  /** Only built-in chains have a policy. A user-defined chain returns to its caller. */
  readonly policy?: "ACCEPT" | "DROP";
  /** As iptables-save writes them, without `-A CHAIN`. */
  readonly rules: readonly string[];
  /** Set on a chain that enforces NetworkPolicies: the Pod (`namespace/name`) that it isolates, and the policies that select it. */
  readonly isolates?: {
    readonly pod: string;
    readonly direction: "ingress" | "egress";
    readonly policies: readonly string[];
  };
}

export interface Tuple {
  readonly protocol: "icmp" | "tcp" | "udp" | "ipip";
  readonly source: string;
  readonly destination: string;
  /** For ICMP, both ports hold the echo ID. */
  readonly sourcePort: number;
  readonly destinationPort: number;
}

export interface Connection {
  readonly original: Tuple;
  /** The expected tuple of replies: the reverse of the original after NAT. */
  readonly reply: Tuple;
  readonly seenAt: Millis;
  readonly hasReply: boolean;
  /** Set by the CONNMARK target. */
  readonly mark?: number;
  /** Both sides have closed it (TIME_WAIT). */
  readonly isOver?: true;
  /** IPVS translates its destination, after the INPUT filter, instead of the nat table. */
  readonly isBalanced?: true;
}

export const EMPTY_NAMESPACE: NetNamespace = {
  devices: {},
  routes: {},
  routingRules: {},
  sets: {},
  servers: {},
  hits: {},
  neighbours: {},
  forwarding: {},
  chains: {},
  connections: {},
  recent: {},
  counters: {},
  settings: {},
  listeners: {},
  dhcp: {},
};

/** The loopback device of a new namespace. Source: network_namespaces(7), `ip netns add`. */
export const LOOPBACK: Device = {
  index: 1,
  kind: "loopback",
  mac: "00:00:00:00:00:00",
  mtu: 65_536,
  isUp: false,
  addresses: [],
};

export const NEW_NAMESPACE: NetNamespace = { ...EMPTY_NAMESPACE, devices: { lo: LOOPBACK } };

/** Updates one table of a namespace. An undefined row is deleted. */
export function withRows<Name extends TableName>(
  fabric: Fabric,
  id: string,
  changes: { readonly table: Name; readonly rows: Readonly<Record<string, NetNamespace[Name][string] | undefined>> },
): Fabric {
  const space = fabric.spaces[id];
  if (space === undefined) return fabric;
  const { table, rows } = changes;
  const merged = Object.entries<unknown>({ ...space[table], ...rows }).filter(([, row]) => row !== undefined);
  const changed = { ...space, [table]: Object.fromEntries(merged) };
  return { spaces: { ...fabric.spaces, [id]: changed } };
}

export type TableName = Exclude<keyof NetNamespace, "name" | "owner" | "udpCleanups" | "responder">;

/** Returns all devices on a link. */
export function endsOf({ spaces }: Fabric, wire: string): readonly LinkEnd[] {
  return Object.entries(spaces).flatMap(([space, { devices }]) =>
    Object.entries(devices).flatMap(([name, device]) => (device.wire === wire ? [{ space, name, device }] : [])),
  );
}

export interface LinkEnd {
  readonly space: string;
  readonly name: string;
  readonly device: Device;
}

/** The other end of a veth pair. */
export function peerOf(fabric: Fabric, { wire, index, kind }: Device, space: string): LinkEnd | undefined {
  if (kind !== "veth" || wire === undefined) return undefined;
  return endsOf(fabric, wire).find((end) => end.space !== space || end.device.index !== index);
}

/** Returns a device's veth peer or its parent interface. */
export function linkOf(fabric: Fabric, device: Device, space: string): LinkEnd | undefined {
  const { parent } = device;
  const row = parent === undefined ? undefined : fabric.spaces[parent.space]?.devices[parent.device];
  return parent === undefined || row === undefined
    ? peerOf(fabric, device, space)
    : { space: parent.space, name: parent.device, device: row };
}

/** Whether a device can carry frames. A veth needs both ends up, and a bridge or bond needs a port with a carrier. */
export function hasCarrier(fabric: Fabric, space: string, name: string): boolean {
  const devices = fabric.spaces[space]?.devices ?? {};
  const device = devices[name];
  if (device?.isUp !== true) return false;
  if (device.parent !== undefined) return hasCarrier(fabric, device.parent.space, device.parent.device);
  if (device.kind === "veth") return peerOf(fabric, device, space)?.device.isUp === true;
  if (device.kind !== "bridge" && device.kind !== "bond") return true;
  return Object.entries(devices).some(([port, { master }]) => master === name && hasCarrier(fabric, space, port));
}
