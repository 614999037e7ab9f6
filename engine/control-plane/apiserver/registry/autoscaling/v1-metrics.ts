// After kubernetes v1.36 pkg/apis/autoscaling/v1/conversion.go and k8s.io/api/autoscaling/v1/types.go: the metrics that v1 keeps in annotations.
import type * as api from "../../../../api/generated/types.ts";
import type { Decoded } from "../decoding/decoded.ts";
import { type MetricSourceField, METRIC_SOURCE_FIELDS } from "./metrics.ts";

type Fields = Readonly<Record<string, unknown>>;
type Metric = Decoded<api.MetricSpec>;
type MetricStatus = Decoded<api.MetricStatus>;

/**
 * For each metric source, a space-separated list of `v1Field=v2.path`, in the field order of v1.
 * A `!` after the v1 field marks a required quantity, which is "0" when v2 has no value.
 */
type FieldMappings = Readonly<Record<MetricSourceField, string>>;

const SPEC_FIELDS: FieldMappings = {
  object:
    "target=describedObject metricName=metric.name targetValue!=target.value selector=metric.selector averageValue=target.averageValue",
  pods: "metricName=metric.name targetAverageValue!=target.averageValue selector=metric.selector",
  resource: "name=name targetAverageUtilization=target.averageUtilization targetAverageValue=target.averageValue",
  containerResource:
    "name=name targetAverageUtilization=target.averageUtilization targetAverageValue=target.averageValue container=container",
  external:
    "metricName=metric.name metricSelector=metric.selector targetValue=target.value targetAverageValue=target.averageValue",
};

const STATUS_FIELDS: FieldMappings = {
  object:
    "target=describedObject metricName=metric.name currentValue!=current.value selector=metric.selector averageValue=current.averageValue",
  pods: "metricName=metric.name currentAverageValue!=current.averageValue selector=metric.selector",
  resource: "name=name currentAverageUtilization=current.averageUtilization currentAverageValue!=current.averageValue",
  containerResource:
    "name=name currentAverageUtilization=current.averageUtilization currentAverageValue!=current.averageValue container=container",
  external:
    "metricName=metric.name metricSelector=metric.selector currentValue!=current.value currentAverageValue=current.averageValue",
};

export function metricToV1(metric: Metric): object {
  return convertToV1(metric, SPEC_FIELDS);
}

export function metricStatusToV1(status: MetricStatus): object {
  return convertToV1(status, STATUS_FIELDS);
}

export function metricFromV1(old: object): Metric {
  const metric = convertFromV1(old, SPEC_FIELDS);
  const key = keyOf(metric);
  const source = key === undefined ? undefined : metric[key];
  if (key === undefined || source === undefined) return metric;
  const { target = {} } = source;
  return { ...metric, [key]: { ...source, target: { type: targetTypeOf(target), ...target } } };
}

function targetTypeOf(target: Decoded<api.MetricTarget>): "Utilization" | "Value" | "AverageValue" {
  if (target.averageUtilization !== undefined) return "Utilization";
  return target.averageValue === undefined ? "Value" : "AverageValue";
}

export function metricStatusFromV1(old: object): MetricStatus {
  return convertFromV1(old, STATUS_FIELDS);
}

function keyOf({ type }: { readonly type?: string }): MetricSourceField | undefined {
  return METRIC_SOURCE_FIELDS[type as keyof typeof METRIC_SOURCE_FIELDS] as MetricSourceField | undefined;
}

function convertToV1(metric: Metric | MetricStatus, table: FieldMappings): object {
  const key = keyOf(metric);
  const source = key === undefined ? undefined : (metric[key] as Fields | undefined);
  if (key === undefined || source === undefined) return { type: metric.type ?? "" };
  const converted: Record<string, unknown> = {};
  for (const { name, path, isRequired } of parseMappings(table[key])) {
    const [first = "", second] = path;
    const value = second === undefined ? source[first] : (source[first] as Fields | undefined)?.[second];
    if (value !== undefined) converted[name] = first === "describedObject" ? referenceOf(value as Fields) : value;
    else if (isRequired) converted[name] = "0";
  }
  return { type: metric.type, [key]: converted };
}

function convertFromV1(old: object, table: FieldMappings): Metric & MetricStatus {
  const metric = old as Fields & { readonly type?: string };
  const key = keyOf(metric);
  if (key === undefined) return { type: metric.type ?? "" };
  const source = (metric[key] ?? {}) as Fields;
  const converted: Record<string, unknown> = {};
  for (const { name, path } of parseMappings(table[key])) {
    const [first = "", second] = path;
    if (source[name] === undefined) continue;
    converted[first] =
      second === undefined ? source[name] : { ...(converted[first] as Fields | undefined), [second]: source[name] };
  }
  return { type: metric.type ?? "", [key]: converted };
}

interface FieldMapping {
  readonly name: string;
  readonly path: readonly string[];
  readonly isRequired: boolean;
}

function parseMappings(text: string): readonly FieldMapping[] {
  return text.split(" ").map((item) => {
    const [name, path = ""] = item.split("=");
    return { name: name.replace("!", ""), path: path.split("."), isRequired: name.endsWith("!") };
  });
}

function referenceOf({ kind = "", name = "", apiVersion }: Fields): object {
  return { kind, name, ...(apiVersion === undefined ? {} : { apiVersion }) };
}

/** The conditions with their fields in Go's order. */
export function conditionsToV1(list: readonly Decoded<api.HorizontalPodAutoscalerCondition>[]): readonly object[] {
  return list.map(({ type = "", status = "", lastTransitionTime = null, reason = "", message = "" }) => ({
    type,
    status,
    lastTransitionTime,
    ...(reason === "" ? {} : { reason }),
    ...(message === "" ? {} : { message }),
  }));
}

/** Converts Go field names to API field names (`ScaleUp` to `scaleUp`) at every depth, and drops null fields. */
export function lowerKeys(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(lowerKeys);
  if (typeof value !== "object" || value === null) return value;
  const entries = Object.entries(value).filter(([, item]) => item !== null);
  return Object.fromEntries(
    entries.map(([key, item]) => [key.charAt(0).toLowerCase() + key.slice(1), lowerKeys(item)]),
  );
}
