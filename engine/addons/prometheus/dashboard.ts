/** A graph of the default dashboard. Its title is the catalog entry with its id. */
export interface DashboardPanel {
  readonly id:
    | "requests"
    | "errors"
    | "latency"
    | "average"
    | "throttling"
    | "memory"
    | "restarts"
    | "replicas"
    | "alerts"
    | "backlog"
    | "receipts"
    | "workers"
    | "readBack"
    | "cpu";
  readonly query: string;
  readonly unit: "perSecond" | "ratio" | "seconds" | "bytes" | "count";
}

/**
 * The graphs of the applications in some namespaces: first what their clients notice, then the possible causes.
 * The former also have the proxies in `proxyNamespaces`, which see the requests that reach no application.
 */
export function dashboardPanels(
  namespaces: readonly string[],
  proxyNamespaces: readonly string[] = [],
): readonly DashboardPanel[] {
  const scope = matcherOf(namespaces);
  const servers = matcherOf([...namespaces, ...proxyNamespaces]);
  const rateOf = (metric: string, by: string, matchers = scope): string =>
    `sum by (${by}) (rate(${metric}{${matchers}}[2m]))`;
  const requests = rateOf("http_requests_total", "job", servers);
  const errors = rateOf("http_requests_total", "job", `${servers}, code=~"5.."`);
  const throttled = rateOf("container_cpu_cfs_throttled_periods_total", "container");
  const available = `sum by (deployment) (kube_deployment_status_replicas_available{${scope}})`;
  return [
    { id: "requests", unit: "perSecond", query: requests },
    // A job that has never failed has no series of errors.
    { id: "errors", unit: "ratio", query: `(${errors} or 0 * ${requests}) / ${requests}` },
    {
      id: "latency",
      unit: "seconds",
      query: `histogram_quantile(0.95, ${rateOf("http_request_duration_seconds_bucket", "job, le", servers)})`,
    },
    {
      id: "throttling",
      unit: "ratio",
      query: `${throttled} / ${rateOf("container_cpu_cfs_periods_total", "container")}`,
    },
    { id: "memory", unit: "bytes", query: `max by (container) (container_memory_working_set_bytes{${scope}})` },
    { id: "restarts", unit: "count", query: `sum by (container) (kube_pod_container_status_restarts_total{${scope}})` },
    {
      id: "replicas",
      unit: "count",
      query: `${available} or sum by (statefulset) (kube_statefulset_status_replicas_ready{${scope}})`,
    },
    { id: "alerts", unit: "count", query: "count by (alertname, alertstate) (ALERTS)" },
  ];
}

/** Not on the default dashboard. Unlike a percentile, it tells apart services whose latencies share a bucket. */
export function averageLatencyPanel(namespaces: readonly string[]): DashboardPanel {
  const rateOf = (part: string): string =>
    `sum by (job) (rate(http_request_duration_seconds_${part}{${matcherOf(namespaces)}}[1m]))`;
  return { id: "average", unit: "seconds", query: `${rateOf("sum")} / ${rateOf("count")}` };
}

/** Not on the default dashboard: the tea shop's queue and replicas, and the CPU usage, which shows whether its workers are busy. */
export function queuePanels(namespaces: readonly string[]): readonly DashboardPanel[] {
  const scope = matcherOf(namespaces);
  // The first and the last sample in this window are a minute apart, so six orders a minute make a straight line.
  const rateOf = (metric: string, by: string): string => `sum by (${by}) (rate(${metric}{${scope}}[75s]))`;
  return [
    { id: "backlog", unit: "count", query: `max by (job) (shop_receipts_waiting{${scope}})` },
    {
      id: "receipts",
      unit: "perSecond",
      query: `${rateOf("shop_orders_total", "job")} or ${rateOf("shop_receipts_sent_total", "job")}`,
    },
    // A worker finishes only a few receipts in a minute, so a shorter window would show mostly noise.
    { id: "workers", unit: "perSecond", query: `sum by (pod) (rate(shop_receipts_sent_total{${scope}}[2m]))` },
    {
      id: "readBack",
      unit: "ratio",
      query: `${rateOf("shop_orders_read_back_total", "job")} / ${rateOf("shop_orders_total", "job")}`,
    },
    { id: "cpu", unit: "count", query: rateOf("container_cpu_usage_seconds_total", "container") },
  ];
}

function matcherOf(namespaces: readonly string[]): string {
  return namespaces.length === 1 ? `namespace="${namespaces[0]}"` : `namespace=~"${namespaces.join("|")}"`;
}
