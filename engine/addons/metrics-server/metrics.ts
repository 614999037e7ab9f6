// Builds the responses of the resource metrics API from a scrape.
// Follows kubernetes-sigs/metrics-server v0.8 pkg/api/pod.go, node.go, pkg/storage/pod.go.
import type { Node, Pod } from "../../api/generated/stored.ts";
import { matchesLabels, parseLabelSelector } from "../../api/selectors/label-selector.ts";
import type { ApiRequest, ApiResponse } from "../../api/wire.ts";
import { forEach, get, type SortedMap, values } from "../../foundations/kernel/sorted-map.ts";
import { parseDate, printDate } from "../../control-plane/controllers/library/dates.ts";
import { type FieldSelector, matchesFields, parseFieldSelector } from "../../api/selectors/field-selector.ts";

/** The summaries that one scrape collected from the kubelets. */
export interface Scrape {
  readonly at: number;
  readonly byNode: SortedMap<string, KubeletStatsSummary>;
}

/** The relevant fields of a kubelet's response to GET /stats/summary. */
export interface KubeletStatsSummary {
  readonly node: Usage;
  readonly pods: readonly {
    readonly podRef: { readonly name: string; readonly namespace: string; readonly uid: string };
    readonly containers: readonly (Usage & { readonly name: string; readonly startTime: string })[];
  }[];
}

interface Usage {
  readonly cpu: { readonly usageNanoCores: number };
  readonly memory: { readonly workingSetBytes: number };
}

interface MetricsContext {
  readonly nodes: SortedMap<string, Node>;
  readonly pods: SortedMap<string, Pod>;
  readonly scrape: Scrape;
  readonly epochMillis: number;
  readonly now: number;
}

/** Younger containers have no metrics yet. Source: pkg/storage/pod.go freshContainerMinMetricsResolution. */
const CONTAINER_AGE_MIN_MILLIS = 10_000;

const ROOT = "/apis/metrics.k8s.io/v1beta1/";
const API_VERSION = "metrics.k8s.io/v1beta1";

/** Answers `nodes`, `nodes/x`, `pods`, `namespaces/n/pods` and `namespaces/n/pods/x`. */
export function serveMetrics(request: ApiRequest, context: MetricsContext): ApiResponse {
  const parts = request.path.slice(ROOT.length).split("/");
  const namespace = parts[0] === "namespaces" ? parts[1] : undefined;
  const [plural = "", name] = namespace === undefined ? parts : parts.slice(2);
  const fields = fieldSelectorOf(request);
  if (typeof fields === "string") {
    const status = { kind: "Status", apiVersion: "v1", metadata: {}, status: "Failure" };
    return { code: 400, body: { ...status, message: fields, reason: "BadRequest", code: 400 } };
  }
  const isSelected = ({ metadata }: Metrics): boolean =>
    matchesFields(fields, (field) => (field === "metadata.name" ? metadata.name : (metadata.namespace ?? "")));
  if (plural === "nodes")
    return metricsResponse("NodeMetrics", name, nodeMetrics(context, selectorOf(request)).filter(isSelected));
  if (plural === "pods")
    return metricsResponse("PodMetrics", name, podMetrics(context, selectorOf(request), namespace).filter(isSelected));
  return { code: 404, body: "404 page not found\n" };
}

interface Metrics {
  readonly metadata: { readonly name: string; readonly namespace?: string };
  /** Only for a node. A Pod lists the usage of each container. */
  readonly usage?: ReturnType<typeof usageOf>;
}

function metricsResponse(kind: string, name: string | undefined, items: readonly Metrics[]): ApiResponse {
  if (name === undefined)
    return { code: 200, body: { kind: `${kind}List`, apiVersion: API_VERSION, metadata: {}, items } };
  const found = items.find(({ metadata }) => metadata.name === name);
  if (found !== undefined) return { code: 200, body: { kind, apiVersion: API_VERSION, ...found } };
  const plural = kind === "NodeMetrics" ? "nodes" : "pods";
  const qualifiedName = kind === "NodeMetrics" ? name : `${items[0]?.metadata.namespace ?? "default"}/${name}`;
  const message = `${kind.replace("Metrics", "metrics").toLowerCase()}.metrics.k8s.io "${qualifiedName}" not found`;
  const details = { name: qualifiedName, group: "metrics.k8s.io", kind: plural };
  return {
    code: 404,
    body: {
      kind: "Status",
      apiVersion: "v1",
      metadata: {},
      status: "Failure",
      message,
      reason: "NotFound",
      details,
      code: 404,
    },
  };
}

/** The selector, or why it is refused. Source: apimachinery runtime.DefaultMetaV1FieldSelectorConversion. */
function fieldSelectorOf({ query }: ApiRequest): FieldSelector | string {
  const parsed = parseFieldSelector(query?.["fieldSelector"] ?? "");
  if (typeof parsed === "string") return parsed;
  const unknown = parsed.terms.find(({ field }) => field !== "metadata.name" && field !== "metadata.namespace");
  if (unknown === undefined) return parsed;
  return `"${unknown.field}" is not a known field selector: only "metadata.name", "metadata.namespace"`;
}

type LabelMatcher = (labels: Readonly<Record<string, string>> | undefined) => boolean;

function selectorOf({ query }: ApiRequest): LabelMatcher {
  const parsed = parseLabelSelector(query?.["labelSelector"] ?? "");
  return typeof parsed === "string" ? () => false : (labels) => matchesLabels(parsed, labels);
}

function nodeMetrics(context: MetricsContext, matches: LabelMatcher): readonly Metrics[] {
  const found: Metrics[] = [];
  forEach(context.scrape.byNode, (summary, name) => {
    const node = get(context.nodes, name);
    if (node === undefined || !matches(node.metadata.labels)) return;
    const metadata = metaOf(context, name, node.metadata.labels);
    found.push({ metadata, ...timeFields(context), usage: usageOf(summary.node) });
  });
  return found;
}

function podMetrics(context: MetricsContext, matches: LabelMatcher, namespace: string | undefined): readonly Metrics[] {
  return values(context.pods).flatMap((pod) => {
    const { metadata } = pod;
    if (namespace !== undefined && metadata.namespace !== namespace) return [];
    if (!matches(metadata.labels)) return [];
    // The kubelet reports a static Pod under the UID that its mirror has in an annotation.
    const uid = metadata.annotations?.["kubernetes.io/config.mirror"] ?? metadata.uid;
    const measured = get(context.scrape.byNode, pod.spec.nodeName ?? "")?.pods.find(({ podRef }) => podRef.uid === uid);
    const hasAllContainers = measured?.containers.length === pod.spec.containers.length;
    if (
      measured === undefined ||
      !hasAllContainers ||
      !measured.containers.every((container) => isOldEnough(container.startTime, context))
    )
      return [];
    const containers = measured.containers.map((container) => ({ name: container.name, usage: usageOf(container) }));
    const meta = { ...metaOf(context, metadata.name, metadata.labels), namespace: metadata.namespace };
    return [{ metadata: meta, ...timeFields(context), containers }];
  });
}

function isOldEnough(startTime: string, { scrape, epochMillis }: MetricsContext): boolean {
  return (parseDate(startTime) ?? 0) + CONTAINER_AGE_MIN_MILLIS <= epochMillis + scrape.at;
}

function metaOf(
  context: MetricsContext,
  name: string,
  labels: Readonly<Record<string, string>> | undefined,
): { readonly name: string; readonly creationTimestamp: string } {
  const creationTimestamp = printDate(context.epochMillis + context.now);
  const meta = { name, creationTimestamp };
  return labels === undefined ? meta : Object.assign(meta, { labels });
}

function timeFields({ scrape, epochMillis }: MetricsContext): object {
  return { timestamp: printDate(epochMillis + scrape.at), window: "15s" };
}

/** Quantities as Kubernetes prints them: nanocores and Ki, in the largest unit that keeps them whole. */
function usageOf({ cpu, memory }: Usage): object {
  return { cpu: formatCpu(cpu.usageNanoCores), memory: formatMemory(memory.workingSetBytes) };
}

function formatCpu(nano: number): string {
  if (nano % 1_000_000_000 === 0) return String(nano / 1_000_000_000);
  if (nano % 1_000_000 === 0) return `${nano / 1_000_000}m`;
  return nano % 1000 === 0 ? `${nano / 1000}u` : `${nano}n`;
}

function formatMemory(bytes: number): string {
  for (const [unit, suffix] of [
    [1_073_741_824, "Gi"],
    [1_048_576, "Mi"],
    [1024, "Ki"],
  ] as const) {
    if (bytes > 0 && bytes % unit === 0) return `${bytes / unit}${suffix}`;
  }
  return String(bytes);
}
