// The data of the address-map drawing, which shows where IPv4 addresses lie. A scene with hosts is at the top, and
// rulers of the address space are below it. A `position` is an address as a number.
import type { ClassTrial, PictureOptions } from "@workbook/labs";
import type { PictureResult } from "../../contract.ts";

/** The packets arrive, and reveal the outcome, when this fraction of the animation has played. */
export const REVEAL = 0.6;

/** The lab's `picture`, whose fields labs/format/pictures describes. */
export type AddressMapOptions = PictureOptions["address-map"];
export type HostOptions = NonNullable<AddressMapOptions["hosts"]>[number];
/** Something that the task wants, which gets a dashed outline. */
export type Goal = NonNullable<AddressMapOptions["goals"]>[number];

export interface Address {
  /** Such as `192.168.0.10`. */
  readonly text: string;
  readonly position: number;
  readonly prefixLength?: number | undefined;
}

/** Consecutive addresses, from the position `first`. */
export interface AddressSpan {
  readonly first: number;
  readonly size: number;
}

/** A CIDR block that is magnified on a ruler of its own. */
export interface AddressBlock extends AddressSpan {
  readonly cidr: string;
  readonly prefixLength: number;
  /** The host whose address must be in this block, according to the task. */
  readonly wants: Pick<HostOptions, "name" | "icon"> | undefined;
}

/** Addresses that are marked on a ruler, such as a subnet or the destination of a route. */
export interface Range extends AddressSpan {
  readonly kind:
    | "subnet"
    | "pods"
    | "services"
    | "servicesStart" // Only the first address of the Service CIDR, while the learner must work out its end.
    | "pool" // The addresses that a DHCP server gives out.
    | "taken" // Another network uses them.
    | "nodes" // The subnet of the nodes' own addresses.
    | "entry" // A line of a routing table.
    | "route"
    | "defaultRoute";
  /** The node or network that owns it. If this is empty, its kind is its label. */
  readonly name: string;
  /** Where an `entry` leads: its gateway, or else its interface. */
  readonly nextHop?: string;
  /** Whether a planned range has addresses that are routed on the internet. */
  readonly isPublic?: boolean;
}

/** A computer, node, Pod or Service in the scene. */
export interface Host {
  readonly name: string;
  readonly icon: HostOptions["icon"] | "pod";
  /** Undefined if it has none, or the learner has yet to find it. */
  readonly address: Address | undefined;
  /** Whether it is drawn beyond the router. */
  readonly isFar: boolean;
  /** The task wants it to be unreachable. */
  readonly isCutOff?: boolean;
  /** A Service that has a host's address as an external IP, and not as its cluster IP. */
  readonly isExternal?: boolean;
  /** Whether it has replied. It is `idle` if no reply is expected. */
  readonly state: "idle" | "replied" | "silent";
}

/** The scene in which hosts are drawn along a cable, and the first one pings the others. */
export interface Cable {
  readonly kind: "cable";
  readonly hosts: readonly Host[];
  /** The names of the machines at which pings were lost. A loss at one that is not drawn is marked at the router. */
  readonly losses: readonly string[];
  /** Whether the sender has replied to its own ping. */
  readonly isLoop: boolean;
  /** The route that the sender chose for the last ping. */
  readonly route: string;
  /** Why the last connection failed, in the words of `nc`. */
  readonly error: string | undefined;
  /** Whether the drawing marks the host that `isCutOff`. Otherwise the learner has to find that out. */
  readonly revealsCutOff: boolean;
  readonly groups: readonly AddressGroup[];
  /** How many Pods fit into the sender's subnet, and how many the task wants. */
  readonly capacity: Readonly<Record<"count" | "wanted", number>> | undefined;
}

/** An address that several hosts receive. It is drawn as a band below them. */
export interface AddressGroup {
  readonly address: string;
  readonly kind: "broadcast" | "multicast";
  /** Whether it reaches one subnet, or every host on the link. */
  readonly scope: "subnet" | "link";
  /** The indexes of its first and last host in `Cable.hosts`. */
  readonly from: number;
  readonly to: number;
}

/** A cluster's planned Pod and Service ranges, and how the Pods' range divides among the nodes. */
export interface Plan {
  /** Each of these two is a CIDR block, or `?` if the learner has not entered a valid one. */
  readonly pods: string;
  readonly services: string;
  /** How many Pod CIDRs the Pods' range has. */
  readonly count: number;
  /** One cell for each node that the task needs. */
  readonly nodes: readonly NodeCell[];
}

/** If the range has more Pod CIDRs than there are nodes, the last two cells are "more" and its last Pod CIDR. */
type NodeCell =
  | number // The position at which the node's Pod CIDR begins.
  | "none" // No Pod CIDR is left for the node.
  | "more"; // An ellipsis.

/** The scene in which the learner tries an address of each class, A to E. */
export interface Classes {
  readonly kind: "classes";
  /** The latest attempt for each class that has been tried. */
  readonly trials: readonly ClassTrial[];
}

/** The scene in which a server in a Pod is called from its node and from inside the Pod. */
export interface Listener {
  readonly kind: "listener";
  readonly podAddress: string;
  /** Whether a connection from the node to `podAddress` succeeds. */
  readonly acceptsOutside: boolean;
  /** Whether a connection from inside the Pod to 127.0.0.1 succeeds. */
  readonly acceptsInside: boolean;
  /** The learner has yet to find the address on which the server listens. */
  readonly isHidden: boolean;
}

/** What the reader hands to the drawing. */
export interface AddressMap {
  readonly scene: Cable | Classes | Listener;
  /** The address that the scene is about, such as the sender's. It is marked on the ruler of all addresses. */
  readonly subject: Address | undefined;
  /** The magnified blocks. */
  readonly zoom: readonly AddressBlock[];
  readonly ranges: readonly Range[];
  readonly plan?: Plan;
  /** The learner must work out the prefixes of the magnified blocks. */
  readonly hidesPrefixes: boolean;
  /** Which of the subject's four numbers is drawn in binary, from 1 to 4. */
  readonly bits: number | undefined;
  /** If the learner can drag the end of the prefix, the name of the level's slider that this moves. */
  readonly drag: string | undefined;
  readonly goals: readonly Goal[];
  /** In a figure with `steps`: the maps that play before this one. */
  readonly earlier?: readonly AddressMap[];
}

/** The part of the data that depends on the kind of scene, with the `facts` that a figure's captions can use. */
export type SceneReading = Pick<AddressMap, "scene" | "subject" | "ranges" | "plan"> &
  Pick<PictureResult<AddressMap>, "facts">;

/** Whether there are addresses for fewer Pods than the task wants. */
export function isCramped(scene: AddressMap["scene"]): boolean {
  return scene.kind === "cable" && scene.capacity !== undefined && scene.capacity.count < scene.capacity.wanted;
}
