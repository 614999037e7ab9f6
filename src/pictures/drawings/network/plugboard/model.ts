// The data of the plugboard drawing, which shows what CNI plugins have set up: the bridges, veth pairs, addresses and
// routes of two or three nodes. A client Pod on the node called `away` pings the Pods on the node called `home`.
import type { HostView } from "@workbook/engine";
import type { PictureOptions } from "@workbook/labs";
import type { Sight } from "../../reading/sight.ts";

/** How many Pods the drawing has room for, besides the client. */
export const PODS_MAX = 5;
/** Drawn in place of a fact that the learner has yet to find. */
export const UNSEEN = "?";

/** The three things that a Pod's network needs. */
export type NetworkPart = "veth" | "address" | "gateway";

/** One of the two nodes that are always drawn. */
export type PlugboardSide = "home" | "away";
/** A node of the drawing. `far` is a third one, which is drawn only with tunnels. */
export type PlugboardSite = PlugboardSide | "far";

/** The engine's view of each drawn node's network. */
export interface DrawnHosts {
  readonly home: HostView;
  readonly away: HostView;
  readonly far: HostView | undefined;
}

/** The lab's `picture`, whose fields labs/format/pictures/cluster/plugboard.ts describes. */
export type PlugboardOptions = PictureOptions["plugboard"];
/** A dashed outline around Pods that must reply or start, or whose CNI ADD or DEL must fail. */
export type PlugboardGoal = NonNullable<PlugboardOptions["goals"]>[number];

/** What the reader hands to the drawing. */
export interface Plugboard {
  /** The optional details that are drawn, such as `routes` or `files`. */
  readonly show: NonNullable<PlugboardOptions["show"]>;
  /** What the task wants: `replies` from all Pods, a Pod that is `stuck` at its start, or the `deletion` of one. */
  readonly goal: NonNullable<PlugboardOptions["goal"]>;
  /** The dashed outlines that mark the parts of that goal. */
  readonly goals: readonly PlugboardGoal[];
  readonly nodes: Readonly<Record<PlugboardSide, BoardNode>>;
  /** Only if `show` has `tunnels`: the third node, and how the client's node is connected to each of the others. */
  readonly junction?: Junction | undefined;
  /** The Pod that sends the pings. It runs on `away`. */
  readonly client: BoardPod | undefined;
  /** Set if one ping between two Pods replaces those of the client. */
  readonly pair: PlugboardOptions["ping"];
  /** The Pods that are pinged. They run on `home` or `far`. */
  readonly pods: readonly BoardPod[];
  /** How many of the original Pods on `home` are gone. A running Pod counts even if a new one has its name. */
  readonly lostPods: number;
  readonly installation: Installation;
  /** In one task, the client's log shows a request from some Pod. This is its address, once the learner has found it. */
  readonly source: string | undefined;
  /** Whether the task's goal is reached. */
  readonly isReached: boolean;
  /** In a figure with `steps`: the boards that play before this one. */
  readonly earlier?: readonly Plugboard[];
}

export interface BoardNode {
  readonly name: string;
  readonly isReady: boolean;
  readonly address: string;
  /** The subnet of that address. Two nodes in different ones have a router between them. */
  readonly subnet: string;
  readonly podCidr: string;
  /** False until a plugin creates the bridge for the first Pod. */
  readonly hasBridge: boolean;
  /** The bridge's address, which is the Pods' default gateway. It is empty without a bridge. */
  readonly gateway: string;
  /** Its most specific route to the other node's Pods, besides the default route. */
  readonly route: NodeRoute | undefined;
  /** A faulty route, which sends the packets for its own Pods to a gateway instead of its bridge. */
  readonly strayRoute: NodeRoute | undefined;
  /** Only if `show` has `agents`: whether Flannel's agent runs on it, and whether it has a conflist. */
  readonly flannel?: Readonly<Record<"hasAgent" | "hasConflist", boolean>>;
}

/** A route, as in `TO via VIA`. */
export interface NodeRoute {
  readonly to: string;
  readonly via: string;
  /** The VXLAN device that it leads into, such as `flannel.1`. */
  readonly tunnel: string | undefined;
}

/** The third node, and the paths from the client's node to both of the others. */
export interface Junction {
  readonly far: BoardNode;
  readonly branches: Readonly<Record<"home" | "far", Branch>>;
}

/** The path from the client's node to one other node. */
export interface Branch {
  /** The route of the client's node to the other node's Pods. */
  readonly route: NodeRoute | undefined;
  /** The other node's VXLAN device. */
  readonly tunnelEnd: Readonly<Record<"name" | "address", string>> | undefined;
  /** The names of the other node's Pods. */
  readonly pods: readonly string[];
}

export interface BoardPod {
  readonly name: string;
  /** As `kubectl get pods` prints it. */
  readonly status: string;
  /** The address in its status, which its interface may lack. */
  readonly address: string | undefined;
  /** Whether another Pod has the same address. */
  readonly isDuplicate: boolean;
  /** Set for the Pod that had the address `Plugboard.source`. It is still drawn after its deletion, crossed out. */
  readonly isDeleted?: boolean;
  /** The beginning of its sandbox's ID, if sandboxes are shown. */
  readonly sandbox: string | undefined;
  /** The CNI operation that keeps failing for it. */
  readonly failedCall: "ADD" | "DEL" | undefined;
  /** The name of the node's end of its veth pair, or empty if it has none. */
  readonly veth: string;
  /** Which parts of its network are set up: `veth`, `address` and `gateway`. */
  readonly has: Readonly<Record<NetworkPart, boolean>>;
  /** Undefined if it was not pinged, as for the client or a Pod without an address. */
  readonly ping: Ping | undefined;
}

/** Where a packet ends. The `link` is the network between the nodes. */
export type PacketEnd =
  | { readonly kind: "pod"; readonly name: string }
  | { readonly kind: "node" | "bridge"; readonly side: PlugboardSite }
  | { readonly kind: "link" | "router" };

/** Where a ping from the client and its reply have ended. */
export interface Ping {
  readonly request: PacketEnd;
  readonly reply: PacketEnd | undefined;
  /** The source address of the request where it ended. */
  readonly source: string;
  readonly destination: string;
  /** The addresses of the outer packet, if a tunnel has wrapped the request. */
  readonly wrapper: Readonly<Record<"source" | "destination", string>> | undefined;
  readonly ending:
    | "replied"
    | "unplugged" // The request ends at the bridge, because the Pod is not attached to it.
    | "unowned" // The request ends at the bridge, because the Pod lacks its address.
    | "misdelivered" // The request reaches the wrong Pod.
    | "lost" // The request ends anywhere else.
    | "unanswered" // The reply ends in a Pod other than the client, as when it cannot leave its own.
    | "replyLost"; // The reply ends anywhere else.
}

/** A file that CNI needs or writes on a node. */
export interface NodeFile {
  readonly name: string;
  readonly exists: boolean;
  /** A plugin that exists, but is not executable. */
  readonly cannotRun?: boolean;
  /** For a reservation, if sandboxes are shown: the beginning of the ID of the sandbox that owns the address. */
  readonly sandbox?: string | undefined;
}

/** The CNI files on the node `home`. */
export interface Installation {
  /** Three files: the network configuration (conflist), its first plugin, and the IPAM plugin that this one calls. */
  readonly chain: readonly NodeFile[];
  /** Where the IPAM plugin records the addresses that it has given out. */
  readonly directory: string;
  /** The file in that directory for each address of the conflist's range. It exists if the address is reserved. */
  readonly reservations: readonly NodeFile[];
}

export function replies({ ping }: BoardPod): boolean {
  return ping?.ending === "replied";
}

/** The Pods that are meant to reply. */
export function targetsOf({ pair, pods, client }: Pick<Plugboard, "pair" | "pods" | "client">): readonly BoardPod[] {
  if (pair === undefined) return pods;
  return [...pods, ...(client === undefined ? [] : [client])].filter(({ name }) => name === pair.to);
}

export function senderOf({ pair, client }: Plugboard): string {
  return pair?.from ?? client?.name ?? "";
}

/** The addresses that are reserved, although no Pod has them. A Pod whose address is still hidden may have any. */
export function leaksOf({ pods, installation }: Pick<Plugboard, "pods" | "installation">): readonly string[] {
  const mayBeInUse = (reserved: string): boolean =>
    pods.some(({ address }) => address === reserved || address === UNSEEN);
  return installation.reservations.flatMap(({ name, exists }) => (exists && !mayBeInUse(name) ? [name] : []));
}

/** Whether the Pod still waits for its network. */
export function isStuck({ status, has }: BoardPod): boolean {
  return status === "ContainerCreating" && !has.veth;
}

/** The address of a Pod or node, unless the lab hides it until the learner has looked it up. */
export function addressIfSeen(sight: Sight, owner: string, address: string): string {
  const isHidden = sight.coverOf("address", owner) !== undefined;
  return isHidden ? UNSEEN : address;
}
