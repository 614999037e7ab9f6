// After kubernetes v1.36 pkg/controller/resourcequota/resource_quota_controller.go, resource_quota_monitor.go; not modelled: devices of
// dynamic resource allocation.
import type { Pod, ResourceQuota, Service } from "../../../api/generated/stored.ts";
import { keyOf, type StoredObject } from "../../../api/object.ts";
import { isInScopes } from "../../../api/quota-scope.ts";
import { updateRequest } from "../../../api-client/requests.ts";
import { builtInKinds } from "../../../api/resource-kind.ts";
import { collectionName, type Watched } from "../library/cache.ts";
import { type Controller, watch, type Watch } from "../controller.ts";
import { isSame } from "../library/edit.ts";
import { isTerminal } from "../library/pods.ts";
import {
  requeueAfter,
  DONE,
  isSuccess,
  retry,
  send,
  type ControllerContext,
  type Sync,
  errorMessageOf,
} from "../library/sync.ts";
import { resourceQuotas } from "../library/watched.ts";
import { countUnwatched } from "./unwatched.ts";
import { type Amounts, addAmounts, usageOf } from "./usage.ts";

/** Source: kube-controller-manager --resource-quota-sync-period. */
export const SYNC_PERIOD_MILLIS = 300_000;

/** Collections that a quota can count. */
const COUNTED: readonly Watched<StoredObject>[] = builtInKinds
  .filter(
    ({ namespaced, verbs, plural, group }) =>
      namespaced &&
      verbs.includes("watch") &&
      verbs.includes("create") &&
      plural !== "events" &&
      plural !== "leases" &&
      plural !== "resourcequotas" &&
      group !== "discovery.k8s.io",
  )
  .filter(
    (kind, index, all) =>
      all.findIndex((other) => other.plural === kind.plural && other.group === kind.group) === index,
  )
  .map(({ group, version, plural, kind }) => ({ resource: { group, version, plural }, kind, indexes: {} }));

const WATCHED: ReadonlySet<string> = new Set([
  ...COUNTED.map(({ resource }) => collectionName(resource)),
  "resourcequotas",
]);

/** The interval for recounting unwatched resources. Specific to this simulation. */
const UNWATCHED_POLL_MILLIS = 5000;

/** Counts what a namespace uses of its quotas. */
export const resourceQuota: Controller<null> = {
  name: "resource-quota",
  identity: "resourcequota-controller",
  workers: 5,
  memory: null,
  ticks: [{ key: "all", everyMillis: SYNC_PERIOD_MILLIS, firstMillis: SYNC_PERIOD_MILLIS }],
  watches: [
    watch(resourceQuotas, ({ before, after, key }) => {
      const isSpecUnchanged = before !== undefined && after !== undefined && isSame(before.spec, after.spec);
      return { keys: after === undefined || isSpecUnchanged ? [] : [key] };
    }),
    ...COUNTED.map((counted): Watch<null> =>
      watch(counted, ({ before, after }, { lister }) => {
        // Only changes that free quota need a sync, because admission charges for new objects.
        const isFreed = after === undefined || freesQuota(counted, before, after);
        if (before === undefined || !isFreed) return { keys: [] };
        return { keys: lister.list(resourceQuotas, before.metadata.namespace ?? "").map(keyOf) };
      }),
    ),
  ],
  sync: syncQuota,
};

/** Source: pkg/controller/resourcequota/resource_quota_controller.go DefaultUpdateFilter. */
function freesQuota(counted: Watched<StoredObject>, before: StoredObject | undefined, after: StoredObject): boolean {
  if (before === undefined) return false;
  if (counted.kind === "Service") return countedType(before as Service) !== countedType(after as Service);
  return counted.kind === "Pod" && isTerminal(after as Pod) && !isTerminal(before as Pod);
}

/**
 * Quotas count NodePort and LoadBalancer Services separately. Source: pkg/quota/v1/evaluator/core/services.go
 * GetQuotaServiceType.
 */
function countedType({ spec: { type } }: Service): string {
  return type === "NodePort" || type === "LoadBalancer" ? type : "";
}

function* syncQuota(key: string, situation: ControllerContext<null>): Sync {
  const { lister } = situation;
  if (key === "all") {
    for (const quota of lister.list(resourceQuotas)) {
      const result = yield* syncQuota(keyOf(quota), situation);
      if (result.kind !== "done") return result;
    }
    return DONE;
  }
  const quota = lister.get(resourceQuotas, key);
  if (quota === undefined) return DONE;
  const hard = (quota.spec?.hard ?? {}) as Amounts;
  const unwatched = yield* countUnwatched(quota, WATCHED);
  if (Object.keys(unwatched).length > 0) yield* requeueAfter(key, UNWATCHED_POLL_MILLIS);
  const status = { hard, used: { ...calculateUsage(quota, situation), ...unwatched } };
  if (isSame(quota.status, status)) return DONE;
  const { namespace, name } = quota.metadata;
  const body = { ...quota, apiVersion: "v1", kind: "ResourceQuota", status };
  const target = { resource: resourceQuotas.resource, namespace, name, subresource: "status" };
  const response = yield* send(updateRequest(target, body));
  return isSuccess(response) ? DONE : retry(errorMessageOf(response));
}

/** Source: the names that core objects had before `count/`. */
const LEGACY_COUNT_NAMES: readonly string[] = ["configmaps", "secrets", "replicationcontrollers", "resourcequotas"];

function calculateUsage(quota: ResourceQuota, { lister }: ControllerContext<null>): Amounts {
  const { namespace } = quota.metadata;
  const hard = quota.spec?.hard ?? {};
  let used: Amounts = {};
  const add = (amounts: Amounts): void => {
    used = addAmounts(used, Object.fromEntries(Object.entries(amounts).filter(([name]) => name in hard)));
  };
  for (const counted of COUNTED) {
    const name = collectionName(counted.resource);
    const objects = lister.list(counted, namespace);
    const amounts: Record<string, string> = { [`count/${name}`]: String(objects.length) };
    if (LEGACY_COUNT_NAMES.includes(name)) amounts[name] = String(objects.length);
    add(amounts);
    for (const object of objects) {
      if (counted.kind === "Pod" && !isInScopes(quota, (object as Pod).spec)) continue;
      add(usageOf(counted.kind, object));
    }
  }
  const quotas = String(lister.list(resourceQuotas, namespace).length);
  const counts: Amounts = { ...used, resourcequotas: quotas, "count/resourcequotas": quotas };
  return Object.fromEntries(Object.keys(hard).map((name) => [name, counts[name] ?? "0"]));
}
