// Follows kedacore/keda: controllers/keda/scaledobject_controller.go, controllers/keda/hpa.go, pkg/scaling/executor/scale_scaledobjects.go, pkg/scaling/scale_handler.go,
// pkg/common/message/message.go, `pkg/eventreason/eventreason.go`; not modeled: finalizers, transfer of an HPA, initialCooldownPeriod, other ways to pause.
import type { HorizontalPodAutoscaler } from "../../api/generated/stored.ts";
import { groupOf, resourceOfKind } from "../../control-plane/controllers/library/rest-mapper.ts";
import { createRequest, deleteRequest, getRequest, type Target, updateRequest } from "../../api-client/requests.ts";
import { type Controller, listen, ownKey, watch } from "../../control-plane/controllers/controller.ts";
import { dateOf, parseDate, printDate } from "../../control-plane/controllers/library/dates.ts";
import { edit, isSame } from "../../control-plane/controllers/library/edit.ts";
import {
  requeueAfter,
  DONE,
  isSuccess,
  recordEvent,
  updateMemory,
  retry,
  send,
  type ControllerContext,
  type Sync,
  recordNote,
  errorMessageOf,
} from "../../control-plane/controllers/library/sync.ts";
import { plainPods } from "../../control-plane/controllers/library/watched.ts";
import { remove, set, type SortedMap } from "../../foundations/kernel/sorted-map.ts";
import { type MetricsApiResult, callApis } from "./metrics-api.ts";
import { type KedaCondition, type ScaledObject, scaledObjects, type ScaledObjectStatus } from "./kinds.ts";
import {
  areResourceTriggers,
  isSupportedTrigger,
  metricNameOf,
  metricsOf,
  triggerName,
  readTrigger,
} from "./scalers.ts";

/** Sources: apis/keda/v1alpha1/scaledobject_types.go, pkg/scaling: the defaults of pollingInterval, cooldownPeriod and maxReplicaCount. */
const POLLING_SECONDS = 30;
const COOLDOWN_SECONDS = 300;
const REPLICAS_MAX = 100;

const HPA = { group: "autoscaling", version: "v2", plural: "horizontalpodautoscalers" } as const;
const PAUSED = "autoscaling.keda.sh/paused";

/** The latest results of `metrics-api` triggers, by the key of the ScaledObject. */
export type MetricsApiCache = SortedMap<string, Readonly<Record<string, MetricsApiResult>>>;

/**
 * Scales a workload up from zero when a trigger is active, and back to zero when none is. An HPA does the rest of the
 * scaling.
 */
export const kedaOperator: Controller<MetricsApiCache> = {
  name: "keda-operator",
  identity: "keda-operator",
  workers: 5,
  memory: null,
  watches: [watch(scaledObjects, ownKey), listen(plainPods)],
  sync: syncObject,
};

/** One reconciliation of a ScaledObject. Each stage updates `status`, which is written at the end. */
interface SyncContext {
  readonly object: ScaledObject;
  status: ScaledObjectStatus;
  readonly date: number;
}

function* syncObject(key: string, situation: ControllerContext<MetricsApiCache>): Sync {
  const object = situation.lister.get(scaledObjects, key);
  if (object === undefined) {
    yield* updateMemory<MetricsApiCache>((memory) => remove(memory, key));
    return DONE;
  }
  yield* requeueAfter(key, Math.max(object.spec.pollingInterval ?? POLLING_SECONDS, 1) * 1000);
  const context: SyncContext = { object, status: object.status ?? {}, date: dateOf(situation) };
  const isPaused = object.metadata.annotations?.[PAUSED] === "true";
  const problem = isPaused ? yield* pauseScaling(context) : yield* reconcileScaling(context, situation);
  if (problem !== undefined) yield* markCheckFailed(context, problem);
  if (isSame(object.status, context.status)) return DONE;
  const { namespace, name } = object.metadata;
  const target = { resource: scaledObjects.resource, namespace, name, subresource: "status" };
  const body = { ...withTypeMeta(object), status: context.status };
  const response = yield* send(updateRequest(target, body));
  return isSuccess(response) || response.code === 409 ? DONE : retry(errorMessageOf(response));
}

function withTypeMeta(object: ScaledObject): ScaledObject {
  return { ...object, apiVersion: "keda.sh/v1alpha1", kind: "ScaledObject" };
}

function setCondition(context: SyncContext, condition: KedaCondition): void {
  const conditions = context.status.conditions ?? INITIAL_CONDITIONS;
  context.status = {
    ...context.status,
    conditions: conditions.map((existing) => (existing.type === condition.type ? condition : existing)),
  };
}

const INITIAL_CONDITIONS: readonly KedaCondition[] = ["Ready", "Active", "Fallback", "Paused"].map((type) => ({
  type,
  status: "Unknown",
}));

function* recordObjectEvent(
  { object }: SyncContext,
  type: "Normal" | "Warning",
  reason: string,
  message: string,
): Sync<void> {
  yield* recordEvent({ object: withTypeMeta(object), type, reason, message });
}

function* markCheckFailed(context: SyncContext, message: string): Sync<void> {
  const reason = "ScaledObjectCheckFailed";
  setCondition(context, { type: "Ready", status: "False", reason, message });
  setCondition(context, {
    type: "Active",
    status: "Unknown",
    reason: "UnkownState",
    message: "ScaledObject check failed",
  });
  yield* recordObjectEvent(context, "Warning", reason, message);
}

/** Reasons of the condition Ready that say that the scaling was started before. */
const STARTED_REASONS: readonly (string | undefined)[] = ["ScaledObjectReady", "TriggerError", "PartialTriggerError"];

function* markReady(context: SyncContext): Sync<void> {
  const message = "ScaledObject is defined correctly and is ready for scaling";
  const before = context.object.status?.conditions ?? [];
  const wasStarted = before.some(({ type, reason }) => type === "Ready" && STARTED_REASONS.includes(reason));
  setCondition(context, { type: "Ready", status: "True", reason: "ScaledObjectReady", message });
  if (before.some(({ type, status }) => type === "Paused" && status === "True")) {
    const unpausedMessage = "pause annotation removed for ScaledObject";
    setCondition(context, {
      type: "Paused",
      status: "False",
      reason: "ScaledObjectUnpaused",
      message: unpausedMessage,
    });
  }
  if (wasStarted) return;
  for (const { type } of context.object.spec.triggers)
    yield* recordObjectEvent(context, "Normal", "KEDAScalersStarted", `Scaler ${type} is built.`);
  yield* recordObjectEvent(context, "Normal", "KEDAScalersStarted", "Started scalers watch");
  yield* recordObjectEvent(context, "Normal", "ScaledObjectReady", "ScaledObject is ready for scaling");
}

/** Deletes the HPA, so that the replica count stays as it is. */
function* pauseScaling(context: SyncContext): Sync<string | undefined> {
  const { object } = context;
  const message = "ScaledObject is paused";
  const target = { resource: HPA, namespace: object.metadata.namespace, name: hpaNameOf(object) };
  const exists = isSuccess(yield* send(getRequest(target)));
  if (exists && !isSuccess(yield* send(deleteRequest(target)))) return "failed to delete HPA for paused ScaledObject";
  setCondition(context, { type: "Paused", status: "True", reason: "ScaledObjectPaused", message });
  setCondition(context, { type: "Ready", status: "True", reason: "ScaledObjectReady", message });
  return undefined;
}

function hpaNameOf({ metadata, spec }: ScaledObject): string {
  return spec.advanced?.horizontalPodAutoscalerConfig?.name ?? `keda-hpa-${metadata.name}`;
}

function* targetOf({
  metadata,
  spec,
}: ScaledObject): Sync<{ readonly target: Target; readonly kind: string } | undefined> {
  const { apiVersion = "apps/v1", kind = "Deployment", name } = spec.scaleTargetRef;
  const resource = yield* resourceOfKind(groupOf(apiVersion), kind);
  if (resource === undefined) return undefined;
  const target = { resource, namespace: metadata.namespace, name, subresource: "scale" };
  return { target, kind: `${apiVersion}.${kind}` };
}

interface Scale {
  readonly metadata: object;
  readonly spec: { readonly replicas?: number };
}

/** Validates the object, ensures its HPA and scales by its triggers. Returns an error message on failure. */
function* reconcileScaling(
  context: SyncContext,
  situation: ControllerContext<MetricsApiCache>,
): Sync<string | undefined> {
  const { object } = context;
  const { triggers } = object.spec;
  const unknown = triggers.find((trigger) => !isSupportedTrigger(trigger));
  // Worded by this model: KEDA knows many more.
  if (unknown !== undefined) return `not simulated: the scaler ${unknown.type}`;
  const workload = yield* fetchScaleTarget(context);
  if (workload === undefined) return "ScaledObject doesn't have correct scaleTargetRef specification";
  const external = triggers.flatMap((trigger, index) =>
    areResourceTriggers([trigger]) ? [] : [metricNameOf(trigger, index, object.metadata.namespace)],
  );
  const hpaName = hpaNameOf(object);
  context.status = {
    ...context.status,
    scaleTargetKind: workload.kind,
    triggersTypes: triggers.map(({ type }) => type).join(","),
    externalMetricNames: external,
    hpaName,
  };
  const problem = yield* ensureHpa(object, hpaName);
  if (problem !== undefined) return "Failed to ensure HPA is correctly created for ScaledObject";
  yield* markReady(context);
  yield* scale(context, workload, situation);
  return undefined;
}

/** Fetches the target's scale subresource, or records a warning if there is none. */
function* fetchScaleTarget(context: SyncContext): Sync<ScaleTarget | undefined> {
  const found = yield* targetOf(context.object);
  const response = found === undefined ? undefined : yield* send(getRequest(found.target));
  if (found !== undefined && response !== undefined && isSuccess(response))
    return { ...found, current: response.body as Scale };
  const { resource, namespace = "", name = "" } = found?.target ?? {};
  const exists = resource !== undefined && isSuccess(yield* send(getRequest({ resource, namespace, name })));
  const why = exists ? "Target resource doesn't expose /scale subresource" : "Target resource doesn't exist";
  yield* recordObjectEvent(context, "Warning", "ScaledObjectCheckFailed", why);
  return undefined;
}

/** Creates or updates the HPA. Returns an error message on failure. */
function* ensureHpa(object: ScaledObject, name: string): Sync<string | undefined> {
  const { namespace, name: owner, uid, labels: ownerLabels = {} } = object.metadata;
  const { scaleTargetRef, minReplicaCount = 0, maxReplicaCount = REPLICAS_MAX, advanced } = object.spec;
  const behavior = advanced?.horizontalPodAutoscalerConfig?.behavior;
  const spec = edit(
    {
      minReplicas: Math.max(minReplicaCount, 1),
      maxReplicas: maxReplicaCount,
      metrics: metricsOf(object),
      scaleTargetRef: { apiVersion: "apps/v1", kind: "Deployment", ...scaleTargetRef },
    } as HorizontalPodAutoscaler["spec"],
    { behavior },
  );
  const target = { resource: HPA, namespace, name };
  const existing = yield* send(getRequest(target));
  if (isSuccess(existing)) {
    const hpa = existing.body as HorizontalPodAutoscaler;
    const desired = { ...hpa.spec, ...spec };
    if (isSame(hpa.spec, desired)) return undefined;
    const updated = yield* send(updateRequest(target, { ...hpa, spec: desired }));
    return isSuccess(updated) ? undefined : errorMessageOf(updated);
  }
  const labels = {
    ...ownerLabels,
    "app.kubernetes.io/managed-by": "keda-operator",
    "app.kubernetes.io/name": name,
    "app.kubernetes.io/part-of": owner,
  };
  const controller = { apiVersion: "keda.sh/v1alpha1", kind: "ScaledObject", name: owner, uid, controller: true };
  const ownerReferences = [{ ...controller, blockOwnerDeletion: true }];
  const body = {
    apiVersion: "autoscaling/v2",
    kind: "HorizontalPodAutoscaler",
    metadata: { name, namespace, labels, ownerReferences },
    spec,
  };
  const created = yield* send(createRequest({ resource: HPA, namespace }, body));
  return isSuccess(created) ? undefined : errorMessageOf(created);
}

interface ScaleTarget {
  readonly target: Target;
  readonly kind: string;
  readonly current: Scale;
}

/** Activates the workload if a trigger is active, and deactivates it after the cooldown period. */
function* scale(
  context: SyncContext,
  workload: ScaleTarget,
  situation: ControllerContext<MetricsApiCache>,
): Sync<void> {
  const { active, hasFailed } = yield* readTriggers(context, situation);
  if (active.length > 0 || (areResourceTriggers(context.object.spec.triggers) && !hasFailed)) {
    const change = resizeWhenActive(context, workload);
    if (change !== undefined) yield* resize(context, workload, { ...change, triggers: active });
    if (change === undefined && hasFailed) setCondition(context, SOME_FAIL);
    else context.status = { ...context.status, lastActiveTime: printDate(context.date) };
    setCondition(context, ACTIVE);
  } else if (hasFailed) {
    // A failed trigger may hide pending work, so KEDA does not scale down.
    setCondition(context, ALL_FAIL);
    setCondition(context, INACTIVE);
  } else {
    const change = resizeWhenInactive(context, workload);
    if (change !== "cooling" && change !== undefined) yield* resize(context, workload, { ...change, triggers: [] });
    setCondition(context, change === "cooling" ? COOLING : INACTIVE);
  }
}

const SOME_FAIL: KedaCondition = {
  type: "Ready",
  status: "Unknown",
  reason: "PartialTriggerError",
  message: "Some triggers defined in ScaledObject are not working correctly",
};
const ALL_FAIL: KedaCondition = {
  type: "Ready",
  status: "False",
  reason: "TriggerError",
  message: "Triggers defined in ScaledObject are not working correctly",
};
const ACTIVE: KedaCondition = {
  type: "Active",
  status: "True",
  reason: "ScalerActive",
  message: "Scaling is performed because triggers are active",
};
const COOLING: KedaCondition = {
  type: "Active",
  status: "False",
  reason: "ScalerCooldown",
  message: "Scaler cooling down because triggers are not active",
};
const INACTIVE: KedaCondition = {
  type: "Active",
  status: "False",
  reason: "ScalerNotActive",
  message: "Scaling is not performed because triggers are not active",
};

interface Readings {
  /** The names of the active triggers. */
  readonly active: readonly string[];
  readonly hasFailed: boolean;
}

function* readTriggers(context: SyncContext, { lister }: ControllerContext<MetricsApiCache>): Sync<Readings> {
  const { object, date } = context;
  const { namespace, name } = object.metadata;
  const answers = yield* callApis(object);
  yield* updateMemory<MetricsApiCache>((memory) => set(memory, `${namespace}/${name}`, answers));
  const active: string[] = [];
  let hasFailed = false;
  for (const trigger of object.spec.triggers) {
    const reading = readTrigger(trigger, { lister, namespace, date, answers });
    if (typeof reading === "string") {
      hasFailed = true;
      yield* recordObjectEvent(context, "Warning", "KEDAScalerFailed", reading);
    } else if (reading?.isActive === true) active.push(triggerName(trigger));
  }
  return { active, hasFailed };
}

interface Resizing {
  readonly to: number;
  readonly reason: "KEDAScaleTargetActivated" | "KEDAScaleTargetDeactivated" | undefined;
}

function resizeWhenActive({ object }: SyncContext, { current }: ScaleTarget): Resizing | undefined {
  const { minReplicaCount: min = 0, idleReplicaCount: idle } = object.spec;
  const replicas = current.spec.replicas ?? 0;
  const isIdle = replicas === 0 || (idle !== undefined && replicas < min);
  return isIdle ? { to: Math.max(min, 1), reason: "KEDAScaleTargetActivated" } : undefined;
}

function resizeWhenInactive(
  { object, status, date }: SyncContext,
  { current }: ScaleTarget,
): Resizing | "cooling" | undefined {
  const { minReplicaCount: min = 0, idleReplicaCount: idle, cooldownPeriod = COOLDOWN_SECONDS } = object.spec;
  const replicas = current.spec.replicas ?? 0;
  if (replicas > (idle ?? 0) && (idle !== undefined || min === 0)) {
    const lastActiveAt = parseDate(status.lastActiveTime);
    const hasCooledDown = lastActiveAt === undefined || lastActiveAt + cooldownPeriod * 1000 < date;
    return hasCooledDown ? { to: idle ?? min, reason: "KEDAScaleTargetDeactivated" } : "cooling";
  }
  return replicas < min && idle === undefined ? { to: min, reason: undefined } : undefined;
}

function* resize(
  context: SyncContext,
  { target, kind, current }: ScaleTarget,
  { to, reason, triggers }: Resizing & { readonly triggers: readonly string[] },
): Sync<void> {
  const from = current.spec.replicas ?? 0;
  const { namespace, name } = context.object.metadata;
  yield* recordNote({ reason: "TargetScaled", object: { kind: "ScaledObject", namespace, name }, facts: { from, to } });
  const body = { ...current, apiVersion: "autoscaling/v1", kind: "Scale", spec: { ...current.spec, replicas: to } };
  const response = yield* send(updateRequest(target, body));
  if (reason === undefined) return;
  const description = `${kind} ${namespace}/${target.name ?? ""} from ${from} to ${to}`;
  const isUp = reason === "KEDAScaleTargetActivated";
  if (!isSuccess(response))
    yield* recordObjectEvent(
      context,
      "Warning",
      isUp ? "KEDAScaleTargetActivationFailed" : "KEDAScaleTargetDeactivationFailed",
      `Failed to ${isUp ? "scale" : "deactivate"} ${description}`,
    );
  else if (isUp)
    yield* recordObjectEvent(context, "Normal", reason, `Scaled ${description}, triggered by ${triggers.join(";")}`);
  else yield* recordObjectEvent(context, "Normal", reason, `Deactivated ${description}`);
}
