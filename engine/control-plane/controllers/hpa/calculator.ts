// After kubernetes/kubernetes pkg/controller/podautoscaler: replica_calculator.go, metrics/utilization.go.
import type { HorizontalPodAutoscaler, Pod } from "../../../api/generated/stored.ts";
import { isPodLevel, podAmounts } from "../../../api/pod-amounts.ts";
import { formatQuantity, milliValue } from "../../../api/quantity.ts";
import type { Millis } from "../../../foundations/kernel/process.ts";
import { parseDate } from "../library/dates.ts";
import { isDeleting, isReady, phaseOf, podCondition } from "../library/pods.ts";

/** Source: config/v1alpha1/defaults.go. */
export const TOLERANCE = 0.1;
export const CPU_INITIALIZATION_MILLIS: Millis = 300_000;
export const INITIAL_READINESS_MILLIS: Millis = 30_000;
/** Source: metrics/client.go. */
export const METRIC_WINDOW_MILLIS: Millis = 60_000;

/** The measured usage of one pod, in thousandths. */
export interface PodMetric {
  readonly milli: number;
  /** When, in milliseconds since 1970. */
  readonly at: number;
  readonly windowMillis: Millis;
}

export type PodMetrics = ReadonlyMap<string, PodMetric>;

/** The replica count that a metric proposes, and the values to report in the status. */
export interface Calculation {
  readonly replicas: number;
  /** The percentage of the requests, where that was the target. */
  readonly percent?: number;
  readonly milli: number;
}

/** The target usage: a percentage of the pods' requests, or an average value per pod. */
export type UsageTarget =
  | { readonly kind: "utilization"; readonly percent: number; readonly requests: ReadonlyMap<string, number> }
  | { readonly kind: "average"; readonly milli: number };

export interface CalculatorContext {
  readonly hpa: HorizontalPodAutoscaler;
  /** The pods that the target's selector selects. */
  readonly pods: readonly Pod[];
  readonly current: number;
  /** Milliseconds since 1970. */
  readonly date: number;
}

/** Whether the ratio is so near to 1 that nothing changes; each direction may have a tolerance of its own. */
export function isWithinTolerance({ hpa }: Pick<CalculatorContext, "hpa">, ratio: number): boolean {
  const { scaleUp, scaleDown } = hpa.spec.behavior ?? {};
  return 1 - toleranceOf(scaleDown?.tolerance) <= ratio && ratio <= 1 + toleranceOf(scaleUp?.tolerance);
}

function toleranceOf(text: string | undefined): number {
  return text === undefined ? TOLERANCE : milliValue(text) / 1000;
}

interface PodGroups {
  readonly ready: number;
  readonly ignored: readonly string[];
  readonly missing: readonly string[];
  /** Terminating or failed pods, whose metrics are discarded. */
  readonly gone: readonly string[];
}

/** Groups pods by whether their metrics can be used. */
function groupPods(context: CalculatorContext, metrics: PodMetrics, isCpu: boolean): PodGroups {
  const ignored: string[] = [];
  const missing: string[] = [];
  const gone: string[] = [];
  let ready = 0;
  for (const pod of context.pods) {
    const { name } = pod.metadata;
    const metric = metrics.get(name);
    if (isDeleting(pod) || phaseOf(pod) === "Failed") gone.push(name);
    else if (phaseOf(pod) === "Pending") ignored.push(name);
    else if (metric === undefined) missing.push(name);
    else if (isCpu && isCpuInitializing(pod, metric, context.date)) ignored.push(name);
    else ready += 1;
  }
  return { ready, ignored, missing, gone };
}

/**
 * During CPU initialization, a pod counts only once it has been ready for a full metric window. After that, it counts
 * unless it has never been ready.
 */
function isCpuInitializing(pod: Pod, metric: PodMetric, date: number): boolean {
  const condition = podCondition(pod, "Ready");
  const started = parseDate(pod.status?.startTime);
  if (condition === undefined || started === undefined) return true;
  const since = parseDate(condition.lastTransitionTime) ?? 0;
  if (started + CPU_INITIALIZATION_MILLIS > date)
    return condition.status === "False" || metric.at < since + metric.windowMillis;
  return condition.status === "False" && started + INITIAL_READINESS_MILLIS > since;
}

/** Returns the replica count at which the pods would meet the target, or an error message. */
export function calculateReplicas(
  context: CalculatorContext,
  metrics: PodMetrics,
  { goal, isCpu }: { readonly goal: UsageTarget; readonly isCpu: boolean },
): Calculation | string {
  const groups = groupPods(context, metrics, isCpu);
  const readyMetrics = new Map(metrics);
  for (const name of [...groups.ignored, ...groups.gone]) readyMetrics.delete(name);
  if (readyMetrics.size === 0) return "did not receive metrics for targeted pods (pods might be unready)";
  const measured = ratioOf(readyMetrics, goal);
  if (typeof measured === "string") return measured;
  const { ratio, percent, milli } = measured;
  const reported = { ...(percent === undefined ? {} : { percent }), milli };
  const hasIgnoredAndGrows = groups.ignored.length > 0 && ratio > 1;
  if (!hasIgnoredAndGrows && groups.missing.length === 0) {
    return {
      replicas: isWithinTolerance(context, ratio) ? context.current : Math.ceil(ratio * groups.ready),
      ...reported,
    };
  }
  const adjusted = withFallbackMetrics(readyMetrics, groups, { ratio, goal });
  const adjustedUsage = ratioOf(adjusted, goal);
  if (typeof adjustedUsage === "string") return adjustedUsage;
  return {
    replicas: adjustedReplicas(context, ratio, { ratio: adjustedUsage.ratio, pods: adjusted.size }),
    ...reported,
  };
}

/** Assumes a usage for missing and ignored pods that dampens the change. */
function withFallbackMetrics(
  readyMetrics: PodMetrics,
  { missing, ignored }: PodGroups,
  { ratio, goal }: { readonly ratio: number; readonly goal: UsageTarget },
): PodMetrics {
  const adjusted = new Map(readyMetrics);
  const assume = (name: string, milli: number): unknown => adjusted.set(name, { milli, at: 0, windowMillis: 0 });
  for (const name of missing) {
    if (ratio < 1) assume(name, fallbackUsage(name, goal));
    else if (ratio > 1) assume(name, 0);
  }
  if (ignored.length > 0 && ratio > 1) for (const name of ignored) assume(name, 0);
  return adjusted;
}

/** Returns the usage assumed for a pod without metrics on scale-down: the target, but at least 100% of its request. */
function fallbackUsage(name: string, goal: UsageTarget): number {
  if (goal.kind === "average") return goal.milli;
  return Math.trunc(((goal.requests.get(name) ?? 0) * Math.max(100, goal.percent)) / 100);
}

/** Keeps the current count if the assumed usage reverses the direction of scaling. */
function adjustedReplicas(
  context: CalculatorContext,
  ratio: number,
  adjusted: { readonly ratio: number; readonly pods: number },
): number {
  const hasReversed = (ratio < 1 && adjusted.ratio > 1) || (ratio > 1 && adjusted.ratio < 1);
  if (isWithinTolerance(context, adjusted.ratio) || hasReversed) return context.current;
  const replicas = Math.ceil(adjusted.ratio * adjusted.pods);
  const isWrongDirection = adjusted.ratio < 1 ? replicas > context.current : replicas < context.current;
  return isWrongDirection ? context.current : replicas;
}

interface Ratio {
  readonly ratio: number;
  readonly percent?: number;
  readonly milli: number;
}

/** How the use compares to the goal. Averages are whole thousandths, percentages whole percent, as upstream divides integers. */
function ratioOf(metrics: PodMetrics, goal: UsageTarget): Ratio | string {
  let used = 0;
  let requested = 0;
  let known = 0;
  for (const [name, { milli }] of metrics) {
    const request = goal.kind === "utilization" ? goal.requests.get(name) : 0;
    if (request === undefined) continue;
    used += milli;
    requested += request;
    known += 1;
  }
  const milli = known === 0 ? 0 : Math.trunc(used / known);
  if (goal.kind === "average") return { ratio: milli / goal.milli, milli };
  if (requested === 0) return "no metrics returned matched known pods";
  const percent = Math.trunc((used * 100) / requested);
  return { ratio: percent / goal.percent, percent, milli };
}

/**
 * Returns each pod's request in thousandths, or an error message if one is missing. Pod-level requests take precedence
 * over container requests.
 */
export function requestsOf(
  pods: readonly Pod[],
  name: string,
  container: string | undefined,
): ReadonlyMap<string, number> | string {
  const requests = new Map<string, number>();
  for (const pod of pods) {
    const usesPodLevel = container === undefined && Object.keys(pod.spec.resources?.requests ?? {}).some(isPodLevel);
    const request = usesPodLevel ? podLevelRequest(pod, name) : containerRequests(pod, name, container);
    if (typeof request === "string") return request;
    requests.set(pod.metadata.name, request);
  }
  return requests;
}

function podLevelRequest(pod: Pod, name: string): number | string {
  const amount = podAmounts(pod, "requests")[name];
  if (amount === undefined) return `missing pod-level request for ${name} in Pod ${pod.metadata.name}`;
  return milliValue(formatQuantity(amount));
}

function containerRequests({ metadata, spec }: Pod, name: string, container: string | undefined): number | string {
  const sidecars = (spec.initContainers ?? []).filter((candidate) => candidate.restartPolicy === "Always");
  const all = [...spec.containers, ...sidecars];
  const selected = container === undefined ? all : all.filter((candidate) => candidate.name === container);
  if (selected.length === 0) return `container ${container ?? ""} not found in Pod ${metadata.name}`;
  let sum = 0;
  for (const candidate of selected) {
    const request = candidate.resources?.requests?.[name];
    if (request === undefined) {
      return `missing request for ${name} in container ${candidate.name} of Pod ${metadata.name}`;
    }
    sum += milliValue(request);
  }
  return sum;
}

/** Returns the replica count for a Value target. When scaling from zero, that is the ratio itself. */
export function replicasForValue(context: CalculatorContext, ratio: number): number | string {
  if (context.current === 0) return Math.ceil(ratio);
  if (isWithinTolerance(context, ratio)) return context.current;
  if (context.pods.length === 0)
    return "unable to calculate ready pods: no pods returned by selector while calculating replica count";
  const ready = context.pods.filter((pod) => phaseOf(pod) === "Running" && isReady(pod)).length;
  return Math.ceil(ratio * ready);
}

/** Returns the replica count for an AverageValue target, and the current average per pod. */
export function replicasForAverage(
  context: CalculatorContext,
  { total, goal, count }: { readonly total: number; readonly goal: number; readonly count: number },
): Calculation {
  const isNear = isWithinTolerance(context, total / (goal * count));
  return { replicas: isNear ? count : Math.ceil(total / goal), milli: count === 0 ? 0 : Math.ceil(total / count) };
}
