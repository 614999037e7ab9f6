// View data for the network: hosts with their namespaces and interfaces, and the latest packets hop by hop. It does not
// change the world.
import { hostOf } from "../../foundations/kernel/process.ts";
import { get, keys, values } from "../../foundations/kernel/sorted-map.ts";
import type { TraceLine } from "../../foundations/kernel/trace.ts";
import type { Device, NetNamespace, Table, Tuple } from "../../network/stack/fabric.ts";
import { routeText } from "../../network/stack/routing.ts";
import { packetTools } from "../../node/os/network-tools/tools.ts";
import { isSuspension, type RuntimeQuery } from "../../node/queries.ts";
import type { RuntimeState } from "../../node/state.ts";
import { runtimeOf } from "../addresses.ts";
import { exchangesIn, type ExchangeView, type HopView } from "./network-view-packets.ts";
import type { World } from "../world.ts";

export interface NetworkView {
  readonly hosts: readonly HostView[];
  /** How many nodes were left out. */
  readonly moreHosts: number;
  /** The latest ones, oldest first. */
  readonly exchanges: readonly ExchangeView[];
}

export interface HostView {
  readonly name: string;
  readonly isNode: boolean;
  readonly isUp: boolean;
  /** The root namespace is the first, and its id is the name of the host. */
  readonly namespaces: readonly NamespaceView[];
  /** How many namespaces were left out. */
  readonly moreNamespaces: number;
}

export interface NamespaceView {
  readonly id: string;
  readonly name: string;
  /** `gone` is one that a packet passed through and that no longer exists. */
  readonly kind: "root" | "pod" | "system-pod" | "named" | "gone";
  readonly interfaces: readonly InterfaceView[];
  readonly routes: readonly string[];
}

export interface InterfaceView {
  readonly name: string;
  /** `ethernet`, `veth`, `bridge`, `vxlan`, `loopback`, … */
  readonly kind: string;
  readonly isUp: boolean;
  readonly addresses: readonly string[];
  /** The bridge that it is a port of. */
  readonly master?: string;
  /** Interfaces with the same link are connected: the ends of a veth pair, or the hosts on a switch. */
  readonly link?: string;
  /** The interface below a macvlan, ipvlan or VLAN interface. */
  readonly parent?: { readonly namespace: string; readonly name: string };
}

const EXCHANGES_MAX = 16;
const HOP_LINES_MAX = 3000;
/** Beyond these limits, only hosts and namespaces that a packet passed through are included. */
const HOSTS_MAX = 6;
const NAMESPACES_MAX = 8;

/** `sinceId` is the last line of the trace whose packets are left out. */
export function networkView(world: World, sinceId = 0): NetworkView {
  const lines = hopLines(world, sinceId);
  const exchanges = exchangesIn(lines).slice(-EXCHANGES_MAX);
  const hops = exchanges.flatMap((exchange) => exchange.hops);
  const visited = new Set(hops.map(({ namespace }) => namespace));
  const visitedHosts = new Set([...visited].map(hostOfNamespace));
  const all = keys(world.simulation.residents).filter((address) => address === runtimeOf(hostOf(address)));
  const names = all.map(hostOf).filter((name, index) => index < HOSTS_MAX || visitedHosts.has(name));
  const nodes = names.flatMap((name) => nodeOf(world, name, visited) ?? []);
  const spaces: Table<NetNamespace> = Object.assign({}, ...nodes.map((node) => node.spaces));
  return {
    hosts: withVisited(
      nodes.map(({ host }) => host),
      { hops, lines },
    ),
    moreHosts: all.length - names.length,
    exchanges: exchanges.map((exchange) => ({
      ...exchange,
      hops: exchange.hops.map((hop) => withConntrack(hop, spaces)),
    })),
  };
}

function hopLines(world: World, sinceId: number): readonly TraceLine[] {
  const lines: TraceLine[] = [];
  for (let link = world.simulation.trace; link !== null && link.line.id > sinceId; link = link.before) {
    if (link.line.reason !== "PacketPassed") continue;
    // Stop between two moments, so that no exchange loses its beginning.
    if (lines.length >= HOP_LINES_MAX && link.line.at !== lines.at(-1)?.at) break;
    lines.push(link.line);
  }
  return lines.toReversed();
}

/** `worker-1/ns1` is on `worker-1`, but `outside/server` is a host of its own. */
function hostOfNamespace(id: string): string {
  return id.startsWith("outside/") ? id : id.split("/")[0];
}

function nodeOf(
  world: World,
  name: string,
  visited: ReadonlySet<string>,
): { readonly host: HostView; readonly spaces: Table<NetNamespace> } | undefined {
  const resident = get(world.simulation.residents, runtimeOf(name));
  if (resident === undefined) return undefined;
  const state = resident.state as RuntimeState;
  const spaces = spacesOf(state, world.simulation.now);
  const system = values(state.sandboxes).filter(({ view }) => view.namespace === "kube-system");
  const kindOf = (id: string, { owner }: NetNamespace): NamespaceView["kind"] => {
    if (id === name) return "root";
    if (owner === undefined) return "named";
    return system.some(({ view }) => view.name === owner) ? "system-pod" : "pod";
  };
  const order: readonly string[] = ["root", "named", "pod", "system-pod"];
  const all = Object.entries(spaces)
    .map(([id, space]) => ({ id, space, kind: kindOf(id, space), name: space.owner ?? space.name ?? id }))
    .toSorted(
      (first, second) => order.indexOf(first.kind) - order.indexOf(second.kind) || (first.name < second.name ? -1 : 1),
    );
  const isKept = ({ id }: { readonly id: string }, index: number): boolean =>
    index <= NAMESPACES_MAX || visited.has(id);
  const omittedDevices = all
    .filter((entry, index) => !isKept(entry, index))
    .flatMap(({ space }) => Object.values(space.devices));
  const omittedLinks = new Set(omittedDevices.flatMap(({ kind, wire }) => (kind === "veth" ? [wire] : [])));
  const namespaces = all.filter(isKept).map(({ space, ...namespace }) => ({
    ...namespace,
    interfaces: Object.entries(space.devices)
      .filter(([, { wire }]) => wire === undefined || !omittedLinks.has(wire))
      .map(([device, row]) => interfaceOf(name, device, row)),
    routes: Object.values(space.routes).map((route) => routeText(route)),
  }));
  const isUp = resident.condition !== "stopped";
  return { host: { name, isNode: true, isUp, namespaces, moreNamespaces: all.length - namespaces.length }, spaces };
}

/**
 * Returns a node's network namespaces without sending messages. When the runtime needs a reply from another process it
 * throws, so this retries with the result of `reply`, or with no response.
 */
export function spacesOf(
  state: RuntimeState,
  now: number,
  reply?: (question: RuntimeQuery) => { readonly kind: string } | undefined,
): Table<NetNamespace> {
  try {
    return packetTools.currentFabric(state, now).spaces;
  } catch (error) {
    if (!isSuspension(error)) throw error;
    const answer = { at: now, message: reply?.(error.question) ?? { kind: "silent" }, chance: 0 };
    return spacesOf(
      { ...state, known: [...state.known, { question: JSON.stringify(error.question), answer }] },
      now,
      reply,
    );
  }
}

function interfaceOf(
  host: string,
  name: string,
  { kind, isUp, addresses, master, wire, parent }: Device,
): InterfaceView {
  return {
    name,
    kind,
    isUp,
    addresses: addresses.map(({ ip, prefixLength }) => `${ip}/${prefixLength}`),
    ...(master === undefined ? {} : { master }),
    ...(wire === undefined ? {} : { link: kind === "veth" ? `${host} ${wire}` : wire }),
    ...(parent === undefined ? {} : { parent: { namespace: parent.space, name: parent.device } }),
  };
}

/**
 * Adds the hosts and namespaces that appear only in packet hops: gateways, outside hosts, and Pods that have since been
 * deleted.
 */
function withVisited(
  nodes: readonly HostView[],
  { hops, lines }: { readonly hops: readonly HopView[]; readonly lines: readonly TraceLine[] },
): readonly HostView[] {
  const hosts = new Map(nodes.map((host) => [host.name, host]));
  const findInterface = ({ namespace, interface: name }: HopView): InterfaceView | undefined =>
    hosts
      .get(hostOfNamespace(namespace))
      ?.namespaces.find(({ id }) => id === namespace)
      ?.interfaces.find((candidate) => candidate.name === name);
  /** Adds the hop's host and namespace if they are missing, and its interface if `newInterface` is given. */
  const addLocationOf = (hop: HopView, newInterface?: Pick<InterfaceView, "kind" | "link">): void => {
    const id = hop.namespace;
    const name = hostOfNamespace(id);
    const host = hosts.get(name) ?? { name, isNode: false, isUp: true, namespaces: [], moreNamespaces: 0 };
    const known = host.namespaces.find((candidate) => candidate.id === id);
    if (known !== undefined && newInterface === undefined) return;
    const label = String(lines.find(({ facts }) => facts?.["space"] === id)?.facts?.["at"]).replace("outside/", "");
    const namespace = known ?? { id, name: label, kind: id === name ? "root" : "gone", interfaces: [], routes: [] };
    const added =
      newInterface === undefined
        ? []
        : [{ name: hop.interface, isUp: true, addresses: addressesOf(hop, hops), ...newInterface }];
    const changed = { ...namespace, interfaces: [...namespace.interfaces, ...added] };
    const others = known === undefined ? [...host.namespaces, namespace] : host.namespaces;
    hosts.set(name, {
      ...host,
      namespaces: others.map((candidate) => (candidate === namespace ? changed : candidate)),
    });
  };
  const lastOutHop = new Map<number, HopView>();
  const joined: LinkPair[] = [];
  for (const hop of hops) {
    addLocationOf(hop);
    if (hop.step === "out") lastOutHop.set(hop.packet, hop);
    const from = hop.step === "in" ? lastOutHop.get(hop.packet) : undefined;
    if (from === undefined || from.namespace === hop.namespace) continue;
    const kind = hostOfNamespace(from.namespace) === hostOfNamespace(hop.namespace) ? "veth" : "ethernet";
    const link = findInterface(from)?.link ?? findInterface(hop)?.link ?? madeUpLink(from);
    for (const end of [from, hop]) if (findInterface(end) === undefined) addLocationOf(end, { kind, link });
    if (kind === "ethernet") joined.push([findInterface(from)?.link, findInterface(hop)?.link]);
  }
  return [...hosts.values()].map((host) => (host.isNode ? host : withLinks(host, joined)));
}

/** The links of the two interfaces between which a packet moved. */
type LinkPair = readonly [from: string | undefined, to: string | undefined];

/** Hops do not record links, so an unknown link is named after the sending interface, and recognized by the space. */
const madeUpLink = (from: HopView): string => `${from.namespace} ${from.interface}`;
const mayBeMadeUp = (link: string | undefined): boolean => link?.includes(" ") === true;

/** Replaces a made-up link once a packet shows which link it really is, such as the nodes' network. */
function withLinks(host: HostView, joined: readonly LinkPair[]): HostView {
  const relink = (device: InterfaceView): InterfaceView => {
    const [, link] = joined.find(([from, to]) => from === device.link && mayBeMadeUp(from) && to !== from) ?? [];
    return link === undefined ? device : { ...device, link };
  };
  return {
    ...host,
    namespaces: host.namespaces.map((entry) => ({ ...entry, interfaces: entry.interfaces.map(relink) })),
  };
}

/** The addresses that an interface has used as its own. */
function addressesOf(at: HopView, hops: readonly HopView[]): readonly string[] {
  const hopsHere = hops.filter(({ namespace, interface: name }) => namespace === at.namespace && name === at.interface);
  const used = hopsHere.flatMap(({ step, after }) => {
    if (step === "process") return [after.destination];
    return step === "out" && after.protocol === "ARP" && !at.interface.startsWith("veth") ? [after.source] : [];
  });
  return [...new Set(used.map((address) => address.replace(/:\d+$/, "")))];
}

function withConntrack(hop: HopView, spaces: Table<NetNamespace>): HopView {
  const { before, after } = hop;
  if (before === undefined) return hop;
  const forms = [before, after].flatMap(({ source, destination }) => [
    `${source} → ${destination}`,
    `${destination} → ${source}`,
  ]);
  const conntrack = Object.values(spaces[hop.namespace]?.connections ?? {})
    .map(({ original, reply }) => ({ original: tupleText(original), reply: tupleText(reply) }))
    .findLast(({ original, reply }) => forms.includes(original) || forms.includes(reply));
  return conntrack === undefined ? hop : { ...hop, conntrack };
}

function tupleText({ protocol, source, sourcePort, destination, destinationPort }: Tuple): string {
  return protocol === "icmp"
    ? `${source} → ${destination}`
    : `${source}:${sourcePort} → ${destination}:${destinationPort}`;
}
