// After kubernetes v1.36 pkg/apis/autoscaling/validation/validation.go validateMetricSpec and pkg/printers/internalversion/printers.go formatHPAMetrics.
import type * as api from "../../../../api/generated/types.ts";
import { dnsLabelProblems, pathSegmentProblems } from "../../../../api/names.ts";
import { compareQuantities, quantityOf, ZERO_QUANTITY } from "../../../../api/quantity.ts";
import type { Decoded } from "../decoding/decoded.ts";
import { forbidden, invalid, notSupported, required } from "../validation/field-error.ts";
import { validateContainerResourceName } from "../validation/resource-names.ts";
import { type Errors, addInvalidErrors } from "../validation/rules.ts";
import { type Leniency, validateTarget } from "./target-ref.ts";

type Metric = Decoded<api.MetricSpec>;
type Target = Decoded<api.MetricTarget>;

/** Printed sorted. Source: validMetricSourceTypes. */
const types = ["ContainerResource", "External", "Object", "Pods", "Resource"];

export const METRIC_SOURCE_FIELDS = {
  Object: "object",
  External: "external",
  Pods: "pods",
  Resource: "resource",
  ContainerResource: "containerResource",
} as const;
export type MetricSourceField = (typeof METRIC_SOURCE_FIELDS)[keyof typeof METRIC_SOURCE_FIELDS];

interface MetricContext {
  readonly path: string;
  /** How strictly to validate `describedObject.apiVersion`. */
  readonly leniency: Leniency;
  readonly errors: Errors;
}

export function validateMetrics(metrics: readonly Metric[], { path, leniency, errors }: MetricContext): void {
  for (const [index, metric] of metrics.entries())
    validateMetric(metric, { path: `${path}[${index}]`, leniency, errors });
}

function validateMetric(metric: Metric, context: MetricContext): void {
  const { path, errors } = context;
  const { type = "" } = metric;
  if (type === "") errors.push(required(`${path}.type`, "must specify a metric source type"));
  if (!types.includes(type)) errors.push(notSupported(`${path}.type`, type, types));
  const present = (Object.values(METRIC_SOURCE_FIELDS) as readonly MetricSourceField[]).filter(
    (key) => metric[key] !== undefined,
  );
  const [first] = present;
  if (first !== undefined) validateSource(metric, first, { ...context, path: `${path}.${first}` });
  const expected = METRIC_SOURCE_FIELDS[type as keyof typeof METRIC_SOURCE_FIELDS] as MetricSourceField | undefined;
  // Upstream reports an unknown type twice.
  if (expected === undefined) errors.push(notSupported(`${path}.type`, type, types));
  else if (!present.includes(expected))
    errors.push(required(`${path}.${expected}`, "must populate information for the given metric source"));
  if (present.length === 1) return;
  for (const key of present)
    if (key !== expected) errors.push(forbidden(`${path}.${key}`, "must populate the given metric source only"));
}

function validateSource(metric: Metric, key: MetricSourceField, { path, leniency, errors }: MetricContext): void {
  if (key === "resource" || key === "containerResource") return validateResource(metric, key, path, errors);
  const target = metric[key]?.target ?? {};
  if (key === "object")
    validateTarget(metric.object?.describedObject ?? {}, `${path}.describedObject`, leniency, errors);
  const name = metric[key]?.metric?.name ?? "";
  if (name === "") errors.push(required(`${path}.metric.name`, "must specify a metric name"));
  else addInvalidErrors(pathSegmentProblems(name), name, `${path}.metric.name`, errors);
  validateTargetType(target, `${path}.target`, errors);
  validateValueTarget(target, key, `${path}.target`, errors);
}

function validateResource(metric: Metric, key: "resource" | "containerResource", path: string, errors: Errors): void {
  const { name = "", target = {} } = metric[key] ?? {};
  if (name === "") errors.push(required(`${path}.name`, "must specify a resource name"));
  else if (key === "containerResource") validateContainerResourceName(name, `${path}.name`, errors);
  if (key === "containerResource") {
    const container = metric.containerResource?.container ?? "";
    if (container === "") errors.push(required(`${path}.container`, "must specify a container"));
    else addInvalidErrors(dnsLabelProblems(container), container, `${path}.container`, errors);
  }
  validateTargetType(target, `${path}.target`, errors);
  validateResourceTarget(target, `${path}.target`, errors);
}

function isPositive(value: string): boolean {
  return compareQuantities(quantityOf(value), ZERO_QUANTITY) > 0;
}

function validateTargetType(
  { type = "", value, averageValue, averageUtilization }: Target,
  path: string,
  errors: Errors,
): void {
  const targetTypes = ["AverageValue", "Utilization", "Value"];
  if (type === "") errors.push(required(`${path}.type`, "must specify a metric target type"));
  if (!targetTypes.includes(type))
    errors.push(invalid(`${path}.type`, type, "must be either Utilization, Value, or AverageValue"));
  if (value !== undefined && !isPositive(value)) errors.push(invalid(`${path}.value`, value, "must be positive"));
  if (averageValue !== undefined && !isPositive(averageValue))
    errors.push(invalid(`${path}.averageValue`, averageValue, "must be positive"));
  if (averageUtilization !== undefined && averageUtilization < 1) {
    errors.push(invalid(`${path}.averageUtilization`, averageUtilization, "must be greater than 0"));
  }
}

function validateResourceTarget({ averageUtilization, averageValue }: Target, path: string, errors: Errors): void {
  if (averageUtilization === undefined && averageValue === undefined) {
    errors.push(required(`${path}.averageUtilization`, "must set either a target raw value or a target utilization"));
  }
  if (averageUtilization !== undefined && averageValue !== undefined) {
    errors.push(forbidden(`${path}.averageValue`, "may not set both a target raw value and a target utilization"));
  }
}

function validateValueTarget(
  { value, averageValue }: Target,
  key: MetricSourceField,
  path: string,
  errors: Errors,
): void {
  if (key === "pods") {
    if (averageValue === undefined)
      errors.push(required(`${path}.averageValue`, "must specify a positive target averageValue"));
  } else if (value === undefined && averageValue === undefined) {
    const detail =
      key === "external"
        ? "must set either a target value for metric or a per-pod target"
        : "must set either a target value or averageValue";
    errors.push(required(`${path}.averageValue`, detail));
  } else if (key === "external" && value !== undefined && averageValue !== undefined) {
    errors.push(forbidden(`${path}.value`, "may not set both a target value for metric and a per-pod target"));
  }
}

type MetricStatus = Decoded<api.MetricStatus>;

/** How many metrics are shown. Source: formatHPAMetrics. */
const SHOWN_MAX = 2;

export function metricsCell(
  metrics: readonly Metric[] | undefined,
  current: readonly MetricStatus[] | undefined,
): string {
  if (metrics === undefined || metrics.length === 0) return "<none>";
  const texts = metrics.map((metric, index) => metricText(metric, current?.[index]));
  const text = texts.slice(0, SHOWN_MAX).join(", ");
  return texts.length > SHOWN_MAX ? `${text} + ${texts.length - SHOWN_MAX} more...` : text;
}

function metricText(metric: Metric, status: MetricStatus | undefined): string {
  const key = METRIC_SOURCE_FIELDS[metric.type as keyof typeof METRIC_SOURCE_FIELDS] as MetricSourceField | undefined;
  if (key === undefined) return "<unknown type>";
  const { target = {} } = metric[key] ?? {};
  const current = status?.[key] === undefined ? undefined : (status[key].current ?? {});
  switch (key) {
    case "pods":
      return `${amountOf(current, "averageValue")}/${target.averageValue ?? NIL}`;
    case "object":
    case "external":
      return amountText(target, current);
    default:
      return `${metric[key]?.name ?? ""}: ${resourceText(target, current)}`;
  }
}

type MetricValue = Decoded<api.MetricValueStatus>;

function amountText({ value = NIL, averageValue: average }: Target, current: MetricValue | undefined): string {
  return average === undefined
    ? `${amountOf(current, "value")}/${value}`
    : `${current?.averageValue ?? UNKNOWN}/${average} (avg)`;
}

function resourceText(target: Target, current: MetricValue | undefined): string {
  if (target.averageValue !== undefined) return `${amountOf(current, "averageValue")}/${target.averageValue}`;
  return `${percent(current?.averageUtilization) ?? UNKNOWN}/${percent(target.averageUtilization) ?? "<auto>"}`;
}

const UNKNOWN = "<unknown>";

/** Go prints a nil quantity this way. */
const NIL = "<nil>";

function amountOf(current: MetricValue | undefined, key: "value" | "averageValue"): string {
  return current === undefined ? UNKNOWN : (current[key] ?? NIL);
}

function percent(share: number | undefined): string | undefined {
  return share === undefined ? undefined : `${share}%`;
}
