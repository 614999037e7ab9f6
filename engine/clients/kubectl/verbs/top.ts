// After kubectl pkg/cmd/top/top_node.go, top_pod.go.
import { parseFieldSelector } from "../../../api/selectors/field-selector.ts";
import { parseLabelSelector } from "../../../api/selectors/label-selector.ts";
import { milliValue, wholeValue } from "../../../api/quantity.ts";
import { parseTime, printDuration } from "../../../foundations/formats/time.ts";
import { failureOfResponse, commandError, failureError, commandUsageError } from "../../library/failure.ts";
import { boolFlag, textFlag } from "../flags/flag-set.ts";
import { rowsAt, textAt, type Fields } from "../../library/json.ts";
import { discover } from "../resources/discovery.ts";
import { TABLE_LAYOUT, tabulate } from "../../../foundations/formats/tabwriter.ts";
import { printStderr, exchange, now, print, send, type Session, type CommandSteps } from "../session.ts";

function* checkMetrics(session: Session): CommandSteps<void> {
  const hasMetrics = (yield* discover(session)).some((mapping) => mapping.group === "metrics.k8s.io");
  if (!hasMetrics) throw commandError("Metrics API not available");
}

/** Real discovery leaves out an API whose backend is down, so kubectl gives up before it asks. */
function checkResponse({ code, body }: { readonly code: number; readonly body: unknown }): void {
  if (code === 503) throw commandError("Metrics API not available");
  if (code >= 400) throw failureError(failureOfResponse(code, body));
}

const MEBIBYTE = 1_048_576;

function checkFlags({ args, flags, path }: Session): void {
  if (!["", "cpu", "memory"].includes(textFlag(flags, "sort-by")))
    throw commandError("--sort-by accepts only cpu or memory");
  if (args.length > 0 && (textFlag(flags, "selector") !== "" || textFlag(flags, "field-selector") !== ""))
    throw commandError(`only one of NAME or ${path === "top node" ? "--" : ""}selector can be provided`);
  for (const problem of [
    parseLabelSelector(textFlag(flags, "selector")),
    parseFieldSelector(textFlag(flags, "field-selector")),
  ])
    if (typeof problem === "string") throw commandError(problem);
}

function cpuText(quantity: string): string {
  return `${milliValue(quantity)}m`;
}

function memoryText(quantity: string): string {
  return `${Math.floor(wholeValue(quantity) / MEBIBYTE)}Mi`;
}

export function* topNodes(session: Session): CommandSteps<number> {
  const { args, flags } = session;
  if (args.length > 1) throw commandUsageError("kubectl top node", "node [NAME | -l label]");
  checkFlags(session);
  yield* checkMetrics(session);
  const [name] = args;
  const path = name === undefined ? "nodes" : `nodes/${name}`;
  const selector = textFlag(flags, "selector");
  const query = selector === "" ? {} : { labelSelector: selector };
  const listed = (body: unknown): readonly Fields[] => (name === undefined ? rowsAt(body, "items") : [body as Fields]);
  const response = yield* exchange(session, { method: "GET", path: `/apis/metrics.k8s.io/v1beta1/${path}`, query });
  checkResponse(response);
  const metrics = listed(response.body);
  if (metrics.length === 0) throw commandError("metrics not available yet");
  const nodes = listed((yield* send(session, { method: "GET", path: `/api/v1/${path}`, query })).body);
  const part = boolFlag(flags, "show-capacity") ? "capacity" : "allocatable";
  const lines = sortMetrics(metrics, textFlag(flags, "sort-by"), "usage").map((metric) => {
    const node = nodes.find((each) => nameOf(each) === nameOf(metric));
    const cpu = textAt(metric, "usage", "cpu");
    const memory = textAt(metric, "usage", "memory");
    const percent = (used: number, total: string): string =>
      total === "" ? "<unknown>" : `${Math.trunc((used / milliValue(total)) * 100)}%`;
    return `${textAt(metric, "metadata", "name")}\t${cpuText(cpu)}\t${percent(milliValue(cpu), textAt(node, "status", part, "cpu"))}\t${memoryText(memory)}\t${percent(milliValue(memory), textAt(node, "status", part, "memory"))}\t\n`;
  });
  const measured = new Set(metrics.map(nameOf));
  for (const node of nodes.map(nameOf)) if (!measured.has(node)) lines.push(`${node}\t${"<unknown>\t".repeat(4)}\n`);
  yield* print(
    tabulate(
      (boolFlag(flags, "no-headers") ? "" : "NAME\tCPU(cores)\tCPU(%)\tMEMORY(bytes)\tMEMORY(%)\t\n") + lines.join(""),
      TABLE_LAYOUT,
    ),
  );
  return 0;
}

function nameOf(object: Fields): string {
  return textAt(object, "metadata", "name");
}

/** Sorts the metrics of nodes, Pods or containers. */
function sortMetrics(metrics: readonly Fields[], by: string, part: string): readonly Fields[] {
  const amount = (metric: Fields): number => milliValue(textAt(metric, part, by) || "0");
  if (by === "cpu" || by === "memory") return metrics.toSorted((one, other) => amount(other) - amount(one));
  const key = (metric: Fields): string =>
    `${textAt(metric, "metadata", "namespace")} ${nameOf(metric) || textAt(metric, "name")}`;
  return metrics.toSorted((one, other) => (key(one) < key(other) ? -1 : 1));
}

export function* topPods(session: Session): CommandSteps<number> {
  const { args, flags, config } = session;
  if (args.length > 1) throw commandUsageError("kubectl top pod", "pod [NAME | -l label]");
  checkFlags(session);
  yield* checkMetrics(session);
  const allNamespaces = boolFlag(flags, "all-namespaces");
  const [name] = args;
  const root = `/apis/metrics.k8s.io/v1beta1${allNamespaces ? "" : `/namespaces/${config.namespace}`}/pods`;
  const query: Record<string, string> = {};
  if (textFlag(flags, "selector") !== "") query["labelSelector"] = textFlag(flags, "selector");
  if (textFlag(flags, "field-selector") !== "") query["fieldSelector"] = textFlag(flags, "field-selector");
  const response = yield* exchange(session, {
    method: "GET",
    path: name === undefined ? root : `${root}/${name}`,
    query,
  });
  checkResponse(response);
  const metrics = name === undefined ? rowsAt(response.body, "items") : [response.body as Fields];
  if (metrics.length === 0) {
    yield* checkPodAge(session, query);
    yield* printStderr(
      allNamespaces ? "No resources found\n" : `No resources found in ${config.namespace} namespace.\n`,
    );
    return 0;
  }
  yield* print(
    podTable(session, sortMetrics(metrics.map(withSum), textFlag(flags, "sort-by"), "usage"), allNamespaces),
  );
  return 0;
}

/** Source: top_pod.go, metricsCreationDelay. */
const METRICS_DELAY_MILLIS = 120_000;

/** Throws if Pods exist but have no metrics. The message depends on whether they are too new to have any. */
function* checkPodAge(session: Session, query: Record<string, string>): CommandSteps<void> {
  const path = `/api/v1/namespaces/${session.config.namespace}/pods`;
  const pods = rowsAt((yield* send(session, { method: "GET", path, query })).body, "items");
  const time = yield* now();
  for (const pod of pods) {
    const age = time - (parseTime(textAt(pod, "metadata", "creationTimestamp")) ?? time);
    if (age <= METRICS_DELAY_MILLIS) continue;
    const name = `${textAt(pod, "metadata", "namespace")}/${textAt(pod, "metadata", "name")}`;
    throw commandError(`Metrics not available for pod ${name}, age: ${printDuration(age)}`);
  }
  if (pods.length > 0) throw commandError("metrics not available yet");
}

function withSum(metric: Fields): Fields {
  const containers = rowsAt(metric, "containers");
  const cpu = containers.reduce((sum, each) => sum + milliValue(textAt(each, "usage", "cpu") || "0"), 0);
  const memory = containers.reduce((sum, each) => sum + wholeValue(textAt(each, "usage", "memory") || "0"), 0);
  return { ...metric, usage: { cpu: `${cpu}m`, memory: String(memory) } };
}

function podTable(session: Session, metrics: readonly Fields[], allNamespaces: boolean): string {
  const { flags } = session;
  const byContainer = boolFlag(flags, "containers");
  const namespaceHeader = allNamespaces ? "NAMESPACE\t" : "";
  const headers = byContainer
    ? `${namespaceHeader}POD\tNAME\tCPU(cores)\tMEMORY(bytes)\t\n`
    : `${namespaceHeader}NAME\tCPU(cores)\tMEMORY(bytes)\t\n`;
  const cells = (each: Fields): string =>
    `${cpuText(textAt(each, "usage", "cpu"))}\t${memoryText(textAt(each, "usage", "memory"))}\t\n`;
  const blank = "\t".repeat(1 + Number(allNamespaces) + Number(byContainer));
  const sum = boolFlag(flags, "sum")
    ? `${blank}________\t________\t\n${blank}${cells(withSum({ containers: metrics }))}`
    : "";
  const lines = metrics.flatMap((metric) => {
    const lead = `${allNamespaces ? `${textAt(metric, "metadata", "namespace")}\t` : ""}${textAt(metric, "metadata", "name")}\t`;
    const containers = rowsAt(metric, "containers");
    const by = textFlag(flags, "sort-by");
    return byContainer
      ? sortMetrics(containers, by, "usage").map((each) => `${lead}${textAt(each, "name")}\t${cells(each)}`)
      : [lead + cells(metric)];
  });
  return tabulate((boolFlag(flags, "no-headers") ? "" : headers) + lines.join("") + sum, TABLE_LAYOUT);
}
