// After kubernetes/kubernetes pkg/controller/podautoscaler/horizontal.go.
import type { HorizontalPodAutoscaler, HPAScalingRules } from "../../../api/generated/stored.ts";
import type { Millis } from "../../../foundations/kernel/process.ts";

/** Source: config/v1alpha1/defaults.go. */
export const DOWNSCALE_WINDOW_MILLIS: Millis = 300_000;
/** Source: horizontal.go. */
const UP_FACTOR = 2;
const UP_MINIMUM = 4;

export interface Recommendation {
  readonly at: Millis;
  readonly replicas: number;
}

/** A change of size that was made. */
export interface ScaleChange {
  readonly at: Millis;
  readonly change: number;
}

export interface History {
  /** The selector of the target's pods, as text; "" before it is known. */
  readonly selector: string;
  readonly recommendations: readonly Recommendation[];
  readonly changes: readonly ScaleChange[];
}

export const NO_HISTORY: History = { selector: "", recommendations: [], changes: [] };

export interface HpaConditionFields {
  readonly type: string;
  readonly status: string;
  readonly reason: string;
  readonly message: string;
}

export interface LimitedReplicas {
  readonly replicas: number;
  readonly conditions: readonly HpaConditionFields[];
}

interface LimitContext {
  readonly hpa: HorizontalPodAutoscaler;
  readonly history: History;
  readonly current: number;
  readonly desired: number;
  readonly now: Millis;
}

interface BoundedReplicas {
  readonly replicas: number;
  readonly reason: string;
  readonly message: string;
}

/** Applies the stabilization windows, then the rate policies, then the minimum and maximum replica counts. */
export function limitReplicas(context: LimitContext): LimitedReplicas {
  const hasDefaultBehavior = context.hpa.spec.behavior === undefined;
  const stabilized = hasDefaultBehavior ? stabilizeByDefault(context) : stabilizeByRules(context);
  const stabilizedContext = { ...context, desired: stabilized };
  const { replicas, reason, message } = hasDefaultBehavior
    ? boundByDefault(stabilizedContext)
    : boundByRules(stabilizedContext);
  const status = replicas === stabilized ? "False" : "True";
  return {
    replicas,
    conditions: [stabilizationCondition(context, stabilized), { type: "ScalingLimited", status, reason, message }],
  };
}

function stabilizationCondition({ hpa, current, desired }: LimitContext, stabilized: number): HpaConditionFields {
  const ableToScale = { type: "AbleToScale", status: "True" };
  if (stabilized === desired)
    return { ...ableToScale, reason: "ReadyForNewScale", message: "recommended size matches current size" };
  const isUp = hpa.spec.behavior !== undefined && desired >= current;
  const message = isUp
    ? "recent recommendations were lower than current one, applying the lowest recent recommendation"
    : "recent recommendations were higher than current one, applying the highest recent recommendation";
  return { ...ableToScale, reason: isUp ? "ScaleUpStabilized" : "ScaleDownStabilized", message };
}

/** Without `spec.behavior`, returns the highest recommendation of the last five minutes. */
function stabilizeByDefault({ history, desired, now }: LimitContext): number {
  return history.recommendations.reduce(
    (highest, { at, replicas }) => (at >= now - DOWNSCALE_WINDOW_MILLIS ? Math.max(highest, replicas) : highest),
    desired,
  );
}

/**
 * Scales down only to the highest recommendation in the scale-down window, and up only to the lowest in the scale-up
 * window.
 */
function stabilizeByRules({ hpa, history, current, desired, now }: LimitContext): number {
  const { scaleUp, scaleDown } = hpa.spec.behavior ?? {};
  const upWindowMillis = (scaleUp?.stabilizationWindowSeconds ?? 0) * 1000;
  const seconds = scaleDown?.stabilizationWindowSeconds;
  const downWindowMillis = seconds === undefined ? DOWNSCALE_WINDOW_MILLIS : seconds * 1000;
  let low = desired;
  let high = desired;
  for (const { at, replicas } of history.recommendations) {
    if (at > now - upWindowMillis) low = Math.min(low, replicas);
    if (at > now - downWindowMillis) high = Math.max(high, replicas);
  }
  return Math.min(Math.max(current, low), high);
}

const TOO_FAST_UP = {
  reason: "ScaleUpLimit",
  message: "the desired replica count is increasing faster than the maximum scale rate",
};
const TOO_FAST_DOWN = {
  reason: "ScaleDownLimit",
  message: "the desired replica count is decreasing faster than the maximum scale rate",
};
const TOO_MANY = {
  reason: "TooManyReplicas",
  message: "the desired replica count is more than the maximum replica count",
};
const TOO_FEW = {
  reason: "TooFewReplicas",
  message: "the desired replica count is less than the minimum replica count",
};
const WITHIN = { reason: "DesiredWithinRange", message: "the desired count is within the acceptable range" };

/** Limits a scale-up to twice the current count or to four replicas, whichever is more. */
function boundByDefault({ hpa, current, desired }: LimitContext): BoundedReplicas {
  const { minReplicas = 1, maxReplicas } = hpa.spec;
  const rateLimit = Math.max(UP_FACTOR * current, UP_MINIMUM);
  if (desired < minReplicas) return { replicas: minReplicas, ...TOO_FEW };
  if (desired <= Math.min(maxReplicas, rateLimit)) return { replicas: desired, ...WITHIN };
  return maxReplicas > rateLimit ? { replicas: rateLimit, ...TOO_FAST_UP } : { replicas: maxReplicas, ...TOO_MANY };
}

function boundByRules(context: LimitContext): BoundedReplicas {
  const { hpa, current, desired } = context;
  const { minReplicas = 1, maxReplicas } = hpa.spec;
  if (desired > current) {
    const rateLimit = Math.max(upLimit(context), current);
    if (desired > Math.min(maxReplicas, rateLimit))
      return maxReplicas > rateLimit ? { replicas: rateLimit, ...TOO_FAST_UP } : { replicas: maxReplicas, ...TOO_MANY };
  } else if (desired < current) {
    const rateLimit = Math.min(downLimit(context), current);
    if (desired < Math.max(minReplicas, rateLimit))
      return minReplicas < rateLimit
        ? { replicas: rateLimit, ...TOO_FAST_DOWN }
        : { replicas: minReplicas, ...TOO_FEW };
  }
  return { replicas: desired, ...WITHIN };
}

/** Sources of the policies: pkg/apis/autoscaling/v2/defaults.go. */
function upLimit({ hpa, history, current, now }: LimitContext): number {
  const rules = hpa.spec.behavior?.scaleUp;
  if (rules?.selectPolicy === "Disabled") return current;
  const policies = rules?.policies ?? [
    { type: "Pods", value: 4, periodSeconds: 15 },
    { type: "Percent", value: 100, periodSeconds: 15 },
  ];
  const limits = policies.map(({ type, value, periodSeconds }) => {
    const start = current - netChangeSince(history, now - periodSeconds * 1000);
    return type === "Pods" ? start + value : Math.ceil(start * (1 + value / 100));
  });
  return selectLimit(rules, limits, "up");
}

function downLimit({ hpa, history, current, now }: LimitContext): number {
  const rules = hpa.spec.behavior?.scaleDown;
  if (rules?.selectPolicy === "Disabled") return current;
  const policies = rules?.policies ?? [{ type: "Percent", value: 100, periodSeconds: 15 }];
  const limits = policies.map(({ type, value, periodSeconds }) => {
    const start = current - netChangeSince(history, now - periodSeconds * 1000);
    return type === "Pods" ? start - value : Math.trunc(start * (1 - value / 100));
  });
  return selectLimit(rules, limits, "down");
}

/** By default the policy that changes most wins. */
function selectLimit(rules: HPAScalingRules | undefined, limits: readonly number[], direction: "up" | "down"): number {
  const wantsMost = rules?.selectPolicy !== "Min";
  return wantsMost === (direction === "up") ? Math.max(...limits) : Math.min(...limits);
}

function netChangeSince(history: History, since: Millis): number {
  return history.changes.reduce((sum, { at, change }) => (at > since ? sum + change : sum), 0);
}
