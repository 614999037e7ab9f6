// After kubernetes v1.36 pkg/controller/servicecidrs/servicecidrs_controller.go.
import { addressRanges, containsRange, isWithin } from "../../../api/address-range.ts";
import type { ServiceCIDR } from "../../../api/generated/stored.ts";
import { rfc3339 } from "../../../foundations/formats/time.ts";
import { patchRequest } from "../../../api-client/requests.ts";
import type { Lister } from "../library/cache.ts";
import { type Controller, watch } from "../controller.ts";
import { dateOf, parseDate } from "../library/dates.ts";
import { isDeleting } from "../library/pods.ts";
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
import { ipAddresses, serviceCidrs } from "../library/watched.ts";

const NAME = "service-cidr-controller";
const FINALIZER = "networking.k8s.io/service-cidr-finalizer";

/** Gives every API server time to stop allocating addresses from a deleted ServiceCIDR. */
const GRACE_MILLIS = 10_000;

/** Maintains the Ready condition of ServiceCIDRs, and blocks the deletion of those still in use. */
export const serviceCidr: Controller<null> = {
  name: "service-cidr",
  identity: "service-cidrs-controller",
  workers: 5,
  retriesMax: 15,
  memory: null,
  watches: [
    watch(serviceCidrs, ({ key }, { lister }) => ({
      keys: [key, ...terminatingNames(lister).filter((name) => name !== key)],
    })),
    watch(ipAddresses, (_, { lister }) => ({ keys: terminatingNames(lister) })),
  ],
  sync: syncRange,
};

/** Returns the terminating ServiceCIDRs. A change to any ServiceCIDR or IPAddress may unblock their deletion. */
function terminatingNames(lister: Lister): readonly string[] {
  return lister
    .list(serviceCidrs)
    .filter(isDeleting)
    .map(({ metadata }) => metadata.name);
}

function* syncRange(name: string, situation: ControllerContext<null>): Sync {
  const range = situation.lister.get(serviceCidrs, name);
  if (range === undefined) return DONE;
  const hasFinalizer = (range.metadata.finalizers ?? []).includes(FINALIZER);
  if (!isDeleting(range)) {
    const result = hasFinalizer ? DONE : yield* patchFinalizers(name, "finalizers");
    if (result.kind !== "done") return result;
    return yield* applyReadyCondition(
      range,
      { status: "True", reason: "", message: "Kubernetes Service CIDR is ready" },
      situation,
    );
  }
  if (isNeeded(range, situation.lister)) {
    const message =
      "There are still IPAddresses referencing the ServiceCIDR, please remove them or create a new ServiceCIDR";
    return yield* applyReadyCondition(range, { status: "False", reason: "Terminating", message }, situation);
  }
  const remainingMillis = (parseDate(range.metadata.deletionTimestamp) ?? 0) + GRACE_MILLIS - dateOf(situation);
  if (remainingMillis > 0) yield* requeueAfter(name, remainingMillis);
  return remainingMillis > 0 || !hasFinalizer
    ? DONE
    : yield* patchFinalizers(name, "$deleteFromPrimitiveList/finalizers");
}

/** Whether a Service has an address that only this ServiceCIDR covers. */
function isNeeded(range: ServiceCIDR, lister: Lister): boolean {
  const cidrs = addressRanges(range.spec?.cidrs);
  const others = lister
    .list(serviceCidrs)
    .flatMap(({ metadata, spec }) => (metadata.name === range.metadata.name ? [] : addressRanges(spec?.cidrs)));
  if (cidrs.every((cidr) => others.some((other) => containsRange(other, cidr)))) return false;
  return lister.list(ipAddresses).some(({ metadata: { name, labels } }) => {
    const isAllocated = labels?.["ipaddress.kubernetes.io/managed-by"] === "ipallocator.k8s.io";
    return isAllocated && cidrs.some((cidr) => isWithin(name, cidr)) && !others.some((cidr) => isWithin(name, cidr));
  });
}

interface ReadyUpdate {
  readonly status: "True" | "False";
  readonly reason: string;
  readonly message: string;
}

function* applyReadyCondition(range: ServiceCIDR, ready: ReadyUpdate, situation: ControllerContext<null>): Sync {
  const { name } = range.metadata;
  const current = range.status?.conditions?.find(({ type }) => type === "Ready");
  if (current?.status === ready.status && current.message === ready.message) return DONE;
  const condition = { type: "Ready", ...ready, lastTransitionTime: rfc3339(dateOf(situation)) };
  const body = {
    apiVersion: "networking.k8s.io/v1",
    kind: "ServiceCIDR",
    metadata: { name },
    status: { conditions: [condition] },
  };
  const target = { resource: serviceCidrs.resource, name, subresource: "status" };
  const request = patchRequest(target, { dialect: "apply", body });
  return toSyncResult(yield* send({ ...request, query: { fieldManager: NAME, force: "true" } }));
}

function* patchFinalizers(name: string, field: string): Sync {
  const target = { resource: serviceCidrs.resource, name };
  const body = { metadata: { [field]: [FINALIZER] } };
  return toSyncResult(yield* send(patchRequest(target, { dialect: "strategic", body })));
}

function toSyncResult(response: Parameters<typeof isSuccess>[0]): ReturnType<typeof retry> {
  return isSuccess(response) || response.code === 404 ? DONE : retry(errorMessageOf(response));
}
