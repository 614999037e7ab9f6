import type { TlsHandshake, TlsOffer } from "../../foundations/formats/tls.ts";
import type { Address, Millis } from "../../foundations/kernel/process.ts";

/** One request that somebody makes to an address and port: what a client, a probe or a balancer sends. */
export type Exchange =
  | {
      readonly kind: "http";
      readonly port: number;
      readonly path: string;
      readonly method?: string;
      /** The host that the client names, with its port where that was written. */
      readonly host?: string;
      readonly headers?: Readonly<Record<string, string>>;
      readonly isTls?: boolean;
      /** It breaks off where the certificate comes from an authority that is not known everywhere. */
      readonly isWary?: true;
      /** The only authority that the client trusts, as a certificate in PEM. */
      readonly trusts?: string;
      /** The client's certificate, in PEM. */
      readonly certificate?: string;
      readonly key?: { readonly path: string; readonly text: string };
      readonly tls?: TlsOffer;
      /** What is sent along, as text. */
      readonly body?: string;
      /** The client shows the head of the answer, which comes only then. */
      readonly showsHead?: true;
      /** The source address that the server sees; set only while the server responds. */
      readonly client?: string;
      /** The source port that the server sees, if the connection's packets could have been observed. */
      readonly clientPort?: number;
      /** How many reverse proxies the request has passed. */
      readonly proxies?: number;
      /** Requests with the same value share one kept-alive connection. Without it, each has its own. */
      readonly connection?: string;
      /** The client closes that connection after this request. */
      readonly isLast?: true;
      /** An order of the tea shop's customers, whose connection may take a route that the node remembers. */
      readonly isRoutine?: true;
    }
  /** Plain bytes. With `udp` they are one datagram instead of a connection. */
  | {
      readonly kind: "tcp";
      readonly isDatabaseClient?: true;
      readonly client?: string;
      readonly udp?: { readonly sourcePort?: number };
      readonly port: number;
      readonly body?: string;
    }
  | { readonly kind: "grpc"; readonly port: number; readonly service: string };

/** The `connection` of a flow that keeps a pool of them. */
export const POOL = "pool";

export function isPooled(exchange: Exchange): boolean {
  return exchange.kind === "http" && exchange.connection === POOL;
}

/** A database as a client sees it when it connects. */
export interface DatabaseView {
  readonly server: string;
  readonly settings: Readonly<Record<string, string>>;
  /** The file that holds its data, and the content of that file. */
  readonly path: string;
  readonly text: string;
}

/** What comes back. The latency is the server's own; the way there and back comes on top. */
export type Answer =
  /** Nothing listens on the port: a reset comes back at once. `drainMillis` is how long earlier requests have to finish. */
  | { readonly kind: "refused"; readonly drainMillis?: Millis }
  /** The packets are lost: no such address, a dead host, a filter. */
  | { readonly kind: "unreachable" }
  /** The connection is accepted, and then nothing comes. `hasWaited`: the client's patience is already used up. */
  | { readonly kind: "silent"; readonly hasWaited?: true }
  /** The connection is accepted; for `tcp` that is all that was asked. */
  | {
      readonly kind: "accepted";
      readonly latencyMillis: Millis;
      readonly database?: DatabaseView;
      /** Set if the listener is an API server: the address that it advertises. */
      readonly apiServerIp?: string;
      /** What a database or a listening `nc` sends back. */
      readonly reply?: string;
      /** The real server would reply to these bytes. */
      readonly isReplyLeftOut?: true;
      readonly tls?: TlsHandshake;
    }
  | {
      readonly kind: "http";
      readonly status: number;
      readonly latencyMillis: Millis;
      readonly body?: string;
      /** The size of a served file, if its content is not kept. */
      readonly bodyBytes?: number;
      readonly location?: string;
      /** The line with the status, and the headers. */
      readonly head?: readonly string[];
      /** Who gives the answer in its place: to a single request, and to who observes. */
      readonly handler?: Address;
      /** The server is a reverse proxy, which forwards a single request instead of giving this response. */
      readonly isRelayed?: true;
      /** The server closes a connection that the client wanted to keep. */
      readonly closes?: true;
      /** A flow loses this response if the server ends before the latency has passed. */
      readonly isInterruptible?: true;
      /** Set for a request with a `tls` offer, by a server whose TLS is modeled. */
      readonly tls?: TlsHandshake;
      /** In a monitored cluster: the ID of the container that responds, and how long it has already waited for other servers. */
      readonly servedBy?: string;
      readonly waitedMillis?: Millis;
    }
  | {
      readonly kind: "grpc";
      readonly status: "SERVING" | "NOT_SERVING" | "SERVICE_UNKNOWN" | "UNIMPLEMENTED";
      readonly latencyMillis: Millis;
    };

/** What the requests of a flow get: all the same, or each one of several with the same chance. */
export type Answers = Answer | readonly Answers[];

/** Where an exchange goes. */
export interface Endpoint {
  readonly ip: string;
  readonly port: number;
}

/**
 * Messages by which processes reach what listens on a host. A host's runtime (`<node>/containerd`) or an outside host
 * (`outside/<name>`) answers them.
 *
 * `connect` is one exchange; the answer comes once. `observe` asks for the answer that every such exchange would get from now on: it
 * comes at once and again each time it changes, until `unobserve`. A flow of a thousand requests thus costs only as many steps as its outcome has
 * changes, and a single request that somebody looks at gets the same answer.
 */
export type ToHost =
  | {
      readonly kind: "connect";
      readonly id: number;
      readonly ip: string;
      readonly exchange: Exchange;
      /** The address that it comes from, for logs; the machine's own when absent. */
      readonly client?: string;
      /** Tells several of the same step apart. */
      readonly number?: number;
      /** The handshake has already passed the network's tables. */
      readonly isOpen?: true;
      /** Its packets are in the trace, and so are those of the connections that it causes. */
      readonly isTraced?: true;
      /** The client is a program of this host, and the address may be anywhere. */
      readonly isFromHere?: true;
    }
  | {
      readonly kind: "observe";
      readonly id: number;
      readonly ip: string;
      readonly exchange: Exchange;
      /** One connection that stays open, not a new one for each exchange. */
      readonly isKeptAlive?: true;
      /** The client's IP address, or the name of its node; by default the machine of the sending process. */
      readonly client?: string;
      /** The Service address that the client connects to, which its node translates to `ip`. */
      readonly service?: Endpoint;
    }
  | { readonly kind: "unobserve"; readonly id: number };

export type FromHost =
  | { readonly kind: "connected"; readonly id: number; readonly answer: Answer }
  | { readonly kind: "observed"; readonly id: number; readonly answer: Answer };

/** The same as `observed`, from who answers in place of a host's program. */
export interface Shared {
  readonly kind: "shared";
  readonly id: number;
  readonly answers: Answers;
}

/** Whether an answer within `timeoutMillis` is what a client calls success: 2xx or 3xx, an accepted connection, SERVING. */
export function isSuccess(answer: Answer, timeoutMillis: Millis): boolean {
  switch (answer.kind) {
    case "refused":
    case "unreachable":
    case "silent":
      return false;
    case "accepted":
      return answer.latencyMillis < timeoutMillis;
    case "http":
      return answer.latencyMillis < timeoutMillis && answer.status >= 200 && answer.status < 400;
    case "grpc":
      return answer.latencyMillis < timeoutMillis && answer.status === "SERVING";
  }
}
