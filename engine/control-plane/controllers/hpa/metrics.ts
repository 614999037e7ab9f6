// After kubernetes/kubernetes pkg/controller/podautoscaler: horizontal.go, replica_calculator.go, metrics/client.go;
// not modelled: metrics of objects whose kind is not built in.
import type { LabelSelector, MetricIdentifier, MetricSpec, MetricTarget } from "../../../api/generated/types.ts";
import { formatSelector, selectorOfObject } from "../../../api/selectors/label-selector.ts";
import { formatQuantity, milliValue, type Quantity } from "../../../api/quantity.ts";
import { builtInKinds } from "../../../api/resource-kind.ts";
import { groupOf } from "../library/rest-mapper.ts";
import type { ApiRequest } from "../../../api/wire.ts";
import { parseDate } from "../library/dates.ts";
import { goSelector } from "../library/selector.ts";
import { isSuccess, send, type Sync, errorMessageOf } from "../library/sync.ts";
import {
  calculateReplicas,
  type CalculatorContext,
  type UsageTarget,
  METRIC_WINDOW_MILLIS,
  type PodMetric,
  type PodMetrics,
  replicasForAverage,
  replicasForValue,
  requestsOf,
} from "./calculator.ts";
import type { PodMetricsResponse, MetricValuesResponse } from "./metric-responses.ts";

/** The replica count that a metric proposes, with its entry for `status.currentMetrics`. */
export interface Proposal {
  readonly replicas: number;
  readonly name: string;
  readonly status: unknown;
}

/** Why a metric could not be evaluated. `reason` and `message` go into the Event, and the sync fails with `error`. */
export interface MetricFailure {
  readonly reason: string;
  readonly message: string;
  readonly error: string;
}

export interface MetricContext extends CalculatorContext {
  readonly namespace: string;
  /** The target's selector, as text. */
  readonly selector: string;
  /** The target's `status.replicas`. */
  readonly statusReplicas: number;
}

export function* proposeReplicas(context: MetricContext, metric: MetricSpec): Sync<Proposal | MetricFailure> {
  const { resource, containerResource, pods, object, external } = metric;
  if (metric.type === "Resource" && resource !== undefined) return yield* resourceProposal(context, resource);
  if (metric.type === "ContainerResource" && containerResource !== undefined)
    return yield* resourceProposal(context, containerResource);
  if (metric.type === "Pods" && pods !== undefined) return yield* podsProposal(context, pods);
  if (metric.type === "Object" && object !== undefined) return yield* objectProposal(context, object);
  if (metric.type === "External" && external !== undefined) return yield* externalProposal(context, external);
  const message = `unknown metric source type ${JSON.stringify(metric.type)}`;
  return { reason: "InvalidMetricSourceType", message, error: message };
}

interface ResourceMetric {
  readonly name: string;
  readonly container?: string;
  readonly target: MetricTarget;
}

function* resourceProposal(context: MetricContext, source: ResourceMetric): Sync<Proposal | MetricFailure> {
  const { name, container, target } = source;
  const kind = container === undefined ? "resource" : "container";
  const isUtilization = target.averageValue === undefined;
  const calculation = yield* calculateResource(context, source);
  if (typeof calculation === "string") {
    const message = `failed to get ${name} ${isUtilization ? "utilization" : "usage"}: ${calculation}`;
    const reason = container === undefined ? "FailedGetResourceMetric" : "FailedGetContainerResourceMetric";
    return { reason, message, error: `failed to get ${container ?? name} ${kind} metric value: ${message}` };
  }
  const averageValue = milliQuantity(calculation.milli, name === "memory" ? "BinarySI" : "DecimalSI");
  const current =
    calculation.percent === undefined ? { averageValue } : { averageUtilization: calculation.percent, averageValue };
  const sourceLabel = container === undefined || !isUtilization ? "resource" : "container resource";
  return {
    replicas: calculation.replicas,
    name: `${name} ${sourceLabel}${isUtilization ? " utilization (percentage of request)" : ""}`,
    status:
      container === undefined
        ? { type: "Resource", resource: { name, current } }
        : { type: "ContainerResource", containerResource: { name, container, current } },
  };
}

function* calculateResource(
  context: MetricContext,
  { name, container, target }: ResourceMetric,
): Sync<ReturnType<typeof calculateReplicas>> {
  const metrics = yield* fetchPodUsage(context, name, container);
  if (typeof metrics === "string") return `unable to get metrics for resource ${name}: ${metrics}`;
  if (context.pods.length === 0) return "no pods returned by selector while calculating replica count";
  const isCpu = name === "cpu";
  if (target.averageValue !== undefined)
    return calculateReplicas(context, metrics, {
      goal: { kind: "average", milli: milliValue(target.averageValue) },
      isCpu,
    });
  const requests = requestsOf(context.pods, name, container);
  if (typeof requests === "string") return requests;
  const goal: UsageTarget = { kind: "utilization", percent: target.averageUtilization ?? 0, requests };
  return calculateReplicas(context, metrics, { goal, isCpu });
}

function* fetchPodUsage(
  context: MetricContext,
  name: string,
  container: string | undefined,
): Sync<PodMetrics | string> {
  const path = `/apis/metrics.k8s.io/v1beta1/namespaces/${context.namespace}/pods`;
  const response = yield* send({ method: "GET", path, query: { labelSelector: context.selector } });
  if (!isSuccess(response))
    return `unable to fetch metrics from resource metrics API: ${fetchErrorMessage(response.code, errorMessageOf(response))} (get pods.metrics.k8s.io)`;
  const { items = [] } = response.body as PodMetricsResponse;
  if (items.length === 0) return "no metrics returned from resource metrics API";
  const usage = new Map<string, PodMetric>();
  for (const { metadata, containers, timestamp, window } of items) {
    const measured = containers.filter((entry) => container === undefined || entry.name === container);
    // A pod with incomplete container metrics counts as having no metrics.
    if (measured.length === 0 || measured.some((entry) => entry.usage[name] === undefined)) continue;
    const milli = measured.reduce((sum, entry) => sum + milliValue(entry.usage[name] ?? "0"), 0);
    usage.set(metadata.name, { milli, at: parseDate(timestamp) ?? 0, windowMillis: windowOf(window) });
  }
  return usage;
}

/** Parses a window such as `15s` or `15.067s` into milliseconds. */
function windowOf(text: string | undefined): number {
  const seconds = /^(\d+(?:\.\d+)?)s$/.exec(text ?? "")?.[1];
  return seconds === undefined ? METRIC_WINDOW_MILLIS : Math.trunc(Number(seconds) * 1000);
}

function fetchErrorMessage(code: number, message: string): string {
  return code === 404 ? "the server could not find the requested resource" : message;
}

/** Amounts are kept in thousandths. */
function milliQuantity(milli: number, format: Quantity["format"] = "DecimalSI"): string {
  return formatQuantity({ value: BigInt(milli), scale: -3, format });
}

interface Metric {
  readonly metric: MetricIdentifier;
  readonly target: MetricTarget;
}

function* podsProposal(context: MetricContext, { metric, target }: Metric): Sync<Proposal | MetricFailure> {
  const calculation = yield* calculatePods(context, { metric, target });
  if (typeof calculation === "string")
    return {
      reason: "FailedGetPodsMetric",
      message: calculation,
      error: `failed to get pods metric value: ${calculation}`,
    };
  const current = { averageValue: milliQuantity(calculation.milli) };
  const status = { type: "Pods", pods: { metric: identityOf(metric), current } };
  return { replicas: calculation.replicas, name: `pods metric ${metric.name}`, status };
}

function* calculatePods(
  context: MetricContext,
  { metric, target }: Metric,
): Sync<ReturnType<typeof calculateReplicas>> {
  const query = { labelSelector: context.selector };
  const values = yield* fetchCustomValues(context, { objectPath: "pods/*", metric, query });
  if (typeof values === "string") return `unable to get metric ${metric.name}: ${values}`;
  if (context.pods.length === 0) return "no pods returned by selector while calculating replica count";
  const metrics = new Map(
    values.map(({ describedObject, timestamp, value }): [string, PodMetric] => [
      describedObject?.name ?? "",
      { milli: milliValue(value), at: parseDate(timestamp) ?? 0, windowMillis: METRIC_WINDOW_MILLIS },
    ]),
  );
  const goal: UsageTarget = { kind: "average", milli: milliValue(target.averageValue ?? "0") };
  return calculateReplicas(context, metrics, { goal, isCpu: false });
}

function identityOf({ name, selector }: MetricIdentifier): MetricIdentifier {
  return selector === undefined ? { name } : { name, selector };
}

type Values = NonNullable<MetricValuesResponse["items"]>;

interface ObjectMetric extends Metric {
  readonly describedObject: { readonly apiVersion?: string; readonly kind: string; readonly name: string };
}

function* objectProposal(context: MetricContext, source: ObjectMetric): Sync<Proposal | MetricFailure> {
  const { metric, target, describedObject } = source;
  const { kind, name } = describedObject;
  const isAverage = target.averageValue !== undefined;
  const inner = isAverage ? `failed to get ${metric.name} object metric: ` : "";
  const fail = (message: string): MetricFailure => ({
    reason: "FailedGetObjectMetric",
    message,
    error: `failed to get object metric value: ${inner}${message}`,
  });
  const objectPath = kind === "Namespace" ? "metrics" : `${pluralOf(describedObject)}/${name}`;
  const values = yield* fetchCustomValues(context, { objectPath, metric, query: {} });
  // The odd word order matches upstream, which passes its format arguments in this order.
  if (typeof values === "string")
    return fail(`unable to get metric ${metric.name}: ${kind} on ${context.namespace} ${name}/${values}`);
  const total = milliValue(values[0]?.value ?? "0");
  const result = replicasForTarget(context, total, target);
  if (typeof result === "string") return fail(result);
  const objectStatus = { metric: identityOf(metric), current: result.current, describedObject };
  const status = { type: "Object", object: objectStatus };
  // Upstream calls an average "external", wherever it comes from.
  const displayName = isAverage
    ? `external metric ${metric.name}(${goSelector(metric.selector)})`
    : `${kind} metric ${metric.name}`;
  return { replicas: result.replicas, name: displayName, status };
}

function pluralOf({ apiVersion = "v1", kind }: ObjectMetric["describedObject"]): string {
  const group = groupOf(apiVersion);
  const plural = builtInKinds.find((row) => row.kind === kind && row.group === group)?.plural;
  return `${plural ?? `${kind.toLowerCase()}s`}${group === "" ? "" : `.${group}`}`;
}

interface ReplicasAndValue {
  readonly replicas: number;
  readonly current: object;
}

/** A Value target applies to the whole workload. An AverageValue target applies per replica. */
function replicasForTarget(context: MetricContext, total: number, target: MetricTarget): ReplicasAndValue | string {
  if (target.averageValue !== undefined) {
    const goal = milliValue(target.averageValue);
    const { replicas, milli } = replicasForAverage(context, { total, goal, count: context.statusReplicas });
    return { replicas, current: { averageValue: milliQuantity(milli) } };
  }
  const replicas = replicasForValue(context, total / milliValue(target.value ?? "0"));
  return typeof replicas === "string" ? replicas : { replicas, current: { value: milliQuantity(total) } };
}

function* externalProposal(context: MetricContext, { metric, target }: Metric): Sync<Proposal | MetricFailure> {
  const { name, selector } = metric;
  const fail = (message: string): MetricFailure => {
    const inner = target.averageValue === undefined ? `external metric ${name}` : `${name} external metric`;
    const error = `failed to get ${name} external metric value: failed to get ${inner}: ${message}`;
    return { reason: "FailedGetExternalMetric", message, error };
  };
  const path = `/apis/external.metrics.k8s.io/v1beta1/namespaces/${context.namespace}/${name}`;
  const values = yield* fetchValues({ method: "GET", path, query: selectorQuery("labelSelector", selector) });
  const source = `${context.namespace}/${name}/${goSelector(selector)}`;
  if ("code" in values) {
    const cause = fetchErrorMessage(values.code, values.message);
    const suffix = values.code === 404 ? ` (get ${name}.external.metrics.k8s.io)` : "";
    return fail(
      `unable to get external metric ${source}: unable to fetch metrics from external metrics API: ${cause}${suffix}`,
    );
  }
  if (values.length === 0)
    return fail(`unable to get external metric ${source}: no metrics returned from external metrics API`);
  const total = values.reduce((sum, { value }) => sum + milliValue(value), 0);
  const result = replicasForTarget(context, total, target);
  if (typeof result === "string") return fail(result);
  const status = { type: "External", external: { metric: identityOf(metric), current: result.current } };
  return { replicas: result.replicas, name: `external metric ${name}(${goSelector(selector)})`, status };
}

function selectorQuery(key: string, selector: LabelSelector | undefined): Readonly<Record<string, string>> {
  return selector === undefined ? {} : { [key]: formatSelector(selectorOfObject(selector)) };
}

/** Fetches values from the custom metrics API. Returns a message on error. */
function* fetchCustomValues(
  context: MetricContext,
  options: {
    readonly objectPath: string;
    readonly metric: MetricIdentifier;
    readonly query: Readonly<Record<string, string>>;
  },
): Sync<Values | string> {
  const { objectPath, metric, query } = options;
  const path = `/apis/custom.metrics.k8s.io/v1beta2/namespaces/${context.namespace}/${objectPath}/${metric.name}`;
  const selector = selectorQuery("metricLabelSelector", metric.selector);
  const values = yield* fetchValues({ method: "GET", path, query: { ...query, ...selector } });
  if (!("code" in values)) return values.length === 0 ? "no metrics returned from custom metrics API" : values;
  const cause = values.code === 404 ? "no custom metrics API (custom.metrics.k8s.io) registered" : values.message;
  return `unable to fetch metrics from custom metrics API: ${cause}`;
}

function* fetchValues(request: ApiRequest): Sync<Values | { readonly code: number; readonly message: string }> {
  const response = yield* send(request);
  if (!isSuccess(response)) return { code: response.code, message: errorMessageOf(response) };
  return (response.body as MetricValuesResponse).items ?? [];
}
