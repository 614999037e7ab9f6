// What a container's processes can ask of its network.
import type { Millis } from "../../../foundations/kernel/process.ts";
import type { Exchange } from "../../../network/stack/exchange.ts";
import type { FetchResponse } from "../../../foundations/posix/web/request.ts";
import type { NameAnswer, RecordType, QueryStream } from "../../../network/stack/resolve.ts";

/** What a container sees of the network. */
export interface ContainerNetwork {
  readonly ip: string;
  readonly gateway: string;
  readonly prefixLength: number;
  readonly isHostNetwork: boolean;
  /** The network namespace that its processes are in. */
  readonly space: string;
  /** Sends a request. The result is `silent` if it times out. */
  readonly fetch: (ip: string, exchange: Exchange, timeoutMillis?: Millis) => FetchResponse;
  /** When the queries and requests so far had ended. A step that waits is rerun, so its own `now` cannot tell. */
  readonly clock: () => Millis;
  /** Sends a DNS query. Absent if the cluster has no name server. */
  readonly query?: (server: string, question: NameQuestion) => DnsQueryResult;
  /** The same for a process in another network namespace of the node. */
  readonly enter: (space: string) => ContainerNetwork;
}

export interface NameQuestion {
  readonly name: string;
  readonly type: RecordType;
  readonly isTcp?: boolean;
  readonly stream?: QueryStream;
}

/** A DNS response, `refused` if nothing listens, or `silent` on a timeout. */
export type DnsQueryResult = NameAnswer | { readonly code: "refused" | "silent" };
