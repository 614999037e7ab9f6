// The scene of the raft drawing: an etcd cluster at one moment, and the value of one key in it.
// The key is a shop's stock of teapots. So a client of etcd is drawn as a shop, and a sale is a write that lowers the
// value by one.
import type { KeyCall, KeyMember, KeyView } from "@workbook/engine";
import type { PictureOptions } from "@workbook/labs";

export type RaftOptions = PictureOptions["raft"];
export type GoalKind = NonNullable<RaftOptions["goals"]>[number];

/** The data of the whole picture. `links` connect the members. */
export interface KeyScene extends Pick<KeyView, "links"> {
  /** The messages under way. In a figure, each has the `share` of its way that it has covered. */
  readonly flights: readonly (KeyView["flights"][number] & { readonly share?: number })[];
  readonly key: string;
  /** The optional parts that the level wants drawn, such as `timers` or `logs`. */
  readonly show: NonNullable<RaftOptions["show"]>;
  readonly members: readonly DrawnMember[];
  readonly sites: readonly RaftSite[];
  /** How long a message takes from one member to another. */
  readonly lagMillis: number;
  readonly shops: readonly RaftShop[];
  /** Whether a leader has a quorum. */
  readonly acceptsWrites: boolean;
  readonly goals: readonly RaftGoal[];
  readonly targets: GoalTargets;
  /** The failures that the level wants the cluster to survive. */
  readonly losses: readonly VoterLoss[];
  /** How many voting members run. */
  readonly running: number;
  /** How many voting members there are. Undefined while the learner has yet to list them. */
  readonly voters: number | undefined;
  readonly quorum: number;
}

/** A member, or a machine that could be one. A listed member without a machine has only a name and an absence. */
export interface DrawnMember extends Partial<KeyMember> {
  readonly name: string;
  /** In a figure, the value of a write that a leader has removed from its log. */
  readonly overwritten?: string | undefined;
  /** Why it takes no part in the cluster, if it does not. */
  readonly absence:
    | "off" // It was stopped cleanly.
    | "crashed"
    | "spare" // Its machine has never been a member.
    | "removed"
    | "unstarted" // It is in the member list, but has never run.
    | undefined;
}

/** A data center, whose hosts lose power together. */
export interface RaftSite {
  readonly name: string;
  readonly hosts: readonly string[];
  /** Those of its hosts that are voting members. */
  readonly voters: readonly string[];
  /** Whether it has voters, of which none runs. */
  readonly hasLostPower: boolean;
}

/** A client of etcd. A level has a single one, or two "sellers" that compete for the stock. */
export interface RaftShop {
  readonly name: string;
  /** The member that a seller always calls. A single shop has none. */
  readonly member: string | undefined;
  /** The key's value, as far as this client knows it. */
  readonly stock: string | undefined;
  /** The revision of the key that a seller has read. Undefined again once it has written. */
  readonly revision: number | undefined;
  /** The learner's latest read or write as this client. */
  readonly call: KeyCall | undefined;
  /** In a figure, its calls so far, numbered among those of all clients, and the most that a client has by the end. */
  readonly steps?: readonly (Pick<KeyCall, "verb" | "value" | "outcome"> & { readonly number: number })[];
  readonly stepRows?: number;
  /** The result of that call, which decides the shop's facial expression and caption. */
  readonly status:
    | "client" // There is nothing to report, so the caption only says "client".
    | "waits"
    | "committed"
    | "miscounted" // The write was committed, but did not lower the value by one, as the task asks.
    | "lostUpdate" // Its sale has been overwritten.
    | "conflict" // etcd has refused its transaction.
    | "timedOut"
    | "staleRead"
    | "currentRead";
}

/** Something that the task asks for, such as a new leader. It is drawn as a dashed outline until it is done. */
export interface RaftGoal {
  readonly kind: GoalKind;
  /** Whether the cluster is in that state, whatever the checks say. */
  readonly isMet: boolean;
  /** The id of the check that must pass for the goal to be drawn as done. Without one, all checks must pass. */
  readonly check: string | undefined;
}

/** Which member or site each goal's outline surrounds, and which values its label names. */
export interface GoalTargets {
  readonly members: Readonly<Record<"new-leader" | "lagging-voter" | "maintenance" | "partition", string | undefined>>;
  readonly site: string | undefined;
  /** The number in the label of the goal `sale`: the value to write while it is open, and the value written once met. */
  readonly sale: Readonly<Record<"open" | "met", number>>;
}

/** A failure that the cluster must survive: the member or site that is lost, and how many voters would still run. */
export interface VoterLoss {
  readonly name: string;
  readonly left: number;
}
