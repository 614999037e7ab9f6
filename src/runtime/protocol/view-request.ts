export type ViewName =
  | "address"
  | "browser"
  | "charts"
  | "cluster"
  | "etcd"
  | "metrics"
  | "network"
  | "object"
  | "pod"
  | "scheduler"
  | "timeline";

/** The options that a chapter may give each view. docs/contributing/views.md introduces them. */
export const VIEW_OPTIONS: Readonly<Record<ViewName, readonly string[]>> = {
  address: ["value", "contains"],
  /** In full, `pod/NAME.NAMESPACE:PORT/PATH`. By default, the first address that customers would use. */
  browser: ["address"],
  charts: ["show"],
  /**
   * By default, all namespaces but `kube-system` and its relatives, and the control plane only while a component is
   * stopped or where src/pictures/views/initial-options.ts says so.
   */
  cluster: ["namespace", "control", "labels"],
  etcd: [],
  /**
   * Quote a query's label values with `'`. `unit` is `perSecond`, `ratio`, `seconds`, `bytes` or `count`, and `range` a
   * duration. The panel `average` is drawn only on request.
   */
  metrics: ["query", "unit", "range", "panels", "namespace"],
  network: ["packet", "detail", "hosts", "show"],
  object: ["object", "field"],
  /** By default, the Pod with the most containers. */
  pod: ["pod"],
  /** By default, the Pod that was scheduled last, even in an earlier block. */
  scheduler: ["pod"],
  /** `who` lists `you`, `API server`, `etcd`, `controllers`, `scheduler`, `kube-proxy`, `kubelet` or `runtime`. */
  timeline: ["about", "who", "show"],
};

export type ViewOptions = Readonly<Record<string, string | undefined>>;

export interface ViewRequest {
  readonly name: ViewName;
  readonly options: ViewOptions;
}
