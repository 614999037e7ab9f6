import type { Address } from "../../foundations/kernel/process.ts";
import type { Answer, Endpoint } from "./exchange.ts";
import type { NetNamespace, Table } from "./fabric.ts";

/**
 * Messages by which a flow of requests learns which endpoints a node's rules distribute it to. `follow` asks for the backends of one `ip:port`; they come at
 * once and again after each sync that changes them, until `unfollow`.
 */
export type ToProxy =
  | { readonly kind: "follow"; readonly id: number; readonly address: string }
  | { readonly kind: "unfollow"; readonly id: number }
  /** Rules that kube-proxy wrote were changed by hand. */
  | { readonly kind: "rules-edited" };

export interface FromProxy {
  readonly kind: "backends";
  readonly id: number;
  /** Undefined: the node has no rule for the address. Empty: no endpoint can be used. */
  readonly backends: readonly Endpoint[] | undefined;
}

/** What kube-proxy has written into the kernel of its node. */
export interface ProxyTables extends Pick<NetNamespace, "chains" | "sets" | "servers" | "udpCleanups"> {
  /** The addresses of the device kube-ipvs0. */
  readonly addresses: readonly string[];
  /** The responses on health check node ports. */
  readonly health: Table<Answer>;
}

/** What a kube-proxy that exits leaves in the kernel. */
export interface LeftRules {
  readonly kind: "rules-left";
  readonly tables: ProxyTables;
  readonly texts: Readonly<Record<RulesFormat, string>>;
}

/** The text of the configuration that a container of kube-proxy was started with. */
export interface ProxyConfigured {
  readonly kind: "proxy-configured";
  readonly text: string;
}

export type RulesFormat = "nft" | "ipvsadm";

/** Asks a node's kube-proxy for the rules that it has written: as tables, or as a tool prints them. */
export interface RulesQuery {
  readonly kind: "rules-query";
  readonly id: number;
  readonly format?: RulesFormat;
  /** Asks only for the backends of this `ip:port`. */
  readonly address?: string;
}

export interface RulesReply {
  readonly kind: "rules-reply";
  readonly id: number;
  readonly tables?: ProxyTables;
  readonly backends?: readonly Endpoint[] | undefined;
  /** Empty if kube-proxy works in another mode. */
  readonly text?: string;
}

export type RecordType = "A" | "AAAA" | "CNAME" | "PTR" | "SRV";

/** A question to a name server, as one packet of RFC 1035 has it. */
export interface NameQuery {
  readonly kind: "name-query";
  readonly id: number;
  /** Without the dot at its end. */
  readonly name: string;
  readonly type: RecordType;
  /** The CoreDNS Pod that the packet reached. A query that it forwards leaves from there. */
  readonly pod?: { readonly host: Address; readonly ip: string; readonly isTraced: boolean };
  readonly stream?: QueryStream;
}

/** The equal queries of a busy client that one query stands for. */
export interface QueryStream {
  /** A later stream of the same source replaces this one. */
  readonly source: string;
  readonly perSecond: number;
  readonly forMillis: number;
}

/** Tells a node how much of a stream its CoreDNS Pod gets. */
export interface QueryLoad extends QueryStream {
  readonly kind: "query-load";
  readonly ip: string;
}

/** Asks the node of a CoreDNS Pod to send that Pod's query to an upstream server. The node sends a `NameReply` if a response arrives. */
export interface NameForward extends Omit<NameQuery, "kind" | "pod"> {
  readonly kind: "name-forward";
  readonly pod: NonNullable<NameQuery["pod"]>;
  readonly upstream: string;
}

export interface NameReply {
  readonly kind: "name-reply";
  readonly id: number;
  readonly reply: NameAnswer;
}

/** What a name server says. NOERROR without records means: the name exists, records of the type do not (NODATA, RFC 2308). */
export interface NameAnswer {
  readonly code: "NOERROR" | "NXDOMAIN" | "SERVFAIL";
  /** The server answers for a zone of its own. */
  readonly isAuthoritative: boolean;
  readonly records: readonly NameRecord[];
  /** The addresses of the targets of SRV records. */
  readonly additional: readonly NameRecord[];
  /** The server writes the query into its log. */
  readonly isLogged?: true;
  /** The line that the server writes into its log about a failure. */
  readonly error?: string;
  /** The world outside the cluster has no names: whoever asks must say so. */
  readonly isOutside?: boolean;
}

/** Describes the limit that a reply has met, if the name or the target of its alias is on the internet. */
export function outsideGapOf({ isOutside, records }: NameAnswer, name: string): string | undefined {
  return isOutside === true ? `names outside the cluster: ${records.at(-1)?.value ?? name}` : undefined;
}

export interface NameRecord {
  readonly name: string;
  readonly ttlSeconds: number;
  readonly type: RecordType;
  /** `10.96.0.1`; for SRV `0 100 80 web.default.svc.cluster.local`. */
  readonly value: string;
}
