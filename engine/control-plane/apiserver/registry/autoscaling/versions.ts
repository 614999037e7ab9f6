// After kubernetes v1.36 pkg/apis/autoscaling/v1/conversion.go.
import type * as api from "../../../../api/generated/types.ts";
import { goJson } from "../../../../api/go/quote.ts";
import type { KubernetesObject } from "../../../../api/object.ts";
import type { Decoded, DecodedObject } from "../decoding/decoded.ts";
import { goValue } from "../decoding/go-struct.ts";
import {
  conditionsToV1,
  lowerKeys,
  metricFromV1,
  metricToV1,
  metricStatusFromV1,
  metricStatusToV1,
} from "./v1-metrics.ts";
import { jsonProblem } from "../../../../api/json-problem.ts";

type AutoscalerV1 = DecodedObject<api.HorizontalPodAutoscalerV1>;
type Autoscaler = DecodedObject<api.HorizontalPodAutoscaler>;
type Metric = Decoded<api.MetricSpec>;
type MetricStatus = Decoded<api.MetricStatus>;

/** v1 stores the fields that only v2 has as JSON in annotations. Source: pkg/apis/autoscaling/annotations.go. */
const prefix = "autoscaling.alpha.kubernetes.io/";
const METRICS = `${prefix}metrics`;
const CURRENT_METRICS = `${prefix}current-metrics`;
const CONDITIONS = `${prefix}conditions`;
const BEHAVIOR = `${prefix}behavior`;
const ROUND_TRIP_ANNOTATIONS: readonly string[] = [METRICS, CURRENT_METRICS, CONDITIONS, BEHAVIOR];

/** Source: DefaultCPUUtilization. */
const CPU_PERCENT = 80;

/** Returns the default CPU target, which applies only if the annotation lists no other metrics. */
export function defaultPercent({ metadata }: AutoscalerV1): { readonly targetCPUUtilizationPercentage?: number } {
  const hasOthers = (parseList(metadata.annotations?.[METRICS]) ?? []).length > 0;
  return hasOthers ? {} : { targetCPUUtilizationPercentage: CPU_PERCENT };
}

/** An autoscaling/v1 object as v2: the one percentage becomes a metric. */
export function toV2(object: KubernetesObject): KubernetesObject {
  const { spec = {}, status = {}, metadata } = object as unknown as AutoscalerV1;
  const { targetCPUUtilizationPercentage: percent, ...rest } = spec;
  const { annotations = {} } = metadata;
  const others = parseList(annotations[METRICS])?.map(metricFromV1) ?? [];
  const metrics = percent === undefined && others.length > 0 ? others : [...others, cpuMetric(percent ?? CPU_PERCENT)];
  const behavior = parseObject(annotations[BEHAVIOR]);
  const conditions = parseList(annotations[CONDITIONS]);
  const { currentCPUUtilizationPercentage: current, currentReplicas = 0, ...counts } = status;
  const cpuStatuses = current === undefined ? null : [cpuStatus(current)];
  return {
    ...(object as unknown as AutoscalerV1),
    apiVersion: "autoscaling/v2",
    metadata: withoutRoundTripAnnotations(metadata),
    spec: { ...rest, metrics, ...(behavior === undefined ? {} : { behavior: lowerKeys(behavior) }) },
    status: {
      ...(currentReplicas === 0 ? {} : { currentReplicas }),
      ...counts,
      currentMetrics: parseList(annotations[CURRENT_METRICS])?.map(metricStatusFromV1) ?? cpuStatuses,
      ...(conditions === undefined ? {} : { conditions }),
    },
  };
}

function cpuMetric(percent: number): Metric {
  return { type: "Resource", resource: { name: "cpu", target: { type: "Utilization", averageUtilization: percent } } };
}

function cpuStatus(percent: number): MetricStatus {
  return { type: "Resource", resource: { name: "cpu", current: { averageUtilization: percent } } };
}

/** Parses an annotation. Invalid JSON is dropped here, whereas a real server rejects the object. */
function parseObject(text: string | undefined): object | undefined {
  return text === undefined || jsonProblem(text) !== undefined ? undefined : (JSON.parse(text) as object);
}

function parseList(text: string | undefined): readonly object[] | undefined {
  const list: unknown = (parseObject(text === undefined ? text : `{"list":${text}}`) as { list?: unknown } | undefined)
    ?.list;
  return Array.isArray(list) ? (list as readonly object[]) : undefined;
}

/** Removes the annotations that carry v2 fields, which only v1 shows. */
export function withoutRoundTripAnnotations(metadata: KubernetesObject["metadata"]): KubernetesObject["metadata"] {
  const { annotations, ...rest } = metadata;
  if (annotations === undefined || !ROUND_TRIP_ANNOTATIONS.some((key) => key in annotations)) return metadata;
  const others = Object.entries(annotations).filter(([key]) => !ROUND_TRIP_ANNOTATIONS.includes(key));
  return others.length === 0 ? rest : { ...rest, annotations: Object.fromEntries(others) };
}

/** A v2 object as v1: the CPU's percentage is a field, the rest goes into annotations. */
export function fromV2(object: KubernetesObject): KubernetesObject {
  const scaler = object as unknown as Autoscaler;
  const { metrics = [], behavior: _, ...rest } = scaler.spec ?? {};
  const percent = metrics.find(isCpu)?.resource?.target?.averageUtilization;
  const { currentMetrics, conditions: _conditions, ...counts } = scaler.status ?? {};
  const current = (currentMetrics ?? []).findLast(isCpu)?.resource?.current?.averageUtilization;
  return {
    ...scaler,
    apiVersion: "autoscaling/v1",
    metadata: withAnnotations(scaler),
    spec: { ...rest, ...(percent === undefined ? {} : { targetCPUUtilizationPercentage: percent }) },
    status: {
      currentReplicas: 0,
      ...counts,
      ...(current === undefined ? {} : { currentCPUUtilizationPercentage: current }),
    },
  };
}

function withAnnotations({ metadata, spec = {}, status = {} }: Autoscaler): KubernetesObject["metadata"] {
  const { metrics = [], behavior } = spec;
  const others = metrics.filter(
    (metric) => !isCpu(metric) || metric.resource?.target?.averageUtilization === undefined,
  );
  const texts = {
    [BEHAVIOR]: behavior === undefined ? "" : goJson(goValue("HorizontalPodAutoscalerBehavior", behavior)),
    [METRICS]: textOf(others.map(metricToV1)),
    [CURRENT_METRICS]: textOf((status.currentMetrics ?? []).map(metricStatusToV1)),
    [CONDITIONS]: textOf(conditionsToV1(status.conditions ?? [])),
  };
  const nonEmpty = Object.entries(texts).filter(([, text]) => text !== "");
  if (nonEmpty.length === 0) return metadata;
  return { ...metadata, annotations: { ...metadata.annotations, ...Object.fromEntries(nonEmpty) } };
}

function isCpu({ type, resource }: Metric | MetricStatus): boolean {
  return type === "Resource" && resource?.name === "cpu";
}

function textOf(list: readonly object[]): string {
  return list.length === 0 ? "" : goJson(list);
}
