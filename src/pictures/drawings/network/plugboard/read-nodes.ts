// Reads the nodes of the plugboard drawing: their addresses, their bridges, and their routes to each other's Pods. The
// client Pod's node is called `away`, and the nodes that it pings `home` and `far`.
import { formatIpv4, type HostView, parseCidr, sizeOf, type World } from "@workbook/engine";
import { outputLinesOf } from "../../reading/commands.ts";
import { hasCondition } from "../../reading/groups.ts";
import { findObject } from "../../reading/lookup.ts";
import { podsIn } from "../../reading/objects.ts";
import { CONFLIST_DIRECTORY } from "./installation.ts";
import type { BoardNode, Branch, Junction, NodeRoute, PlugboardSite } from "./model.ts";

/** A network interface. Its address has no prefix length, and is empty if there is none. */
interface Device {
  readonly name: string;
  readonly address: string;
}

/** Reads a node's addresses and bridge, and its route to the Pods of `otherNode`. `host` is the node's network. */
export function readNode(world: World, host: HostView, otherNode: string): BoardNode {
  const { name } = host;
  const node = findObject(world, "nodes", name);
  const podCidr = node?.spec?.podCIDR ?? "";
  const otherPodCidr = findObject(world, "nodes", otherNode)?.spec?.podCIDR ?? "";
  const bridge = findDevice(host, "bridge");
  // A node reaches its own Pods through its bridge, so a gateway for them is a mistake.
  const ownPodsViaGateway = routesOf(host).filter((line) => line.startsWith(`${podCidr} via `));
  return {
    name,
    isReady: node !== undefined && hasCondition(node, "Ready"),
    address: findDevice(host, "ethernet")?.address ?? "",
    subnet: findSubnet(host),
    podCidr,
    hasBridge: bridge !== undefined,
    gateway: bridge?.address ?? "",
    strayRoute: findRoute(ownPodsViaGateway, podCidr),
    route: findRoute(routesOf(host), otherPodCidr, findDevice(host, "vxlan")?.name),
  };
}

export function readFlannel(world: World, node: string): NonNullable<BoardNode["flannel"]> {
  return {
    hasAgent: podsIn(world, "kube-flannel").some(({ pod }) => pod.node === node && pod.status === "Running"),
    hasConflist: outputLinesOf(world, `ssh ${node} ls ${CONFLIST_DIRECTORY}`).length > 0,
  };
}

/** The block around the address of the node's own interface, as in `192.168.64.0/24`. */
function findSubnet({ namespaces: [root] }: HostView): string {
  const block = parseCidr(root?.interfaces.find(({ kind }) => kind === "ethernet")?.addresses[0] ?? "");
  return block === undefined ? "" : `${formatIpv4(block.first)}/${block.prefixLength}`;
}

/** With three nodes, the client's node is a junction with a branch to each of the others. This reads those, and `far`. */
export function readJunction(world: World, { home, away, far }: Readonly<Record<PlugboardSite, HostView>>): Junction {
  return {
    far: readNode(world, far, away.name),
    branches: { home: readBranch(world, { from: away, to: home }), far: readBranch(world, { from: away, to: far }) },
  };
}

function readBranch(world: World, { from, to }: Readonly<Record<"from" | "to", HostView>>): Branch {
  return {
    route: readNode(world, from, to.name).route,
    tunnelEnd: findDevice(to, "vxlan"),
    pods: podsIn(world, "default").flatMap(({ pod }) => (pod.node === to.name ? [pod.name] : [])),
  };
}

/** The first interface of a kind in the node's root network namespace, which the engine lists first. */
function findDevice({ namespaces: [root] }: HostView, wanted: "ethernet" | "bridge" | "vxlan"): Device | undefined {
  const device = root?.interfaces.find(({ kind }) => kind === wanted);
  return device && { name: device.name, address: device.addresses[0]?.split("/")[0] ?? "" };
}

/** The lines of `ip route` in the node's root network namespace. */
function routesOf({ namespaces: [root] }: HostView): readonly string[] {
  return root?.routes ?? [];
}

/** Finds the most specific route that overlaps a Pod CIDR, among lines such as `10.244.1.0/24 via 10.0.0.2`. */
function findRoute(lines: readonly string[], podCidr: string, tunnelDevice?: string): NodeRoute | undefined {
  const podRange = parseCidr(podCidr);
  if (podRange === undefined) return undefined;
  const overlapping = lines.flatMap((line) => {
    const words = line.split(" ");
    const [to = "", _keyword, via = ""] = words;
    // A route into the tunnel names its device, as in `10.244.2.0/24 via 10.244.2.0 dev flannel.1 onlink`.
    const tunnel = words.find((word) => word === tunnelDevice);
    // A route to one address has no prefix length. The word `default` does not parse, so that route is left out.
    const range = parseCidr(to.includes("/") ? to : `${to}/32`);
    if (range === undefined) return [];
    const overlaps = range.first < podRange.first + sizeOf(podRange) && podRange.first < range.first + sizeOf(range);
    return overlaps ? [{ route: { to, via, tunnel }, size: sizeOf(range) }] : [];
  });
  const [smallest] = overlapping.toSorted((one, other) => one.size - other.size);
  return smallest?.route;
}
