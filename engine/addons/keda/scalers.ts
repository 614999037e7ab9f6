// Follows kedacore/keda pkg/scalers: kubernetes_workload_scaler.go, cron_scaler.go, cpu_memory_scaler.go, metrics_api_scaler.go; controllers/keda/hpa.go.
import type { MetricSpec } from "../../api/generated/types.ts";
import { matchesLabels, parseLabelSelector } from "../../api/selectors/label-selector.ts";
import { isTerminal } from "../../api/pod.ts";
import type { Lister } from "../../control-plane/controllers/library/cache.ts";
import { nextTime } from "../../control-plane/controllers/cron-job/schedule.ts";
import { zoneNamed } from "../../control-plane/controllers/cron-job/zone.ts";
import { plainPods } from "../../control-plane/controllers/library/watched.ts";
import { OWNER_LABEL, type ScaledObject, type KedaTrigger } from "./kinds.ts";
import { parseSchedule } from "../../foundations/formats/cron.ts";

/** A trigger's current value, and whether it exceeds the activation threshold. */
export interface TriggerReading {
  readonly value: number;
  readonly isActive: boolean;
}

export interface ScalerContext {
  readonly lister: Lister;
  readonly namespace: string;
  /** Milliseconds since 1970. */
  readonly date: number;
  /** The latest results of `metrics-api` triggers, by `metricsApiKey`. */
  readonly answers: Readonly<Record<string, number | string>>;
}

/** Implements one type of trigger. */
interface Scaler {
  /** The scaler's type name in KEDA's code, which Events use for an unnamed trigger. */
  readonly typeName: string;
  /** The name of its metric, after `s0-`. */
  metricName(trigger: KedaTrigger, namespace: string): string;
  /** The target value per replica. */
  target(trigger: KedaTrigger): string;
  /** Returns the reading, or an error message. */
  read(trigger: KedaTrigger, context: ScalerContext): TriggerReading | string;
}

const kubernetesWorkload: Scaler = {
  typeName: "kubernetesWorkloadScaler",
  metricName: (_, namespace) => `workload-${namespace}`,
  target: ({ metadata }) => metadata["value"] ?? "0",
  read: ({ metadata }, { lister, namespace }) => {
    const selector = parseLabelSelector(metadata["podSelector"] ?? "");
    if (typeof selector === "string") return `error parsing kubernetes workload metadata: ${selector}`;
    const pods = lister.list(plainPods, namespace).filter((pod) => !isTerminal(pod));
    const value = pods.filter(({ metadata: { labels } }) => matchesLabels(selector, labels)).length;
    return { value, isActive: value > Number(metadata["activationValue"] ?? 0) };
  },
};

const cron: Scaler = {
  typeName: "cronScaler",
  metricName: ({ metadata }) => {
    const escape = (text = ""): string =>
      text.replaceAll(" ", "").replaceAll("*", "x").replaceAll("/", "Sl").replaceAll("?", "Qm");
    return `cron-${metadata["timezone"] ?? ""}-${escape(metadata["start"])}-${escape(metadata["end"])}`;
  },
  target: () => "1",
  read: ({ metadata }, { date }) => {
    const { timezone = "", start = "", end = "", desiredReplicas = "0" } = metadata;
    const zone = timezone === "UTC" ? zoneNamed("Etc/UTC") : zoneNamed(timezone);
    const from = parseSchedule(start);
    const to = parseSchedule(end);
    if (zone === undefined) return `unable to load timezone: unknown time zone ${timezone}`;
    if (typeof from === "string") return `error parsing start schedule: ${from}`;
    if (typeof to === "string") return `error parsing end schedule: ${to}`;
    // The window is open if its next end comes no later than its next start.
    const isActive = (nextTime(to, date, zone) ?? 0) <= (nextTime(from, date, zone) ?? 0);
    return { value: isActive ? Number(desiredReplicas) : 1, isActive };
  },
};

export function metricsApiKey({ metadata }: KedaTrigger): string {
  return `${metadata["url"] ?? ""} ${metadata["valueLocation"] ?? ""}`;
}

const metricsApi: Scaler = {
  typeName: "metricsAPIScaler",
  metricName: ({ metadata }) => `metric-api-${metadata["valueLocation"] ?? ""}`,
  target: ({ metadata }) => metadata["targetValue"] ?? "0",
  read: (trigger, { answers }) => {
    const value = answers[metricsApiKey(trigger)];
    if (typeof value !== "number") return `error requesting metrics endpoint: ${value ?? "not asked yet"}`;
    return { value, isActive: value > Number(trigger.metadata["activationTargetValue"] ?? 0) };
  },
};

const scalers: Readonly<Record<string, Scaler>> = {
  "kubernetes-workload": kubernetesWorkload,
  cron,
  "metrics-api": metricsApi,
};

/** Triggers that the HPA measures itself: they size a workload that runs, but never wake one. */
const RESOURCE_TRIGGERS: readonly string[] = ["cpu", "memory"];

export function isSupportedTrigger({ type }: KedaTrigger): boolean {
  return RESOURCE_TRIGGERS.includes(type) || scalers[type] !== undefined;
}

/** The trigger's name in Events. */
export function triggerName({ name, type }: KedaTrigger): string {
  return name ?? scalers[type]?.typeName ?? "cpuMemoryScaler";
}

/** A workload with only CPU and memory triggers always counts as active. */
export function areResourceTriggers(triggers: readonly KedaTrigger[]): boolean {
  return triggers.every(({ type }) => RESOURCE_TRIGGERS.includes(type));
}

/** Returns the reading or an error message. Returns undefined for a trigger that the HPA measures. */
export function readTrigger(trigger: KedaTrigger, context: ScalerContext): TriggerReading | string | undefined {
  if (RESOURCE_TRIGGERS.includes(trigger.type)) return undefined;
  return scalers[trigger.type]?.read(trigger, context) ?? `no scaler found for type: ${trigger.type}`;
}

/** `s0-workload-default`: unique within the object, and fit for a URL. */
export function metricNameOf(trigger: KedaTrigger, index: number, namespace: string): string {
  const name = scalers[trigger.type]?.metricName(trigger, namespace) ?? "";
  return `s${index}-${name.replaceAll(/[/.:%(),]/g, "-")}`;
}

/** Converts the triggers to HPA metrics, sorted by metric type. */
export function metricsOf({ metadata, spec }: ScaledObject): readonly MetricSpec[] {
  const { name, namespace } = metadata;
  const metrics = spec.triggers.map((trigger, index): MetricSpec => {
    const { type, metricType = "AverageValue" } = trigger;
    if (RESOURCE_TRIGGERS.includes(type)) {
      const value = trigger.metadata["value"] ?? "0";
      const isUtilization = trigger.metricType !== "AverageValue";
      const target = isUtilization
        ? { type: "Utilization", averageUtilization: Number(value) }
        : { type: "AverageValue", averageValue: value };
      return { type: "Resource", resource: { name: type, target } };
    }
    const value = scalers[type]?.target(trigger) ?? "0";
    const target = metricType === "Value" ? { type: metricType, value } : { type: metricType, averageValue: value };
    const selector = { matchLabels: { [OWNER_LABEL]: name } };
    return {
      type: "External",
      external: { metric: { name: metricNameOf(trigger, index, namespace), selector }, target },
    };
  });
  return metrics.toSorted((one, other) => Number(one.type > other.type) - Number(one.type < other.type));
}
