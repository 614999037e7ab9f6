// Conditions that read a node's addresses, routes and rules, and so hold for every address, protocol and port. They do not replace a real ping,
// which also needs ARP, links and a reply.
import {
  type Crossing,
  formatIpv4,
  nodeNetwork,
  type NodeNetwork,
  objectsIn,
  parseCidr,
  sizeOf,
  type World,
} from "@workbook/engine";
import { firstOf } from "./connections.ts";
import { type Condition, valuesAt } from "../goals.ts";
import { memoizeByWorld, describeHostAddresses } from "./pings.ts";
import { type Fact, type Phrase, phrase } from "../../model/phrase.ts";

const networkCacheOf = memoizeByWorld((): Map<string, NodeNetwork> => new Map());

export function networkOf(world: World, node: string): NodeNetwork {
  const network = networkCacheOf(world).get(node) ?? nodeNetwork(world, node);
  networkCacheOf(world).set(node, network);
  return network;
}

/**
 * Checks how a packet crosses a node. Returns the problem as a phrase, which later gets the facts `node` and `packet`.
 */
type CrossingCheck = (crossing: Crossing) => Phrase | undefined;

export const isPassed: CrossingCheck = ({ exit }) => (exit === undefined ? phrase("node-drops") : undefined);
export const isDropped: CrossingCheck = ({ exit }) => (exit === undefined ? undefined : phrase("node-lets-through"));
export const isUntranslated: CrossingCheck = ({ exit }) =>
  exit?.isTranslated === true ? phrase("node-translates") : undefined;

/** The first connection of this traffic that the node treats wrongly. Without `from`, the node itself connects. */
export function findTrafficProblem(
  world: World,
  node: string,
  traffic: Parameters<NodeNetwork["crossings"]>[0],
  ...checks: readonly CrossingCheck[]
): Fact | undefined {
  return firstOf(networkOf(world, node).crossings(traffic), (crossing) => {
    const found = firstOf(checks, (check) => check(crossing));
    const { source, destination } = crossing;
    return (
      found && {
        ...found,
        facts: { node, packet: phrase("packet-between", { source, destination, kind: kindOf(crossing) }) },
      }
    );
  });
}

function kindOf({ protocol, port }: Crossing): Fact {
  if (port !== undefined) return phrase("one-port", { protocol: protocol.toUpperCase(), port });
  return protocol === "icmp" ? "ICMP" : phrase("another-protocol");
}

/** A node with the addresses that its Pods can get. */
export interface PodRange {
  readonly node: string;
  readonly ip: string;
  readonly pods: string;
}

export function podRangesIn(world: World): readonly PodRange[] {
  return objectsIn(world, { plural: "nodes" }).flatMap((node) => {
    const block = parseCidr(String(valuesAt(node, "spec.podCIDR")[0]));
    if (block === undefined) return [];
    const pods = `${formatIpv4(block.first + 2)}-${formatIpv4(block.first + sizeOf(block) - 2)}`;
    return { node: node.metadata.name, ip: String(valuesAt(node, "status.addresses.0.address")[0]), pods };
  });
}

/**
 * Creates the check for the packets that the node `local` sends toward the Pods of `to`, which may be the same node.
 */
type PodTrafficCheck = (local: PodRange, to: PodRange, world: World) => CrossingCheck;

/** The packet goes to the bridge, into a tunnel or to another node, and not to a router that has no Pod routes. */
export const isDelivered: PodTrafficCheck = (local, to, world) => {
  const nodes = podRangesIn(world).map(({ ip }) => ip);
  const devices = networkOf(world, local.node).spaces[local.node]?.devices ?? {};
  return ({ exit }) => {
    if (exit === undefined) return phrase("node-drops");
    const kind = devices[exit.device]?.kind;
    const isRight =
      local.node === to.node
        ? kind === "bridge"
        : kind === "vxlan" || kind === "ipip" || nodes.includes(exit.via ?? "");
    return isRight ? undefined : phrase("node-has-no-route");
  };
};

/** On each of these nodes, the traffic from its Pods to all Pods, and from all Pods to its own, passes the checks. */
export function podTraffic(reason: string, nodes: readonly string[], ...checks: readonly PodTrafficCheck[]): Condition {
  const inWorld = (world: World): Fact | undefined => {
    const ranges = podRangesIn(world);
    return firstOf(
      ranges.filter(({ node }) => nodes.includes(node)),
      (local) => {
        const outgoing = ranges.map((to) => [local, to] as const);
        const incoming = ranges.map((from) => [from, local] as const);
        return firstOf([...outgoing, ...incoming], ([from, to]) =>
          findTrafficProblem(
            world,
            local.node,
            { from: from.pods, to: to.pods },
            ...checks.map((make) => make(local, to, world)),
          ),
        );
      },
    );
  };
  return { reason, inWorld };
}

type NetworkNamespace = NodeNetwork["spaces"][string];

/** A network namespace of worker-1. */
export function hostIn(world: World, host: string): NetworkNamespace | undefined {
  return Object.values(networkOf(world, "worker-1").spaces).find(({ name }) => name === host);
}

/** Returns a host's addresses with their prefix lengths, except the loopback address. */
export function allAddressesOf(world: World, host: string): readonly string[] {
  return Object.values(hostIn(world, host)?.devices ?? {})
    .flatMap(({ addresses }) => addresses.map(({ ip, prefixLength }) => `${ip}/${prefixLength}`))
    .filter((address) => address !== "127.0.0.1/8");
}

/** A host has these addresses and no others. */
export function hasOnly(reason: string, host: string, ...expected: readonly string[]): Condition {
  const inWorld = (world: World): Fact | undefined => {
    const found = allAddressesOf(world, host);
    const isRight = found.length === expected.length && expected.every((address) => found.includes(address));
    return isRight ? undefined : describeHostAddresses(host, found);
  };
  return { reason, inWorld };
}

/** A host's preferred default route leads through this gateway. */
export function hasDefaultRoute(reason: string, host: string, gateway: string): Condition {
  const inWorld = (world: World): Fact | undefined => {
    const [route] = Object.values(hostIn(world, host)?.routes ?? {})
      .filter(({ to, table }) => to === "0.0.0.0/0" && table === undefined)
      .toSorted((one, other) => (one.metric ?? 0) - (other.metric ?? 0));
    return route?.via === gateway ? undefined : phrase("no-default-route", { host, gateway });
  };
  return { reason, inWorld };
}

/** The firewall rules and DROP policies of a namespace, without those of kube-proxy and the network plugin. */
export function customRulesOf(netns: NetworkNamespace | undefined): readonly string[] {
  return Object.entries(netns?.chains ?? {})
    .flatMap(([key, { policy, rules }]) =>
      [...(policy === "DROP" ? ["policy DROP"] : []), ...rules].map((rule) => `${key} ${rule}`),
    )
    .filter((rule) => !/^dns |(?:^\S+|-j) (?:KUBE-|CNI-|IP-MASQ-AGENT)/.test(rule));
}
