// The networks of machines as their kernels keep them: namespaces with devices, routes, neighbours, forwarding tables, rules and connections. After network_namespaces(7).
// Everything that prints shows these tables; a packet's journey (journey.ts) reads and fills them.
import type { Address, Millis } from "../kernel/process.ts";
import type { Answer, Endpoint } from "./exchange.ts";

export interface Fabric {
  /** By id: that of a machine is its name, others stand below it, `worker-1/ns1`. */
  readonly spaces: Table<Space>;
}

export type Table<Row> = Readonly<Record<string, Row>>;

/** A network namespace. */
export interface Space {
  /** By name. */
  readonly devices: Table<Device>;
  /** By `routeKey`. */
  readonly routes: Table<Way>;
  /** The rules of `ip rule` beyond the three default ones, by their text. */
  readonly routingRules: Table<RoutingRule>;
  /** By device and address: `eth0 10.1.0.3`. */
  readonly neighbours: Table<Neighbour>;
  /** Forwarding tables of bridges and tunnels, by device and MAC address: `br0 52:54:00:00:00:01`. */
  readonly forwarding: Table<Forwarding>;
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
  /** Whom rules with `recent` have seen, and when: by the name of the list and the address. */
  readonly recent: Table<Millis>;
  /** What connection tracking has counted: `drop`, `insert_failed`. */
  readonly counters: Table<number>;
  /** Parameters of the kernel that are not at their default: `net.ipv4.ip_forward`. */
  readonly settings: Table<string>;
  /** Who listens, by protocol and port: `tcp 80`. */
  readonly listeners: Table<string>;
  /** The configuration and the leases of a DHCP server, under the key `server`. */
  readonly dhcp: Table<DhcpServer>;
  /** Which process responds to requests that arrive here. */
  readonly responder?: Responder;
  /** Whose it is, for people: the name of a Pod. */
  readonly owner?: string;
  /** Its name below /run/netns; absent of a machine's own, and of one that lives by its processes alone. */
  readonly name?: string;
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
  /** Of the subnet mask that clients get, if it is not that of the server's interface. */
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
  /** Set if ipvsadm created it. kube-proxy's virtual servers use round robin and keep their connections in conntrack. */
  readonly scheduler?: "rr" | "wrr";
  /** How many connections the scheduler has assigned since the last change. */
  readonly turn?: number;
  /** Its connections, by the client's address and port. */
  readonly assignments?: Table<Assignment>;
}

export interface RealServer extends Endpoint {
  /** NAT (the default), direct routing or tunneling, as ipvsadm lists them. */
  readonly method?: "Masq" | "Route" | "Tunnel";
  /** 1 by default. */
  readonly weight?: number;
}

export interface Assignment {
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
  readonly kind: "loopback" | "ethernet" | "veth" | "bridge" | "vxlan" | "ipip" | "dummy" | "bond" | SharingKind;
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
  /** What it is plugged into: a veth pair has one with two ends, machines share a switch. */
  readonly wire?: string;
  /** How long a bridge remembers who was behind which port, where that is not 300 s; with 0 it is a hub. */
  readonly ageingMillis?: Millis;
  readonly tunnel?: {
    readonly network: number;
    readonly port: number;
    readonly local: string;
    readonly remote?: string;
  };
  /** The outer addresses of an ipip tunnel. Without `remote` it accepts packets from anywhere. */
  readonly ipip?: { readonly local: string; readonly remote?: string };
  /** Whose cable it shares. */
  readonly parent?: { readonly space: string; readonly device: string };
  /** Set on an ENI: the addresses that the VPC has assigned to it. */
  readonly assigned?: readonly string[];
  /** The VLAN that it belongs to. */
  readonly vlanId?: number;
  /** It hands packets on at once, as those do that plugins of CNI make. */
  readonly hasNoQueue?: true;
  /** How fast the kernel lets packets go out of it. */
  readonly shaping?: { readonly bitsPerSecond: number; readonly burstBits: number };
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

/** Interfaces without a cable of their own. */
export type SharingKind = "macvlan" | "ipvlan" | "vlan";

export interface DeviceAddress {
  readonly ip: string;
  readonly prefixLength: number;
  /** Who gives an address by hand has to ask for the broadcast: `brd +`. */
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
export interface Way {
  /** In prefix notation; `0.0.0.0/0` is the default. */
  readonly to: string;
  readonly via?: string;
  readonly device: string;
  /** The address that a process of the machine speaks with. */
  readonly source?: string;
  readonly metric?: number;
  /** Who made it: the kernel, with an address; the administrator (`boot`) or a daemon. */
  readonly by: "kernel" | "boot" | "static" | "dhcp" | "bird";
  /** Good for this machine alone, whatever that means to the kernel. Source: rtnetlink(7), RT_SCOPE_HOST. */
  readonly isOfHost?: true;
  /** The routing table, if it is not `main`. */
  readonly table?: string;
  /** A route that discards packets. It has no device. */
  readonly type?: "blackhole" | "unreachable" | "prohibit";
  /** The next hop need not lie in a range of the device. */
  readonly isOnLink?: boolean;
  /** Of a multipath route, which has no `via` or `device` until a lookup chooses one of these. */
  readonly nextHops?: readonly NextHop[];
}

export interface NextHop {
  readonly via?: string;
  readonly device: string;
  readonly weight: number;
}

export interface Neighbour {
  /** Absent where nobody has answered. */
  readonly mac?: string;
  readonly isPermanent?: boolean;
  /** When it was last known to be there. */
  readonly confirmedAt?: Millis;
  /** When it was first used again after that had become old. */
  readonly usedAt?: Millis;
}

export interface Forwarding {
  readonly port: string;
  readonly seenAt: Millis;
  readonly isPermanent?: boolean;
  readonly isStatic?: true;
  /** The other end of a tunnel. */
  readonly remote?: string;
}

export interface Chain {
  /** What happens at the end of a chain of the kernel's; a chain of one's own returns. */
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
  /** Of ICMP the number of the echo, on both sides. */
  readonly sourcePort: number;
  readonly destinationPort: number;
}

export interface Connection {
  readonly original: Tuple;
  /** What answers look like where they come in: the mirror of the original, but for what was translated. */
  readonly reply: Tuple;
  readonly seenAt: Millis;
  readonly hasReply: boolean;
  /** Set by the CONNMARK target. */
  readonly mark?: number;
  /** Both sides have closed it; the kernel waits for stragglers. */
  readonly isOver?: true;
  /** IPVS translates its destination, after the INPUT filter, instead of the nat table. */
  readonly isBalanced?: true;
}

export const EMPTY_SPACE: Space = {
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

/** The loopback of a namespace that nobody has touched yet. Source: network_namespaces(7), `ip netns add`. */
export const LOOPBACK: Device = {
  index: 1,
  kind: "loopback",
  mac: "00:00:00:00:00:00",
  mtu: 65_536,
  isUp: false,
  addresses: [],
};

export const NEW_SPACE: Space = { ...EMPTY_SPACE, devices: { lo: LOOPBACK } };

/** A namespace with one of its tables changed: rows are put in, and taken out where they are undefined. */
export function withRows<Name extends TableName>(
  fabric: Fabric,
  id: string,
  changes: { readonly table: Name; readonly rows: Readonly<Record<string, Space[Name][string] | undefined>> },
): Fabric {
  const space = fabric.spaces[id];
  if (space === undefined) return fabric;
  const { table, rows } = changes;
  const merged = Object.entries<unknown>({ ...space[table], ...rows }).filter(([, row]) => row !== undefined);
  const changed = { ...space, [table]: Object.fromEntries(merged) };
  return { spaces: { ...fabric.spaces, [id]: changed } };
}

export type TableName = Exclude<keyof Space, "name" | "owner" | "responder">;

/** What is plugged into the same wire, and where. */
export function endsOf({ spaces }: Fabric, wire: string): readonly End[] {
  return Object.entries(spaces).flatMap(([space, { devices }]) =>
    Object.entries(devices).flatMap(([name, device]) => (device.wire === wire ? [{ space, name, device }] : [])),
  );
}

export interface End {
  readonly space: string;
  readonly name: string;
  readonly device: Device;
}

/** The other end of a veth pair. */
export function peerOf(fabric: Fabric, { wire, index, kind }: Device, space: string): End | undefined {
  if (kind !== "veth" || wire === undefined) return undefined;
  return endsOf(fabric, wire).find((end) => end.space !== space || end.device.index !== index);
}

/** What an interface is joined to: the other end of its cable, or the one whose cable it shares. */
export function linkOf(fabric: Fabric, device: Device, space: string): End | undefined {
  const { parent } = device;
  const row = parent === undefined ? undefined : fabric.spaces[parent.space]?.devices[parent.device];
  return parent === undefined || row === undefined
    ? peerOf(fabric, device, space)
    : { space: parent.space, name: parent.device, device: row };
}

/** Whether it can carry frames now: a veth needs both ends up, a bridge a port that has that. */
export function hasCarrier(fabric: Fabric, space: string, name: string): boolean {
  const devices = fabric.spaces[space]?.devices ?? {};
  const device = devices[name];
  if (device?.isUp !== true) return false;
  if (device.parent !== undefined) return hasCarrier(fabric, device.parent.space, device.parent.device);
  if (device.kind === "veth") return peerOf(fabric, device, space)?.device.isUp === true;
  if (device.kind !== "bridge" && device.kind !== "bond") return true;
  return Object.entries(devices).some(([port, { master }]) => master === name && hasCarrier(fabric, space, port));
}
