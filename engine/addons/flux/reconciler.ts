// What Flux's controllers have in common: when they run, their finalizer, and how they report.
import { rfc3339 } from "../../foundations/formats/time.ts";
import { getRequest, patchRequest, type Target } from "../../api-client/requests.ts";
import type { Lister, Watched } from "../../control-plane/controllers/library/cache.ts";
import { type Controller, NO_REACTION, watch, type Watch } from "../../control-plane/controllers/controller.ts";
import {
  DONE,
  errorMessageOf,
  isSuccess,
  objectOf,
  readClock,
  recordEvent,
  retry,
  send,
  type Sync,
} from "../../control-plane/controllers/library/sync.ts";
import { deployments } from "../../control-plane/controllers/library/watched.ts";
import type { Millis } from "../../foundations/kernel/process.ts";
import { type CustomKind, watchedResourceOf } from "../custom-resource.ts";
import {
  conditionOf,
  FINALIZER,
  type FluxCondition,
  type FluxObject,
  type FluxStatus,
  hasSpec,
  millisOf,
  REQUESTED_AT,
} from "./kinds.ts";
import { runsFlux } from "./start.ts";

/** One run for one object. */
export interface Run<Kind extends FluxObject> {
  readonly object: Kind;
  readonly key: string;
  readonly target: Target;
  readonly lister: Lister;
  readonly began: Millis;
  readonly epochMillis: number;
  /** Stored by `writeStatus`. */
  status: FluxStatus;
}

interface Reconciler<Kind extends FluxObject> {
  readonly name: string;
  readonly kind: CustomKind;
  readonly watches: readonly Watch<null>[];
  readonly reconcile: (run: Run<Kind>) => Sync;
  /** Runs before the finalizer is removed, which it is only after a success. */
  readonly finalize: (run: Run<Kind>) => Sync;
}

/** The model's limit. A real controller accepts any interval. */
const INTERVAL_MILLIS_MIN: Millis = 5000;

export function delayOf(duration: string): Millis {
  return Math.max(INTERVAL_MILLIS_MIN, millisOf(duration));
}

export const keyOf = ({ metadata }: FluxObject): string => `${metadata.namespace}/${metadata.name}`;

export function fluxController<Kind extends FluxObject>(reconciler: Reconciler<Kind>): Controller<null> {
  const { name, kind } = reconciler;
  const watched: Watched<Kind> = watchedResourceOf(kind);
  const triggerOf = (object: Kind | undefined): string => {
    const { generation, deletionTimestamp, annotations } = object?.metadata ?? {};
    return [generation, deletionTimestamp, annotations?.[REQUESTED_AT]].join();
  };
  return {
    name,
    identity: name,
    workers: 4,
    rateFactor: 15,
    backOff: { firstMillis: 750, lastMillis: 900_000 },
    memory: null,
    watches: [
      watch(watched, ({ key, before, after }) =>
        triggerOf(before) === triggerOf(after) ? NO_REACTION : { keys: [key] },
      ),
      watch(deployments, ({ before, after }, { lister }) => {
        const hasStarted = after?.metadata.name === name && runsFlux(after) && !(before && runsFlux(before));
        return hasStarted ? { keys: lister.list(watched).map(keyOf) } : NO_REACTION;
      }),
      ...reconciler.watches,
    ],
    *sync(key, { lister, now, epochMillis }) {
      if (!lister.list(deployments).some((one) => one.metadata.name === name && runsFlux(one))) return DONE;
      const [namespace, objectName = ""] = key.split("/");
      const target = { resource: watched.resource, namespace, name: objectName };
      const response = yield* send(getRequest(target));
      if (!isSuccess(response)) return response.code === 404 ? DONE : retry(errorMessageOf(response));
      const object = objectOf<Kind>(response);
      if (!hasSpec(object)) return DONE;
      return yield* runOnce(reconciler, {
        object,
        key,
        target,
        lister,
        began: now,
        epochMillis,
        status: object.status ?? {},
      });
    },
  };
}

function* runOnce<Kind extends FluxObject>({ reconcile, finalize }: Reconciler<Kind>, run: Run<Kind>): Sync {
  const { metadata, spec } = run.object;
  const { finalizers = [] } = metadata;
  if (metadata.deletionTimestamp) {
    if (!finalizers.includes(FINALIZER)) return DONE;
    const finalized = yield* finalize(run);
    return finalized.kind === "done"
      ? yield* setFinalizers(
          run,
          finalizers.filter((one) => one !== FINALIZER),
        )
      : finalized;
  }
  const prepared = finalizers.includes(FINALIZER) ? DONE : yield* setFinalizers(run, [...finalizers, FINALIZER]);
  if (prepared.kind !== "done") return prepared;
  const result = spec.suspend === true ? DONE : yield* reconcile(run);
  concludeStatus(run);
  const written = yield* writeStatus(run);
  return result.kind === "done" ? written : result;
}

function* setFinalizers({ object, target }: Run<FluxObject>, finalizers: readonly string[]): Sync {
  const body = { metadata: { finalizers, resourceVersion: object.metadata.resourceVersion } };
  const response = yield* send(patchRequest(target, { dialect: "merge", body }));
  return isSuccess(response) ? DONE : retry(errorMessageOf(response));
}

function concludeStatus(run: Run<FluxObject>): void {
  const { annotations, generation = 0 } = run.object.metadata;
  const requestedAt = annotations?.[REQUESTED_AT];
  const ready = conditionOf(run.status, "Ready")?.status;
  if (ready === "True") removeCondition(run, "Reconciling");
  const conditions = run.status.conditions?.map((one) =>
    one.type === "Reconciling" && ready === "False" ? { ...one, reason: "ProgressingWithRetry" } : one,
  );
  run.status = {
    ...run.status,
    ...(conditions === undefined ? {} : { conditions }),
    ...(requestedAt === undefined ? {} : { lastHandledReconcileAt: requestedAt }),
    ...(ready === "True" ? { observedGeneration: generation } : {}),
  };
}

export function* writeStatus({ target, status }: Run<FluxObject>): Sync {
  const response = yield* send(
    patchRequest({ ...target, subresource: "status" }, { dialect: "merge", body: { status } }),
  );
  return isSuccess(response) || response.code === 404 ? DONE : retry(errorMessageOf(response));
}

export function* setCondition(run: Run<FluxObject>, condition: FluxCondition): Sync<void> {
  const next = { ...condition, observedGeneration: run.object.metadata.generation ?? 0 };
  const old = conditionOf(run.status, condition.type);
  if ((["status", "reason", "message", "observedGeneration"] as const).every((field) => old?.[field] === next[field]))
    return;
  const lastTransitionTime = rfc3339(run.epochMillis + (yield* readClock()));
  const rank = ({ type }: FluxCondition): string => ({ Reconciling: "0", Ready: "1" })[type] ?? type;
  removeCondition(run, condition.type);
  const conditions = [...(run.status.conditions ?? []), { ...next, lastTransitionTime }];
  run.status = { ...run.status, conditions: conditions.toSorted((one, other) => (rank(one) < rank(other) ? -1 : 1)) };
}

export function removeCondition(run: Run<FluxObject>, removed: string): void {
  run.status = { ...run.status, conditions: (run.status.conditions ?? []).filter(({ type }) => type !== removed) };
}

/** An Event has the reason of the Ready condition, unless it has its own. */
export function* report(
  { object, status }: Run<FluxObject>,
  event: { readonly type?: "Warning"; readonly reason?: string; readonly message: string },
): Sync<void> {
  yield* recordEvent({ object, type: "Normal", reason: conditionOf(status, "Ready")?.reason ?? "info", ...event });
}
