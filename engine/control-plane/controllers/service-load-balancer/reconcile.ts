// After kubernetes v1.36 staging/src/k8s.io/cloud-provider/controllers/service/controller.go; the cloud is a pool of addresses (settings: `pool`).
import type { Node, Service } from "../../../api/generated/stored.ts";
import { patchRequest } from "../../../api-client/requests.ts";
import type { Lister } from "../library/cache.ts";
import { type Controller, ownKey, watch } from "../controller.ts";
import { isSame } from "../library/edit.ts";
import { isDeleting } from "../library/pods.ts";
import {
  DONE,
  isSuccess,
  recordEvent,
  relist,
  retry,
  send,
  type ControllerContext,
  type Sync,
  errorMessageOf,
} from "../library/sync.ts";
import { nodes, services } from "../library/watched.ts";

/** Marks a Service whose cloud load balancer needs cleanup. */
export const FINALIZER = "service.kubernetes.io/load-balancer-cleanup";
const EXCLUDE_LABEL = "node.kubernetes.io/exclude-from-external-load-balancers";

/**
 * Assigns cloud addresses to LoadBalancer Services. Without a `pool` setting they stay pending, as in a cluster without
 * a cloud.
 */
export const serviceLoadBalancer: Controller<null> = {
  name: "service-load-balancer",
  identity: "service-controller",
  workers: 1,
  // Source: controller.go minRetryDelay, maxRetryDelay.
  backOff: { firstMillis: 5000, lastMillis: 300_000 },
  memory: null,
  watches: [
    watch(services, ownKey),
    watch(nodes, ({ before, after }, { lister }) => {
      const haveTargetsChanged =
        before === undefined ||
        after === undefined ||
        isIncludedInLoadBalancers(before.metadata.labels) !== isIncludedInLoadBalancers(after.metadata.labels);
      if (!haveTargetsChanged) return { keys: [] };
      const loadBalancerServices = lister.list(services).filter(({ spec }) => spec.type === "LoadBalancer");
      return {
        keys: loadBalancerServices.map(({ metadata }) => `${metadata.namespace}/${metadata.name}`),
      };
    }),
  ],
  sync: syncService,
};

export function isIncludedInLoadBalancers(labels: Readonly<Record<string, string>> | undefined): boolean {
  return labels?.[EXCLUDE_LABEL] === undefined;
}

/** Whether the cloud may send connections to the node. */
export function isLoadBalancerTarget({ metadata, status }: Node): boolean {
  const isReady = status?.conditions?.some(({ type, status: value }) => type === "Ready" && value === "True");
  return isReady === true && isIncludedInLoadBalancers(metadata.labels);
}

function* syncService(key: string, { settings }: ControllerContext<null>): Sync {
  const { pool } = (settings ?? {}) as { readonly pool?: readonly string[] };
  const lister = yield* relist();
  const service = lister.get(services, key);
  if (service === undefined || pool === undefined) return DONE;
  const finalizers = service.metadata.finalizers ?? [];
  if (!wantsBalancer(service))
    return finalizers.includes(FINALIZER) ? yield* deleteLoadBalancer(service, finalizers) : DONE;
  if (!finalizers.includes(FINALIZER)) {
    const error = yield* patch(service, { metadata: { finalizers: [...finalizers, FINALIZER] } });
    if (error !== undefined) return retry(error);
  }
  return (service.status?.loadBalancer?.ingress ?? []).length > 0 ? DONE : yield* assignAddress(service, pool, lister);
}

function* assignAddress(service: Service, pool: readonly string[], lister: Lister): Sync {
  yield* recordEvent({
    object: service,
    type: "Normal",
    reason: "EnsuringLoadBalancer",
    message: "Ensuring load balancer",
  });
  if (!lister.list(nodes).some(isLoadBalancerTarget)) {
    const message = "There are no available nodes for LoadBalancer";
    yield* recordEvent({ object: service, type: "Warning", reason: "UnAvailableLoadBalancer", message });
  }
  const taken = lister
    .list(services)
    .flatMap(({ status }) => (status?.loadBalancer?.ingress ?? []).map(({ ip }) => ip ?? ""));
  const ip = pool.find((candidate) => !taken.includes(candidate));
  if (ip === undefined) {
    const message = "Error syncing load balancer: failed to ensure load balancer: no address is left in the pool";
    yield* recordEvent({ object: service, type: "Warning", reason: "SyncLoadBalancerFailed", message });
    return retry("no address is left in the pool");
  }
  const error = yield* patch(service, { status: { loadBalancer: { ingress: [{ ip, ipMode: "VIP" }] } } });
  if (error !== undefined) return retry(error);
  yield* recordEvent({
    object: service,
    type: "Normal",
    reason: "EnsuredLoadBalancer",
    message: "Ensured load balancer",
  });
  return DONE;
}

function wantsBalancer(service: Service): boolean {
  const { type, loadBalancerClass } = service.spec;
  return type === "LoadBalancer" && !isDeleting(service) && loadBalancerClass === undefined;
}

function* deleteLoadBalancer(service: Service, finalizers: readonly string[]): Sync {
  yield* recordEvent({
    object: service,
    type: "Normal",
    reason: "DeletingLoadBalancer",
    message: "Deleting load balancer",
  });
  if (!isSame(service.status?.loadBalancer ?? {}, {})) {
    const error = yield* patch(service, { status: { loadBalancer: null } });
    if (error !== undefined) return retry(error);
  }
  const remaining = finalizers.filter((finalizer) => finalizer !== FINALIZER);
  const error = yield* patch(service, { metadata: { finalizers: remaining.length === 0 ? null : remaining } });
  if (error !== undefined) return retry(error);
  yield* recordEvent({
    object: service,
    type: "Normal",
    reason: "DeletedLoadBalancer",
    message: "Deleted load balancer",
  });
  return DONE;
}

/**
 * Patches the status subresource, the only one that the controller may write. It accepts finalizers too. Source:
 * staging/src/k8s.io/cloud-provider/service/helpers/helper.go, PatchService.
 */
function* patch(service: Service, body: unknown): Sync<string | undefined> {
  const { namespace, name } = service.metadata;
  const target = { resource: services.resource, namespace, name, subresource: "status" };
  const response = yield* send(patchRequest(target, { dialect: "merge", body }));
  return isSuccess(response) || response.code === 404 ? undefined : errorMessageOf(response);
}
