import type { Address, Effect, Millis } from "../../../foundations/kernel/process.ts";
import type { FabricChanges } from "../../../network/stack/changes.ts";
import type { Answer, Exchange } from "../../../network/stack/exchange.ts";
import type { Fabric } from "../../../network/stack/fabric.ts";
import type { Hop } from "../../../network/stack/traversal.ts";
import type { ConnectOptions, ConnectResult } from "./connection.ts";

/** A node's network tables during one step, which may change them. */
export interface Networks {
  /** The namespace of the machine itself. */
  readonly machine: string;
  /** The tables that result from the node's Pods, CNI configuration and kube-proxy. */
  readonly derived: () => Fabric;
  /** The changes that commands and traffic have made to the derived tables. */
  changes: FabricChanges | undefined;
  /** The derived tables with the changes applied, computed on first use. */
  fabric?: Fabric;
  readonly now: Millis;
  /** When the step began. It seeds random choices, which must not change when a held step runs again. */
  readonly startedAt: () => Millis;
  /** A command of this step has changed the tables. */
  isEdited: boolean;
  /** An earlier command has changed the tables of some node. */
  readonly wasEdited: boolean;
  /** The machine that has an address or is on the path to it; undefined if there is none. */
  readonly elsewhere: (ip: string, timeoutMillis?: Millis) => RemoteMachine | undefined;
  /** The machines that a broadcast may reach. */
  readonly nodeAddresses: () => readonly string[];
  /** The tables of other nodes as the packets of this step have left them. */
  readonly others: Map<string, Fabric>;
  /** The effects that this step sends. */
  readonly orders: Effect[];
  /** The processes of the machine, where a tool may see them. */
  readonly processes: () => readonly NetworkProcess[];
  /** Packet captures that run concurrently with the commands of the same line. */
  readonly captures: Capture[];
  /** Another command on this node is capturing packets. */
  readonly isCapturing: boolean;
  /** Lets time pass for the captures, and shows them what passes the machine. */
  readonly watch: (millis: Millis, isBeside: boolean) => void;
}

export interface NetworkProcess {
  readonly pid: number;
  readonly namespaces: { readonly net: number };
}

export interface Capture {
  readonly see: (hops: readonly Hop[], startedAt: Millis) => void;
  /** Whether it has seen as many packets as it was asked for. */
  readonly hasEnough: () => boolean;
  readonly end: () => void;
}

export interface RemoteMachine {
  readonly name: string;
  /** The machine is switched off, or did not respond in time. Its fabric is then empty. */
  readonly absence?: "off" | "silent";
  /** The address of its process. Absent for a stateless machine. */
  readonly address?: string;
  readonly fabric: Fabric;
  /** A packet capture is running there. */
  readonly isCapturing?: boolean;
}

/** Lazy access to the network tables, which most steps never need. */
export interface NetworkAccess {
  readonly open: () => Networks;
  /** Set by the first call of `open`. */
  networks?: Networks;
  /** Whether connections leave their hops in the trace: those of typed commands do. */
  isTraced: boolean;
  /** See `ConnectOptions`. */
  isRoutine?: true;
  /** Set once a connection has depended on the network. */
  isUsed?: true;
  /** How many connections and DNS queries the step has made. */
  count: number;
  /** The connections that a client keeps open between its requests. */
  keptAlive?: Readonly<Record<string, ConnectResult | undefined>>;
  /** The step's latest connection that left no hops in the trace. */
  untraced?: Pick<UntracedRequest, "destination" | "backend" | "isServed">;
}

/** A connection of a loop in a container. The Cluster view draws it, although its packets are not in the trace. */
export interface UntracedRequest {
  readonly at: Millis;
  readonly destination: string;
  /** The address of the listener, after any DNAT. Unknown if none was reached. */
  readonly backend: string | undefined;
  readonly isServed: boolean;
}

/** The hops of one exchange of packets through the node. */
export interface CapturedHops {
  readonly hops: readonly Hop[];
  readonly at: Millis;
}

/** A request to capture the node's packets for a while. */
export interface PacketWatch {
  readonly kind: "network-watch";
  readonly id: number;
  readonly millis: Millis;
  /** The index of this request within its step. */
  readonly turn: number;
  /** The capture runs concurrently with other commands of its line. */
  readonly isBeside: boolean;
}

/** The kubelet reports a probe that it has made while a capture runs. */
export interface ProbeSent extends Pick<ConnectOptions, "ip" | "number" | "timeLimitMillis"> {
  readonly kind: "probe-sent";
  readonly exchange: Exchange;
  readonly answer: Answer;
}

export interface LongCapture {
  readonly to: Address;
  readonly id: number;
  readonly seen: readonly CapturedHops[];
}
