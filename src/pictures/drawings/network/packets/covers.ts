// Each place on the way of a lost packet has a "?". The loss shows once the learner has inspected what causes it.
import { allOf, POLICY_RULES, printed, reading } from "../../reading/clues.ts";
import { type Clue, coverOf, type Sight } from "../../reading/sight.ts";
import type { End, Fault, Lane, Station } from "./model.ts";

/** Where a lab's hosts are network namespaces: their node, and the namespaces between them. */
export interface Hosts {
  readonly node: string;
  readonly routers: readonly string[];
}

interface Place {
  readonly at: Station;
  /** The names by which a command can address it. A Pod has none, because kubectl inspects it. */
  readonly names: readonly string[];
  readonly command: string;
}

const TOPICS = {
  links: /\bip\b.* (?:a|addr|address|l|link|n|neigh\w*)\b|\b(?:bridge|arp|arping|ifconfig)\b/,
  routes: /\bip\b.* (?:r|ro)\b|\broute\b|\bnetstat -\w*r/,
  rules: /\bip\b.* rule\b/,
  filters: /\b(?:iptables|nft|ipvsadm|conntrack)\b/,
  forwarding: /forward|\bsysctl -a/,
  neighbors: /\b(?:arp|neigh\w*)\b|\bip\b.* n\b/,
  traffic: /\b(?:tcpdump|ss|netstat|sysctl|birdc)\b/,
};
const CHANGES_NOTHING =
  /^(?!.*(?: (?:add|del|delete|replace|set|flush)\b|=\d| -j |tables\b.* -[DFP] |ipvsadm -[ADE] ))/;

/** A host has such an address because it got no lease. */
const LINK_LOCAL = "169.254.";
const LEASE_CLUES: readonly Clue[] = [{ command: /dnsmasq\.leases/ }, printed("dhcp-range")];
const ARP_CLUES: readonly Clue[] = [
  { command: allOf(/\b(?:arp|arping|neigh\w*)\b|\bip\b.* n\b|arp_/, CHANGES_NOTHING) },
];

const INSPECTION = "iptables-save; ip -br addr; ip route; sysctl net.ipv4.ip_forward";
const POD_INSPECTION = "kubectl get pods,endpointslices -o wide; kubectl describe networkpolicies";

/** Which server responds is only a symptom. */
export function coverLane(hasSeen: Sight, lane: Lane, hosts: Hosts | undefined): Lane {
  const { fault, enis, via } = lane;
  if (fault === undefined || fault === "hidden" || fault.kind === "elsewhere") return lane;
  const places = hosts === undefined ? placesBetweenPods(lane) : placesBetweenHosts(lane, hosts);
  // A lane has room for one of the routers on its way, which is then the one that lost the packet.
  // A frame with a wrong MAC address is dropped by every host on its link instead.
  const router = fault.kind === "wrongMac" ? via : (fault.place ?? via);
  if (hasSeen(faultClues(fault, lane, places))) return { ...lane, via: via && router };
  const isInPod = podClues(fault, lane) !== undefined;
  const suspects = isInPod ? [] : suspectsOf(fault, places);
  const covers = places.flatMap(({ at, names, command }) => {
    const isSuspect = names.length === 0 ? isInPod : names.some((name) => suspects.includes(name));
    if (!isSuspect && hasSeen(glancesAt(names))) return [];
    const whole = names.length === 0 ? POLICY_RULES : { command: allOf(...names, TOPICS.routes, TOPICS.filters) };
    const cover = coverOf(hasSeen, command, [whole]);
    return cover === undefined ? [] : { at, cover };
  });
  return { ...lane, fault: "hidden", covers, enis: enis?.map(({ name }) => ({ name })) };
}

/** Any of these clears a place that is not at fault. */
function glancesAt(names: readonly string[]): readonly Clue[] {
  if (names.length === 0) return [{ command: reading("pods"), shows: ["Running"] }, { command: reading("endpoints") }];
  return inspectionsOf(names, Object.values(TOPICS));
}

function inspectionsOf(names: readonly string[], topics: readonly RegExp[]): readonly Clue[] {
  return names.flatMap((name) => topics.map((topic) => ({ command: allOf(name, topic, CHANGES_NOTHING) })));
}

function placesBetweenPods({ from, to, enis }: Lane): readonly Place[] {
  const inspection = enis === undefined ? INSPECTION : `${INSPECTION}; ip rule`;
  const node = (at: Station, name: string | undefined): readonly Place[] =>
    name === undefined ? [] : [{ at, names: [name], command: `ssh ${name} '${inspection}'` }];
  const first = from.isHost === true ? from.name : from.node;
  return [
    ...node("senderNode", first),
    ...node("receiverNode", to.node === first ? undefined : to.node),
    { at: "receiver", names: [], command: POD_INSPECTION },
  ];
}

function placesBetweenHosts({ from, to, via }: Lane, { node, routers }: Hosts): readonly Place[] {
  const inspect = (name: string): string => `ip netns exec ${name} sh -c "${INSPECTION}; ip neigh"`;
  const place = (at: Station, ...names: readonly string[]): Place => {
    const list = names.join(" ");
    const script =
      names.length === 1 ? inspect(list) : `for host in ${list}; do echo $host:; ${inspect("$host")}; done`;
    return { at, names, command: `ssh ${node} '${script}'` };
  };
  const bridge: Place = { at: "router", names: [node, "bridge"], command: `ssh ${node} '${INSPECTION}; bridge link'` };
  const middle = via !== undefined && routers.includes(via) ? place("router", ...routers) : bridge;
  return [place("sender", from.name), ...(via === undefined ? [] : [middle]), place("receiver", to.name)];
}

/** Undefined unless kubectl shows the cause. */
function podClues(fault: Fault, lane: Lane): readonly Clue[] | undefined {
  if (fault.kind === "policy") return [POLICY_RULES];
  if (fault.kind === "own") return [printed(lane.from.name, lane.to.name, fault.address)];
  if (fault.kind === "unsent" && lane.from.isHost !== true) return [{ command: reading("pods") }];
  if (fault.kind === "refused" && lane.to.node !== undefined && fault.at === "receiver")
    return [{ command: reading("endpoints") }, { command: reading("services"), shows: [/targetPort/i] }];
  return undefined;
}

function faultClues(fault: Fault, lane: Lane, places: readonly Place[]): readonly Clue[] {
  if (fault.kind === "bypassed") return ARP_CLUES;
  const inspections = podClues(fault, lane) ?? inspectionsOf(suspectsOf(fault, places), topicsOf(fault, lane));
  if (fault.kind === "unexpected") return [...inspections, printed("Masq")];
  if (fault.kind === "rewritten")
    return [...inspections, { command: allOf("logs", lane.to.name), shows: [fault.address] }];
  if (fault.kind === "own") return [...inspections, ...podCidrClues(lane.from)];
  return lane.from.address.startsWith(LINK_LOCAL) ? [...inspections, ...LEASE_CLUES] : inspections;
}

/** The range from which a Pod's node takes addresses. */
function podCidrClues({ node }: End): readonly Clue[] {
  return node === undefined ? [] : [{ command: allOf(node), shows: [/"subnet"|\/\d+ dev cni0/] }];
}

/** A neighbor can be unreachable because of anything on its link, and a loss in a Pod has its cause on a node. */
function suspectsOf({ kind, leg, at, place }: Fault, places: readonly Place[]): readonly string[] {
  const all = places.flatMap(({ names }) => names);
  if (kind === "noNeighbor") return all;
  const origin = places.find((one) => one.at === (leg === "reply" ? "receiver" : "sender"));
  if (kind === "wrongMac") return origin?.names.length ? origin.names : all;
  if (place !== undefined && all.includes(place)) return [place];
  const own = places.filter((one) => one.at === at).flatMap(({ names }) => names);
  return own.length > 0 ? own : all;
}

function topicsOf(fault: Fault, { from, to }: Lane): readonly RegExp[] {
  const { links, neighbors, routes, rules, filters, forwarding } = TOPICS;
  // A virtual address needs a rule, and no route.
  if (fault.kind === "astray") return [from.address, to.address].includes(fault.address) ? [routes] : [routes, filters];
  const known: Partial<Record<Fault["kind"], readonly RegExp[]>> = {
    filtered: [filters],
    rewritten: [filters],
    notForwarded: [forwarding],
    wrongEni: [rules],
    noNeighbor: [links],
    foreign: [links],
    wrongMac: [neighbors],
  };
  return known[fault.kind] ?? Object.values(TOPICS);
}
