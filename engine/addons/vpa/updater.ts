// Follows kubernetes/autoscaler vertical-pod-autoscaler/pkg/updater: logic/updater.go, config/config.go, priority/update_priority_calculator.go, priority/priority_processor.go, restriction;
// not modeled: rate limits of evictions, evictionRequirements.
import type { Pod } from "../../api/generated/stored.ts";
import { controllerOf } from "../../api/object.ts";
import { milliValue } from "../../api/quantity.ts";
import { patchRequest } from "../../api-client/requests.ts";
import { type Controller, listen } from "../../control-plane/controllers/controller.ts";
import { dateOf, parseDate } from "../../control-plane/controllers/library/dates.ts";
import { isActive, isDeleting, phaseOf, podCondition } from "../../control-plane/controllers/library/pods.ts";
import {
  DONE,
  isSuccess,
  recordEvent,
  send,
  type ControllerContext,
  type Sync,
  recordNote,
} from "../../control-plane/controllers/library/sync.ts";
import { plainPods } from "../../control-plane/controllers/library/watched.ts";
import type { Explanation } from "../../foundations/kernel/note.ts";
import type { Millis } from "../../foundations/kernel/process.ts";
import { evict } from "../evict.ts";
import {
  autoscalers,
  modeOf,
  type Recommendation,
  selectedPods,
  type VerticalPodAutoscaler,
  watchTargets,
} from "./kinds.ts";
import { changesFor } from "./resources.ts";

/** Source: config/config.go updater-interval. */
const INTERVAL_MILLIS: Millis = 60_000;
/**
 * A Pod within its bounds is updated only after 12 hours, and only for a difference of 10%. Source:
 * priority/update_priority_calculator.go.
 */
const LIFETIME_MILLIS: Millis = 43_200_000;
const DIFFERENCE_MIN = 0.1;
/** An OOM kill this soon after a start triggers an update. Source: config/config.go evict-after-oom-threshold. */
const QUICK_OOM_MILLIS: Millis = 600_000;
/**
 * The replicas that an update requires, and the fraction that may be disrupted at once. Source: config/config.go
 * min-replicas, eviction-tolerance.
 */
const REPLICAS_MIN = 2;
const TOLERANCE = 0.5;
/** How long an in-place resize may stay deferred or in progress. Source: `restriction/pods_inplace_restriction.go`. */
const DEFERRED_MILLIS: Millis = 300_000;
const IN_PROGRESS_MILLIS: Millis = 3_600_000;

/** Resizes or evicts Pods whose requests are far from the recommendation. */
export const vpaUpdater: Controller<null> = {
  name: "vpa-updater",
  identity: "vpa-updater",
  workers: 1,
  memory: null,
  watches: [listen(autoscalers), listen(plainPods), ...watchTargets<null>()],
  ticks: [{ key: "update", everyMillis: INTERVAL_MILLIS, firstMillis: INTERVAL_MILLIS }],
  sync: updateAll,
};

function* updateAll(_: string, situation: ControllerContext<null>): Sync {
  for (const vpa of situation.lister.list(autoscalers)) {
    const mode = modeOf(vpa);
    if (mode === "Recreate" || mode === "InPlaceOrRecreate") yield* updateFor(vpa, situation);
  }
  return DONE;
}

function* updateFor(vpa: VerticalPodAutoscaler, situation: ControllerContext<null>): Sync<void> {
  const date = dateOf(situation);
  const alive = selectedPods(situation.lister, vpa).filter(
    (pod) => controllerOf(pod) !== undefined && isActive(pod) && !isDeleting(pod),
  );
  if (alive.length < (vpa.spec.updatePolicy?.minReplicas ?? REPLICAS_MIN)) return;
  const disruptionsMax = Math.max(Math.trunc(alive.length * TOLERANCE), 1);
  const running = alive.filter((pod) => phaseOf(pod) === "Running" && resizeState(pod, date) !== "going on").length;
  let disruptionsLeft = running - (alive.length - disruptionsMax);
  const outdated = alive.flatMap((pod) => toUpdateCandidate(pod, vpa, date) ?? []);
  for (const candidate of outdated.toSorted(byUrgency)) {
    const state = resizeState(candidate.pod, date);
    const isInPlace = modeOf(vpa) === "InPlaceOrRecreate" && state !== "stuck";
    const isRunning = phaseOf(candidate.pod) === "Running";
    // Evicting a Pod that is not running yet disrupts nothing.
    const mustWait = disruptionsLeft <= 0 && (isInPlace || isRunning);
    if (mustWait || (isInPlace && state === "going on")) continue;
    if ((yield* updatePod(candidate, vpa, isInPlace)) && isRunning) disruptionsLeft -= 1;
  }
}

function* updatePod(
  { pod, explanation }: UpdateCandidate,
  vpa: VerticalPodAutoscaler,
  isInPlace: boolean,
): Sync<boolean> {
  const { namespace, name } = pod.metadata;
  yield* recordNote({ reason: "ResourcesOutdated", object: { kind: "Pod", namespace, name }, facts: explanation });
  return (isInPlace && (yield* resize(pod, vpa))) || (yield* evictPod(pod, vpa));
}

/** A pod whose resources are to be changed. */
interface UpdateCandidate {
  readonly pod: Pod;
  readonly explanation: Explanation;
  /** Whether it needs more of something. */
  readonly grows: boolean;
  /** The relative change of the requests, summed over the resources. */
  readonly difference: number;
}

/** First those that need more, then those that are furthest off. */
function byUrgency(one: UpdateCandidate, other: UpdateCandidate): number {
  return Number(other.grows) - Number(one.grows) || other.difference - one.difference;
}

/** A container's current and recommended request for one resource. */
interface Gap {
  readonly resource: string;
  readonly request: number;
  readonly target: number;
  /** Set if the request is out of bounds. */
  readonly explanation: Explanation | undefined;
}

function gapsOf({ spec }: Pod, vpa: VerticalPodAutoscaler): readonly Gap[] {
  const recommendations = vpa.status?.recommendation?.containerRecommendations ?? [];
  return spec.containers.flatMap(({ name, resources }) => {
    const recommendation = recommendations.find(({ containerName }) => containerName === name);
    return Object.entries(recommendation?.target ?? {}).map(([resource, target]): Gap => {
      const request = milliValue(resources?.requests?.[resource] ?? "0");
      const violation = boundViolation(recommendation, resource, request);
      const explanation = violation && { ...violation, container: name, resource };
      return { resource, request, target: milliValue(target), explanation };
    });
  });
}

/** Undefined when the pod may stay as it is. */
function toUpdateCandidate(pod: Pod, vpa: VerticalPodAutoscaler, date: number): UpdateCandidate | undefined {
  const gaps = gapsOf(pod, vpa);
  const difference = [...new Set(gaps.map(({ resource }) => resource))].reduce((sum, resource) => {
    const resourceGaps = gaps.filter((gap) => gap.resource === resource);
    const request = resourceGaps.reduce((all, gap) => all + gap.request, 0);
    const target = resourceGaps.reduce((all, gap) => all + gap.target, 0);
    return sum + Math.abs(request - target) / Math.max(request, 1);
  }, 0);
  const explanation =
    gaps.find((gap) => gap.explanation !== undefined)?.explanation ?? reasonWithinBounds(pod, difference, date);
  return explanation === undefined
    ? undefined
    : { pod, explanation, grows: gaps.some(({ request, target }) => request < target), difference };
}

/** Why a pod is changed whose requests are within their bounds. */
function reasonWithinBounds({ status }: Pod, difference: number, date: number): Explanation | undefined {
  const hadQuickOom = (status.containerStatuses ?? []).some(({ lastState }) => {
    const { reason, startedAt, finishedAt } = lastState?.terminated ?? {};
    return reason === "OOMKilled" && (parseDate(finishedAt) ?? 0) - (parseDate(startedAt) ?? 0) < QUICK_OOM_MILLIS;
  });
  if (hadQuickOom && difference > 0) return { why: "quick-oom" };
  const isOld = (parseDate(status.startTime) ?? date) + LIFETIME_MILLIS < date;
  if (!isOld || difference < DIFFERENCE_MIN) return undefined;
  return { why: "long-lived", percent: Math.trunc(difference * 100) };
}

function boundViolation(
  recommendation: Recommendation | undefined,
  resource: string,
  request: number,
): Explanation | undefined {
  const { lowerBound = {}, upperBound = {} } = recommendation ?? {};
  const low = lowerBound[resource];
  const high = upperBound[resource];
  if (low !== undefined && request < milliValue(low)) return { why: "below-bound", bound: low };
  return high !== undefined && request > milliValue(high) ? { why: "above-bound", bound: high } : undefined;
}

/** The state of an earlier in-place resize. */
function resizeState(pod: Pod, date: number): "none" | "going on" | "stuck" {
  const pending = podCondition(pod, "PodResizePending");
  const hasTimedOut = (since: string | undefined, timeoutMillis: Millis): boolean =>
    (parseDate(since) ?? date) + timeoutMillis < date;
  if (pending?.status === "True") {
    const isStuck = pending.reason === "Infeasible" || hasTimedOut(pending.lastTransitionTime, DEFERRED_MILLIS);
    return isStuck ? "stuck" : "going on";
  }
  const inProgress = podCondition(pod, "PodResizeInProgress");
  if (inProgress?.status !== "True") return "none";
  return hasTimedOut(inProgress.lastTransitionTime, IN_PROGRESS_MILLIS) ? "stuck" : "going on";
}

function withTypeMeta(pod: Pod): Pod {
  return { ...pod, apiVersion: "v1", kind: "Pod" };
}

function* resize(pod: Pod, vpa: VerticalPodAutoscaler): Sync<boolean> {
  const { namespace, name } = pod.metadata;
  const containers = changesFor(pod, vpa).map(({ container, requests, limits }) => ({
    name: container.name,
    resources: { requests, ...(Object.keys(limits).length === 0 ? {} : { limits }) },
  }));
  const target = { resource: plainPods.resource, namespace, name, subresource: "resize" };
  const response = yield* send(patchRequest(target, { dialect: "strategic", body: { spec: { containers } } }));
  if (!isSuccess(response)) return false;
  const message = "Pod was resized in place by VPA Updater.";
  yield* recordEvent({ object: withTypeMeta(pod), type: "Normal", reason: "InPlaceResizedByVPA", message });
  return true;
}

function* evictPod(pod: Pod, vpa: VerticalPodAutoscaler): Sync<boolean> {
  if ((yield* evict(pod)) !== undefined) return false;
  const message = "Pod was evicted by VPA Updater to apply resource recommendation.";
  yield* recordEvent({ object: withTypeMeta(pod), type: "Normal", reason: "EvictedByVPA", message });
  const object = { ...vpa, apiVersion: "autoscaling.k8s.io/v1", kind: "VerticalPodAutoscaler" };
  const vpaMessage = `VPA Updater evicted Pod ${pod.metadata.name} to apply resource recommendation.`;
  yield* recordEvent({ object, type: "Normal", reason: "EvictedPod", message: vpaMessage });
  return true;
}
