// After kedacore/keda: controllers/keda/scaledobject_controller.go, controllers/keda/hpa.go, pkg/scaling/executor/scale_scaledobjects.go, pkg/scaling/scale_handler.go,
// pkg/common/message/message.go, `pkg/eventreason/eventreason.go`; not modelled: finalizers, transfer of an HPA, initialCooldownPeriod, other ways to pause.
import type { HorizontalPodAutoscaler } from "../../api/generated/types.ts";
import { resourceKindOf } from "../../api/resource-kind.ts";
import { createRequest, deleteRequest, getRequest, type Target, updateRequest } from "../../client/requests.ts";
import { type Controller, listen, ownKey, watch } from "../../controllers/controller.ts";
import { dateOf, parseDate, printDate } from "../../controllers/dates.ts";
import { edit, isSame } from "../../controllers/edit.ts";
import {
  again,
  DONE,
  isSuccess,
  recordEvent,
  remember,
  retry,
  send,
  type Situation,
  type Sync,
  tell,
  whyRefused,
} from "../../controllers/sync.ts";
import { plainPods } from "../../controllers/watched.ts";
import { remove, set, type SortedMap } from "../../kernel/sorted-map.ts";
import { type ApiAnswer, callApis } from "./metrics-api.ts";
import { type Condition, type ScaledObject, scaledObjects, type ScaledObjectStatus } from "./kinds.ts";
import { areResources, isKnown, metricNameOf, metricsOf, nameOf, readTrigger } from "./scalers.ts";

/** Sources: apis/keda/v1alpha1/scaledobject_types.go, pkg/scaling: the defaults of pollingInterval, cooldownPeriod and maxReplicaCount. */
const POLLING_SECONDS = 30;
const COOLDOWN_SECONDS = 300;
const REPLICAS_MAX = 100;

const HPA = { group: "autoscaling", version: "v2", plural: "horizontalpodautoscalers" } as const;
const PAUSED = "autoscaling.keda.sh/paused";

/** What APIs outside said last, by the key of the ScaledObject. */
export type Answers = SortedMap<string, Readonly<Record<string, ApiAnswer>>>;

/** Starts the first replica when there is something to do and ends the last when there is nothing; between them an HPA decides. */
export const kedaOperator: Controller<Answers> = {
  name: "keda-operator",
  identity: "keda-operator",
  workers: 5,
  memory: null,
  watches: [watch(scaledObjects, ownKey), listen(plainPods)],
  sync: syncObject,
};

/** One look at a ScaledObject; `status` grows as more is known. */
interface Work {
  readonly object: ScaledObject;
  status: ScaledObjectStatus;
  readonly date: number;
}

function* syncObject(key: string, situation: Situation<Answers>): Sync {
  const object = situation.lister.get(scaledObjects, key);
  if (object === undefined) {
    yield* remember<Answers>((memory) => remove(memory, key));
    return DONE;
  }
  yield* again(key, Math.max(object.spec.pollingInterval ?? POLLING_SECONDS, 1) * 1000);
  const work: Work = { object, status: object.status ?? {}, date: dateOf(situation) };
  const isPaused = object.metadata.annotations?.[PAUSED] === "true";
  const problem = isPaused ? yield* rest(work) : yield* serve(work, situation);
  if (problem !== undefined) yield* refuse(work, problem);
  if (isSame(object.status, work.status)) return DONE;
  const { namespace = "", name = "" } = object.metadata;
  const target = { resource: scaledObjects.resource, namespace, name, subresource: "status" };
  const body = { ...typed(object), status: work.status };
  const response = yield* send(updateRequest(target, body));
  return isSuccess(response) || response.code === 409 ? DONE : retry(whyRefused(response));
}

function typed(object: ScaledObject): ScaledObject {
  return { ...object, apiVersion: "keda.sh/v1alpha1", kind: "ScaledObject" };
}

function say(work: Work, said: Condition): void {
  const others = work.status.conditions ?? UNKNOWN;
  work.status = { ...work.status, conditions: others.map((one) => (one.type === said.type ? said : one)) };
}

const UNKNOWN: readonly Condition[] = ["Ready", "Active", "Fallback", "Paused"].map((type) => ({
  type,
  status: "Unknown",
}));

/** Events of the operator about the object. */
function* report({ object }: Work, type: "Normal" | "Warning", reason: string, message: string): Sync<void> {
  yield* recordEvent({ object: typed(object), type, reason, message });
}

function* refuse(work: Work, message: string): Sync<void> {
  const reason = "ScaledObjectCheckFailed";
  say(work, { type: "Ready", status: "False", reason, message });
  say(work, { type: "Active", status: "Unknown", reason: "UnkownState", message: "ScaledObject check failed" });
  yield* report(work, "Warning", reason, message);
}

/** Reasons of the condition Ready that say that the scaling was started before. */
const STARTED: readonly (string | undefined)[] = ["ScaledObjectReady", "TriggerError", "PartialTriggerError"];

function* beReady(work: Work): Sync<void> {
  const message = "ScaledObject is defined correctly and is ready for scaling";
  const before = work.object.status?.conditions ?? [];
  const wasStarted = before.some(({ type, reason }) => type === "Ready" && STARTED.includes(reason));
  say(work, { type: "Ready", status: "True", reason: "ScaledObjectReady", message });
  if (before.some(({ type, status }) => type === "Paused" && status === "True")) {
    const told = "pause annotation removed for ScaledObject";
    say(work, { type: "Paused", status: "False", reason: "ScaledObjectUnpaused", message: told });
  }
  if (wasStarted) return;
  for (const { type } of work.object.spec.triggers)
    yield* report(work, "Normal", "KEDAScalersStarted", `Scaler ${type} is built.`);
  yield* report(work, "Normal", "KEDAScalersStarted", "Started scalers watch");
  yield* report(work, "Normal", "ScaledObjectReady", "ScaledObject is ready for scaling");
}

/** Who pauses keeps the replicas that there are: the HPA goes. */
function* rest(work: Work): Sync<string | undefined> {
  const { object } = work;
  const message = "ScaledObject is paused";
  const target = { resource: HPA, namespace: object.metadata.namespace ?? "", name: hpaNameOf(object) };
  const isThere = isSuccess(yield* send(getRequest(target)));
  if (isThere && !isSuccess(yield* send(deleteRequest(target)))) return "failed to delete HPA for paused ScaledObject";
  say(work, { type: "Paused", status: "True", reason: "ScaledObjectPaused", message });
  say(work, { type: "Ready", status: "True", reason: "ScaledObjectReady", message });
  return undefined;
}

function hpaNameOf({ metadata, spec }: ScaledObject): string {
  return spec.advanced?.horizontalPodAutoscalerConfig?.name ?? `keda-hpa-${metadata.name ?? ""}`;
}

function targetOf({ metadata, spec }: ScaledObject): { readonly target: Target; readonly kind: string } | undefined {
  const { apiVersion = "apps/v1", kind = "Deployment", name } = spec.scaleTargetRef;
  const row = resourceKindOf(apiVersion, kind);
  if (row === undefined) return undefined;
  const resource = { group: row.group, version: row.version, plural: row.plural };
  const target = { resource, namespace: metadata.namespace ?? "", name, subresource: "scale" };
  return { target, kind: `${apiVersion}.${kind}` };
}

interface Scale {
  readonly metadata: object;
  readonly spec: { readonly replicas?: number };
}

/** Whether all is as it must be; then the HPA is kept and the triggers are read. */
function* serve(work: Work, situation: Situation<Answers>): Sync<string | undefined> {
  const { object } = work;
  const { triggers } = object.spec;
  const unknown = triggers.find((trigger) => !isKnown(trigger));
  // Worded by this model: KEDA knows many more.
  if (unknown !== undefined) return `not simulated: the scaler ${unknown.type}`;
  const place = yield* placeOf(work);
  if (place === undefined) return "ScaledObject doesn't have correct scaleTargetRef specification";
  const external = triggers.flatMap((trigger, index) =>
    areResources([trigger]) ? [] : [metricNameOf(trigger, index, object.metadata.namespace ?? "")],
  );
  const hpaName = hpaNameOf(object);
  work.status = {
    ...work.status,
    scaleTargetKind: place.kind,
    triggersTypes: triggers.map(({ type }) => type).join(","),
    externalMetricNames: external,
    hpaName,
  };
  const problem = yield* keepHpa(object, hpaName);
  if (problem !== undefined) return "Failed to ensure HPA is correctly created for ScaledObject";
  yield* beReady(work);
  yield* scale(work, place, situation);
  return undefined;
}

/** What is to be scaled, if it is there and can be. */
function* placeOf(work: Work): Sync<Scalable | undefined> {
  const found = targetOf(work.object);
  const response = found === undefined ? undefined : yield* send(getRequest(found.target));
  if (found !== undefined && response !== undefined && isSuccess(response))
    return { ...found, current: response.body as Scale };
  const { resource, namespace = "", name = "" } = found?.target ?? {};
  const isThere = resource !== undefined && isSuccess(yield* send(getRequest({ resource, namespace, name })));
  const why = isThere ? "Target resource doesn't expose /scale subresource" : "Target resource doesn't exist";
  yield* report(work, "Warning", "ScaledObjectCheckFailed", why);
  return undefined;
}

/** The HPA that sizes the workload while it runs. */
function* keepHpa(object: ScaledObject, name: string): Sync<string | undefined> {
  const { namespace = "", name: owner = "", uid = "", labels: own = {} } = object.metadata;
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
  const present = yield* send(getRequest(target));
  if (isSuccess(present)) {
    const hpa = present.body as HorizontalPodAutoscaler;
    const wanted = { ...hpa.spec, ...spec };
    if (isSame(hpa.spec, wanted)) return undefined;
    const updated = yield* send(updateRequest(target, { ...hpa, spec: wanted }));
    return isSuccess(updated) ? undefined : whyRefused(updated);
  }
  const labels = {
    ...own,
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
  return isSuccess(created) ? undefined : whyRefused(created);
}

interface Scalable {
  readonly target: Target;
  readonly kind: string;
  readonly current: Scale;
}

/** From nothing to something when a trigger is active; back when none has been for a while. */
function* scale(work: Work, place: Scalable, situation: Situation<Answers>): Sync<void> {
  const { active, hasFailed } = yield* readAll(work, situation);
  if (active.length > 0 || (areResources(work.object.spec.triggers) && !hasFailed)) {
    const change = awakened(work, place);
    if (change !== undefined) yield* resize(work, place, { ...change, triggers: active });
    if (change === undefined && hasFailed) say(work, SOME_FAIL);
    else work.status = { ...work.status, lastActiveTime: printDate(work.date) };
    say(work, ACTIVE);
  } else if (hasFailed) {
    // Who cannot tell whether there is work does not end it.
    say(work, ALL_FAIL);
    say(work, QUIET);
  } else {
    const change = quietened(work, place);
    if (change !== "cooling" && change !== undefined) yield* resize(work, place, { ...change, triggers: [] });
    say(work, change === "cooling" ? COOLING : QUIET);
  }
}

const SOME_FAIL: Condition = {
  type: "Ready",
  status: "Unknown",
  reason: "PartialTriggerError",
  message: "Some triggers defined in ScaledObject are not working correctly",
};
const ALL_FAIL: Condition = {
  type: "Ready",
  status: "False",
  reason: "TriggerError",
  message: "Triggers defined in ScaledObject are not working correctly",
};
const ACTIVE: Condition = {
  type: "Active",
  status: "True",
  reason: "ScalerActive",
  message: "Scaling is performed because triggers are active",
};
const COOLING: Condition = {
  type: "Active",
  status: "False",
  reason: "ScalerCooldown",
  message: "Scaler cooling down because triggers are not active",
};
const QUIET: Condition = {
  type: "Active",
  status: "False",
  reason: "ScalerNotActive",
  message: "Scaling is not performed because triggers are not active",
};

interface Readings {
  /** The names of the triggers that see work. */
  readonly active: readonly string[];
  readonly hasFailed: boolean;
}

function* readAll(work: Work, { lister }: Situation<Answers>): Sync<Readings> {
  const { object, date } = work;
  const { namespace = "", name = "" } = object.metadata;
  const answers = yield* callApis(object);
  yield* remember<Answers>((memory) => set(memory, `${namespace}/${name}`, answers));
  const active: string[] = [];
  let hasFailed = false;
  for (const trigger of object.spec.triggers) {
    const reading = readTrigger(trigger, { lister, namespace, date, answers });
    if (typeof reading === "string") {
      hasFailed = true;
      yield* report(work, "Warning", "KEDAScalerFailed", reading);
    } else if (reading?.isActive === true) active.push(nameOf(trigger));
  }
  return { active, hasFailed };
}

interface Resizing {
  readonly to: number;
  readonly reason: "KEDAScaleTargetActivated" | "KEDAScaleTargetDeactivated" | undefined;
}

function awakened({ object }: Work, { current }: Scalable): Resizing | undefined {
  const { minReplicaCount: min = 0, idleReplicaCount: idle } = object.spec;
  const replicas = current.spec.replicas ?? 0;
  const sleeps = replicas === 0 || (idle !== undefined && replicas < min);
  return sleeps ? { to: Math.max(min, 1), reason: "KEDAScaleTargetActivated" } : undefined;
}

function quietened({ object, status, date }: Work, { current }: Scalable): Resizing | "cooling" | undefined {
  const { minReplicaCount: min = 0, idleReplicaCount: idle, cooldownPeriod = COOLDOWN_SECONDS } = object.spec;
  const replicas = current.spec.replicas ?? 0;
  if (replicas > (idle ?? 0) && (idle !== undefined || min === 0)) {
    const quietSince = parseDate(status.lastActiveTime);
    const isOver = quietSince === undefined || quietSince + cooldownPeriod * 1000 < date;
    return isOver ? { to: idle ?? min, reason: "KEDAScaleTargetDeactivated" } : "cooling";
  }
  return replicas < min && idle === undefined ? { to: min, reason: undefined } : undefined;
}

function* resize(
  work: Work,
  { target, kind, current }: Scalable,
  { to, reason, triggers }: Resizing & { readonly triggers: readonly string[] },
): Sync<void> {
  const from = current.spec.replicas ?? 0;
  const { namespace = "", name = "" } = work.object.metadata;
  yield* tell({ reason: "TargetScaled", object: { kind: "ScaledObject", namespace, name }, facts: { from, to } });
  const body = { ...current, apiVersion: "autoscaling/v1", kind: "Scale", spec: { ...current.spec, replicas: to } };
  const response = yield* send(updateRequest(target, body));
  if (reason === undefined) return;
  const what = `${kind} ${namespace}/${target.name ?? ""} from ${from} to ${to}`;
  const isUp = reason === "KEDAScaleTargetActivated";
  if (!isSuccess(response))
    yield* report(
      work,
      "Warning",
      isUp ? "KEDAScaleTargetActivationFailed" : "KEDAScaleTargetDeactivationFailed",
      `Failed to ${isUp ? "scale" : "deactivate"} ${what}`,
    );
  else if (isUp) yield* report(work, "Normal", reason, `Scaled ${what}, triggered by ${triggers.join(";")}`);
  else yield* report(work, "Normal", reason, `Deactivated ${what}`);
}
