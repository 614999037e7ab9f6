// After kubernetes/kubernetes pkg/controller/podautoscaler/horizontal.go.
import type { HorizontalPodAutoscaler, Pod } from "../../../api/generated/stored.ts";
import { parseLabelSelector, matchesLabels } from "../../../api/selectors/label-selector.ts";
import { getRequest, type Target, updateRequest } from "../../../api-client/requests.ts";
import { get, keys, remove, set, type SortedMap } from "../../../foundations/kernel/sorted-map.ts";
import type { Watched } from "../library/cache.ts";
import { type Controller, listen, watch } from "../controller.ts";
import { dateOf, printDate } from "../library/dates.ts";
import { edit, isSame } from "../library/edit.ts";
import {
  requeueAfter,
  DONE,
  isSuccess,
  readMemory,
  recordEvent,
  updateMemory,
  send,
  type ControllerContext,
  type Sync,
  recordNote,
  errorMessageOf,
} from "../library/sync.ts";
import { groupOf, resourceOfKind } from "../library/rest-mapper.ts";
import { plainPods } from "../library/watched.ts";
import { DOWNSCALE_WINDOW_MILLIS, type History, limitReplicas, NO_HISTORY, type HpaConditionFields } from "./limits.ts";
import { type MetricContext, proposeReplicas, type Proposal, type MetricFailure } from "./metrics.ts";

/** Source: config/v1alpha1/defaults.go. */
export const SYNC_PERIOD_MILLIS = 15_000;

type Memory = SortedMap<string, History>;

const autoscalers: Watched<HorizontalPodAutoscaler> = {
  resource: { group: "autoscaling", version: "v2", plural: "horizontalpodautoscalers" },
  kind: "HorizontalPodAutoscaler",
  indexes: {},
};

/** Scales workloads according to their metrics. */
export const hpa: Controller<Memory> = {
  name: "hpa",
  identity: "horizontal-pod-autoscaler",
  workers: 5,
  memory: null,
  watches: [
    watch(autoscalers, ({ after, key }) => ({
      keys: after === undefined ? [key] : [{ key, afterMillis: SYNC_PERIOD_MILLIS }],
    })),
    listen(plainPods),
  ],
  sync: syncAutoscaler,
};

/** One sync; `hpa` carries the changes of the status made so far. */
interface HpaDraft {
  hpa: HorizontalPodAutoscaler;
  readonly date: number;
}

interface Scale {
  readonly metadata: Readonly<Record<string, unknown>>;
  readonly spec: { readonly replicas?: number };
  readonly status?: { readonly replicas?: number; readonly selector?: string };
}

function* syncAutoscaler(key: string, controllerContext: ControllerContext<Memory>): Sync {
  const autoscaler = controllerContext.lister.get(autoscalers, key);
  if (autoscaler === undefined) {
    yield* updateMemory<Memory>((memory) => remove(memory, key));
    return DONE;
  }
  // Requeue after the sync period, whether or not this sync succeeds.
  yield* requeueAfter(key, SYNC_PERIOD_MILLIS);
  const draft: HpaDraft = { hpa: autoscaler, date: dateOf(controllerContext) };
  yield* autoscale(draft, key, controllerContext);
  if (isSame(autoscaler.status, draft.hpa.status)) return DONE;
  const { namespace, name } = autoscaler.metadata;
  const target = { resource: autoscalers.resource, namespace, name, subresource: "status" };
  const response = yield* send(
    updateRequest(target, { ...draft.hpa, apiVersion: "autoscaling/v2", kind: "HorizontalPodAutoscaler" }),
  );
  yield* recordNote({
    reason: "AutoscalerLooked",
    object: { kind: "HorizontalPodAutoscaler", namespace, name },
    facts: {
      current: draft.hpa.status.currentReplicas ?? 0,
      desired: draft.hpa.status.desiredReplicas ?? 0,
      written: isSuccess(response),
    },
  });
  return DONE;
}

function setCondition(draft: HpaDraft, fields: HpaConditionFields): void {
  const conditions = draft.hpa.status?.conditions ?? [];
  const index = conditions.findIndex(({ type }) => type === fields.type);
  const previous = conditions[index];
  const lastTransitionTime =
    previous?.status === fields.status ? (previous.lastTransitionTime ?? "") : printDate(draft.date);
  const condition = { ...fields, lastTransitionTime };
  const next = previous === undefined ? [...conditions, condition] : conditions.with(index, condition);
  draft.hpa = { ...draft.hpa, status: { ...statusOf(draft), conditions: next } };
}

function statusOf(draft: HpaDraft): NonNullable<HorizontalPodAutoscaler["status"]> {
  return draft.hpa.status ?? ({ desiredReplicas: 0 } as NonNullable<HorizontalPodAutoscaler["status"]>);
}

function setReplicaStatus(
  draft: HpaDraft,
  numbers: {
    readonly current: number;
    readonly desired: number;
    readonly metrics: readonly unknown[];
    readonly isScaled: boolean;
  },
): void {
  const { current, desired, metrics, isScaled } = numbers;
  const status = edit(
    { ...statusOf(draft), desiredReplicas: desired },
    {
      currentReplicas: current === 0 ? undefined : current,
      currentMetrics: (metrics.length === 0 ? null : metrics) as never,
      lastScaleTime: isScaled ? printDate(draft.date) : statusOf(draft).lastScaleTime,
    },
  );
  draft.hpa = { ...draft.hpa, status };
}

function* targetOf({ metadata, spec }: HorizontalPodAutoscaler): Sync<Target | undefined> {
  const { apiVersion = "", kind, name } = spec.scaleTargetRef;
  const resource = yield* resourceOfKind(groupOf(apiVersion), kind);
  return resource && { resource, namespace: metadata.namespace, name, subresource: "scale" };
}

function* autoscale(draft: HpaDraft, key: string, controllerContext: ControllerContext<Memory>): Sync<void> {
  const target = yield* targetOf(draft.hpa);
  const response = target === undefined ? undefined : yield* send(getRequest(target));
  if (target === undefined || response === undefined || !isSuccess(response)) {
    const { apiVersion = "", kind } = draft.hpa.spec.scaleTargetRef;
    const cause =
      response === undefined
        ? `no matches for kind "${kind}" in group "${groupOf(apiVersion)}"`
        : errorMessageOf(response);
    yield* recordEvent({ object: draft.hpa, type: "Warning", reason: "FailedGetScale", message: cause });
    const message = `the HPA controller was unable to get the target's current scale: ${cause}`;
    setCondition(draft, { type: "AbleToScale", status: "False", reason: "FailedGetScale", message });
    return;
  }
  const scale = response.body as Scale;
  const message = "the HPA controller was able to get the target's current scale";
  setCondition(draft, { type: "AbleToScale", status: "True", reason: "SucceededGetScale", message });
  // The initial replica count is recorded as a recommendation, so that a new HPA does not scale its target down at
  // once.
  const first = { at: controllerContext.now, replicas: scale.spec.replicas ?? 0 };
  yield* updateMemory<Memory>((memory) =>
    get(memory, key) === undefined ? set(memory, key, { ...NO_HISTORY, recommendations: [first] }) : memory,
  );
  const decision = yield* decide(draft, scale, { key, controllerContext });
  if (decision === undefined) return;
  yield* applyDecision(draft, { key, target, scale, controllerContext }, decision);
}

interface AutoscaleContext {
  readonly key: string;
  readonly controllerContext: ControllerContext<Memory>;
}

interface Decision {
  readonly desired: number;
  readonly cause: string;
  readonly metrics: readonly unknown[];
}

/** Returns the desired replica count, or undefined if it cannot be computed. */
function* decide(draft: HpaDraft, scale: Scale, context: AutoscaleContext): Sync<Decision | undefined> {
  const { minReplicas = 1, maxReplicas } = draft.hpa.spec;
  const current = scale.spec.replicas ?? 0;
  if (current === 0 && minReplicas !== 0) {
    const message = "scaling is disabled since the replica count of the target is zero";
    setCondition(draft, { type: "ScalingActive", status: "False", reason: "ScalingDisabled", message });
    return { desired: 0, cause: "", metrics: [] };
  }
  if (current > maxReplicas)
    return { desired: maxReplicas, cause: "Current number of replicas above Spec.MaxReplicas", metrics: [] };
  if (current < minReplicas)
    return { desired: minReplicas, cause: "Current number of replicas below Spec.MinReplicas", metrics: [] };
  return yield* decideByMetrics(draft, scale, context);
}

function* decideByMetrics(draft: HpaDraft, scale: Scale, context: AutoscaleContext): Sync<Decision | undefined> {
  const { key, controllerContext } = context;
  const current = scale.spec.replicas ?? 0;
  const pods = yield* selectedPods(draft, scale, context);
  if (pods === undefined) {
    setReplicaStatus(draft, { current, desired: statusOf(draft).desiredReplicas ?? 0, metrics: [], isScaled: false });
    return undefined;
  }
  const { best, statuses, failures } = yield* evaluateMetrics(draft, scale, pods);
  // Never scale down while a metric is unavailable.
  if (best === undefined || (failures.length > 0 && best.replicas < current)) {
    const [first] = failures;
    if (first !== undefined) {
      const message = `the HPA was unable to compute the replica count: ${first.message}`;
      setCondition(draft, { type: "ScalingActive", status: "False", reason: first.reason, message });
    }
    const all = statuses.length;
    const message = `invalid metrics (${failures.length} invalid out of ${all}), first error is: ${first?.error ?? ""}`;
    setReplicaStatus(draft, {
      current,
      desired: statusOf(draft).desiredReplicas ?? 0,
      metrics: statuses,
      isScaled: false,
    });
    yield* recordEvent({ object: draft.hpa, type: "Warning", reason: "FailedComputeMetricsReplicas", message });
    return undefined;
  }
  const active = `the HPA was able to successfully calculate a replica count from ${best.name}`;
  setCondition(draft, { type: "ScalingActive", status: "True", reason: "ValidMetricFound", message: active });
  const { now } = controllerContext;
  const history = get(yield* readMemory<Memory>(), key) ?? NO_HISTORY;
  const limited = limitReplicas({ hpa: draft.hpa, history, current, desired: best.replicas, now });
  yield* updateMemory<Memory>((memory) => set(memory, key, withRecommendation(history, now, best.replicas)));
  for (const fields of limited.conditions) setCondition(draft, fields);
  const cause =
    best.replicas > current ? `${best.name} above target` : best.replicas < current ? "All metrics below target" : "";
  return { desired: limited.replicas, cause, metrics: statuses };
}

/** One hour, the longest stabilization window. Upstream overwrites old recommendations instead of expiring them. */
const RECOMMENDATION_RETENTION_MILLIS = DOWNSCALE_WINDOW_MILLIS * 12;

function withRecommendation(history: History, now: number, replicas: number): History {
  const recent = history.recommendations.filter(({ at }) => at > now - RECOMMENDATION_RETENTION_MILLIS);
  return { ...history, recommendations: [...recent, { at: now, replicas }] };
}

/**
 * Returns the pods that the target selects. If the selector is missing, invalid or ambiguous, reports that and returns
 * undefined.
 */
function* selectedPods(draft: HpaDraft, scale: Scale, context: AutoscaleContext): Sync<readonly Pod[] | undefined> {
  const { namespace } = draft.hpa.metadata;
  const selector = scale.status?.selector ?? "";
  if (selector === "") {
    const condition = { reason: "InvalidSelector", message: "the HPA target's scale is missing a selector" };
    return yield* reportInvalidSelector(
      draft,
      { reason: "SelectorRequired", message: "selector is required" },
      condition,
    );
  }
  const parsed = parseLabelSelector(selector);
  if (typeof parsed === "string") {
    const message = `couldn't convert selector into a corresponding internal selector object: ${parsed}`;
    return yield* reportInvalidSelector(draft, { reason: "InvalidSelector", message });
  }
  yield* updateMemory<Memory>((memory) =>
    set(memory, context.key, { ...(get(memory, context.key) ?? NO_HISTORY), selector }),
  );
  const pods = context.controllerContext.lister
    .list(plainPods, namespace)
    .filter(({ metadata }) => matchesLabels(parsed, metadata.labels));
  const overlapping = overlappingAutoscalers(pods, namespace, context);
  if (overlapping.length === 0) return pods;
  const names = [context.key, ...overlapping].toSorted().join(" ");
  const message = `pods by selector ${selector} are controlled by multiple HPAs: [${names}]`;
  return yield* reportInvalidSelector(draft, { reason: "AmbiguousSelector", message });
}

interface SelectorError {
  readonly reason: string;
  readonly message: string;
}

function* reportInvalidSelector(
  draft: HpaDraft,
  event: SelectorError,
  condition: SelectorError = event,
): Sync<undefined> {
  yield* recordEvent({ object: draft.hpa, type: "Warning", ...event });
  setCondition(draft, { type: "ScalingActive", status: "False", ...condition });
  const { message } = event;
  yield* recordEvent({ object: draft.hpa, type: "Warning", reason: "FailedComputeMetricsReplicas", message });
  return undefined;
}

/** The other HPAs whose targets select one of the pods too. */
function overlappingAutoscalers(
  pods: readonly Pod[],
  namespace: string,
  { key, controllerContext }: AutoscaleContext,
): readonly string[] {
  return keys(controllerContext.memory).filter((other) => {
    const parsed = parseLabelSelector(get(controllerContext.memory, other)?.selector ?? "");
    const isCandidate =
      other !== key && other.startsWith(`${namespace}/`) && get(controllerContext.memory, other)?.selector !== "";
    return (
      isCandidate && typeof parsed !== "string" && pods.some(({ metadata }) => matchesLabels(parsed, metadata.labels))
    );
  });
}

interface MetricResults {
  /** The proposal of the largest size. */
  readonly best: Proposal | undefined;
  /** The status of each metric, in the order of `spec.metrics`. */
  readonly statuses: readonly unknown[];
  readonly failures: readonly MetricFailure[];
}

function* evaluateMetrics(draft: HpaDraft, scale: Scale, pods: readonly Pod[]): Sync<MetricResults> {
  const { hpa } = draft;
  const context: MetricContext = {
    hpa,
    pods,
    namespace: hpa.metadata.namespace,
    selector: scale.status?.selector ?? "",
    current: scale.spec.replicas ?? 0,
    statusReplicas: scale.status?.replicas ?? 0,
    date: draft.date,
  };
  let best: Proposal | undefined;
  const statuses: unknown[] = [];
  const failures: MetricFailure[] = [];
  for (const metric of hpa.spec.metrics ?? []) {
    const proposal = yield* proposeReplicas(context, metric);
    if ("error" in proposal) {
      statuses.push({ type: "" });
      failures.push(proposal);
      yield* recordEvent({ object: hpa, type: "Warning", reason: proposal.reason, message: proposal.message });
      continue;
    }
    statuses.push(proposal.status);
    if (best === undefined || best.replicas === 0 || proposal.replicas > best.replicas) best = proposal;
  }
  return { best, statuses, failures };
}

function* applyDecision(
  draft: HpaDraft,
  context: {
    readonly key: string;
    readonly target: Target;
    readonly scale: Scale;
    readonly controllerContext: ControllerContext<Memory>;
  },
  decision: Decision,
): Sync<void> {
  const { scale, target, key, controllerContext } = context;
  const { desired, cause, metrics } = decision;
  const current = scale.spec.replicas ?? 0;
  if (desired === current) {
    setReplicaStatus(draft, { current, desired, metrics, isScaled: false });
    return;
  }
  const body = { ...scale, apiVersion: "autoscaling/v1", kind: "Scale", spec: { ...scale.spec, replicas: desired } };
  const response = yield* send(updateRequest(target, body));
  if (!isSuccess(response)) {
    const failure = `New size: ${desired}; reason: ${cause}; error: ${errorMessageOf(response)}`;
    yield* recordEvent({ object: draft.hpa, type: "Warning", reason: "FailedRescale", message: failure });
    const message = `the HPA controller was unable to update the target scale: ${errorMessageOf(response)}`;
    setCondition(draft, { type: "AbleToScale", status: "False", reason: "FailedUpdateScale", message });
    setReplicaStatus(draft, { current, desired: statusOf(draft).desiredReplicas ?? 0, metrics, isScaled: false });
    return;
  }
  const message = `the HPA controller was able to update the target scale to ${desired}`;
  setCondition(draft, { type: "AbleToScale", status: "True", reason: "SucceededRescale", message });
  yield* recordEvent({
    object: draft.hpa,
    type: "Normal",
    reason: "SuccessfulRescale",
    message: `New size: ${desired}; reason: ${cause}`,
  });
  const change = { at: controllerContext.now, change: desired - current };
  // Only the policies of `spec.behavior` read past changes.
  if (draft.hpa.spec.behavior !== undefined)
    yield* updateMemory<Memory>((memory) => {
      const history = get(memory, key) ?? NO_HISTORY;
      return set(memory, key, { ...history, changes: [...history.changes, change] });
    });
  setReplicaStatus(draft, { current, desired, metrics, isScaled: true });
}
