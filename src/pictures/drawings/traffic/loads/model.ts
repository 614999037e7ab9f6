// The data of the loads drawing. A client sends HTTP requests, called orders, through a Service or a proxy to several
// Pods. Each Pod has a cup that fills with its "work": one unit for each order, or the order's seconds if the task
// limits those. An "app" is the Pods that share a value of the label `app`. A type named "Mark" is a drawn thing.
import type { proxyPools } from "@workbook/engine";
import type { SentOrder } from "@workbook/labs";

/** What the reader hands to the drawing. */
export interface Loads extends LoadRoute {
  readonly client: string;
  /** The name of the Service that the client calls, or "" if it calls a proxy itself or is outside the cluster. */
  readonly service: string;
  /** Set if the client is outside the cluster. */
  readonly entrances: Entrances | undefined;
  /** Set if the orders have times. A cup then holds only those that still wait for their response. */
  readonly stream: Stream | undefined;
  /** A figure has no goal. It opens each connection as it plays, and counts them. */
  readonly isFigure: boolean;
  readonly orders: readonly OrderMark[];
  readonly pods: readonly LoadPodMark[];
  /** What the task judges: each Pod's number of orders, its seconds of work, or the URL paths that it gets. */
  readonly unit: "orders" | "seconds" | "paths";
  /** The most work that one Pod may get, if the task sets a limit. */
  readonly limit: number | undefined;
  /** Whether the task is to cause an overload instead of preventing one. */
  readonly wantsOverload: boolean;
  /** Whether the learner's answer has passed. It is used where the picture is shown without the grader's report. */
  readonly isSolved?: boolean | undefined;
  /**
   * Which parts are hidden because the learner has yet to look them up. Undefined unless the picture shows how the
   * Service finds its Pods.
   */
  readonly hides: Readonly<Record<"endpoints" | "selector" | "labels", boolean>> | undefined;
}

/** One request, as it is drawn in the cup of the Pod that got it. */
export interface OrderMark extends SentOrder {
  /** The work that its Pod got before it, which lies below it in the cup. */
  readonly workBefore: number;
  /** Whether it is beyond its Pod's limit, or at the wrong Pod. */
  readonly isBad: boolean;
  /** In a stream, when it was sent and how long its response took. */
  readonly span?: Readonly<Record<"at" | "millis", number>>;
  /** How it came in from outside the cluster. */
  readonly entry?: Entry | undefined;
}

/** Times in milliseconds. */
export interface Stream {
  readonly length: number;
  /** From when the run repeats. A Pod's share of the orders is counted from there. */
  readonly repeatsAt: number;
}

/** A Pod that can get orders. */
export interface LoadPodMark {
  readonly name: string;
  readonly app: string;
  readonly node: string | undefined;
  /** For a client outside the cluster, the type of the Service that has its app's name, and `<pending>` if that waits for an address. */
  readonly exposure: readonly string[];
  /** The text below it: its name, or its app's name if its own is generated. */
  readonly label: string;
  /** Whether it has joined or replaced the Pods with which the lab began. */
  readonly isNew: boolean;
  /** The work of all its orders. */
  readonly work: number;
  readonly ip: string;
  /** The first `containerPort` that it declares. */
  readonly port: number | undefined;
  /** Its Kubernetes labels, each as `key: value`. */
  readonly labels: readonly string[];
  /** Whether an EndpointSlice of the Service lists it, and does so as ready. */
  readonly isListed: boolean;
  readonly isReady: boolean;
  /** The URL paths that the task wants its app to get. */
  readonly wantedPaths: readonly string[];
  /** The id of the lab's check for it. The dashed outline around it is filled once that check passes. */
  readonly check: string | undefined;
}

/** The ways into the cluster that exist, and those that the client tries in vain. */
export interface Entrances {
  readonly nodes: readonly string[];
  /** Each is open on every node, or on none. */
  readonly ports: readonly Entrance[];
  readonly balancers: readonly Entrance[];
}

export interface Entrance {
  /** The number of a node port, or the IP address of a load balancer. */
  readonly address: string;
  /** The Service that has it, if any: the app that it selects, and whether its `externalTrafficPolicy` is `Local`. */
  readonly service: { readonly name: string; readonly app: string; readonly isLocal: boolean } | undefined;
}

/** The addresses of the entrances that an order has passed. A part is undefined if the order did not come there. */
export interface Entry {
  readonly balancer: string | undefined;
  readonly node: string | undefined;
  readonly port: string | undefined;
}

/** What lies between the client and the Pods. */
export interface LoadRoute {
  /** The Service's selector, each label as `key: value`. */
  readonly selector: readonly string[];
  readonly proxies: readonly LoadProxyMark[];
  /** Where the selected proxy sends its requests. */
  readonly upstream: Upstream | undefined;
  /** The addresses that it holds. */
  readonly backends: readonly string[];
  /** The name of a headless Service beside the apps. */
  readonly headless: string | undefined;
  /** What the Ingresses beside the apps route: a host with a path, and the name of the Service that gets it. */
  readonly rules: readonly Readonly<Record<"url" | "service", string>>[];
}

/** A proxy or an ingress controller that the Service can select instead of the Pods. */
export interface LoadProxyMark {
  readonly name: string;
  readonly kind: "proxy" | "ingress";
  /** Layer 4 forwards TCP connections, and layer 7 HTTP requests. */
  readonly layer: 4 | 7;
  readonly isReady: boolean;
  readonly node: string | undefined;
  /** Whether the Service's selector matches it. Without a Service, it counts as selected. */
  readonly isSelected: boolean;
}

/** Where a proxy forwards to: another Service, Pods, an address that nothing has any more, or back to its own Service. */
export type Upstream =
  | { readonly kind: "service"; readonly name: string; readonly port: number }
  | {
      readonly kind: "pods";
      readonly port: number;
      /** Undefined if the proxy has only one Pod to choose from. */
      readonly method: Method | undefined;
    }
  | { readonly kind: "gone"; readonly ip: string }
  | { readonly kind: "loop" };

/** A proxy's load-balancing algorithm. */
export type Method = ReturnType<typeof proxyPools>[number]["method"];
