// After kubernetes v1.36 pkg/controller/endpointslice/endpointslice_controller.go; not modelled: --endpointslice-updates-batch-period.
import type { Draft } from "../../../api/object.ts";
import type { EndpointSlice, Service } from "../../../api/generated/stored.ts";
import { createRequest, deleteRequest, updateRequest } from "../../../api-client/requests.ts";
import { get, keys, remove, set, type SortedMap } from "../../../foundations/kernel/sorted-map.ts";
import type { Lister } from "../library/cache.ts";
import { type Controller, ownKey, watch } from "../controller.ts";
import { printDate } from "../library/dates.ts";
import { edit, editMeta } from "../library/edit.ts";
import { isNamespaceTerminating } from "../library/pod-control.ts";
import { isDeleting } from "../library/pods.ts";
import { selectsAll } from "../library/selector.ts";
import { servicesOfChange, TRIGGER_ANNOTATION, triggerTime, type TriggerTimes } from "../library/service-pods.ts";
import {
  requeueAfter,
  DONE,
  isSuccess,
  objectOf,
  recordEvent,
  updateMemory,
  retry,
  send,
  type ControllerContext,
  type Sync,
  recordNote,
  errorMessageOf,
} from "../library/sync.ts";
import { endpointSlices, nodes, plainPods, services } from "../library/watched.ts";
import { MANAGED_BY, MANAGED_BY_LABEL, type Plan, planSlices, SERVICE_NAME_LABEL } from "./slices.ts";
import { isOverloaded, type ZoneCounts, zoneRatios } from "./topology.ts";

interface Memory {
  readonly triggers: SortedMap<string, TriggerTimes>;
  /** The generations of the slices that the controller wrote, by uid. */
  readonly written: SortedMap<string, number>;
  /** The endpoints per zone of each Service that has topology-aware hints. */
  readonly zones: SortedMap<string, ZoneCounts>;
}

/** Lists the pods behind each Service. */
export const endpointSlice: Controller<Memory> = {
  name: "endpoint-slice",
  identity: "endpointslice-controller",
  component: "endpoint-slice-controller",
  workers: 5,
  // Source: endpointslice_controller.go defaultSyncBackOff, maxSyncBackOff.
  backOff: { firstMillis: 1000, lastMillis: 1_000_000 },
  // Source: endpointslice_controller.go maxRetries.
  retriesMax: 15,
  memory: { triggers: null, written: null, zones: null },
  waitsForOwnWrites: true,
  watches: [
    watch(services, ownKey),
    watch(plainPods, (change, { lister }) => ({ keys: servicesOfChange(change, lister) })),
    watch(endpointSlices, ({ after, before }, { memory }) => {
      const slice = after ?? before;
      if (slice === undefined || slice.metadata.labels?.[MANAGED_BY_LABEL] !== MANAGED_BY) return { keys: [] };
      const { uid, generation = 0, namespace, labels } = slice.metadata;
      const isOwn = after !== undefined && (get(memory.written, uid) ?? -1) >= generation;
      const key = `${namespace}/${labels[SERVICE_NAME_LABEL] ?? ""}`;
      if (after === undefined) return { keys: [key], memory: { ...memory, written: remove(memory.written, uid) } };
      // The watch event for the controller's own write can arrive just before the response, so check again in 1 ms.
      return { keys: isOwn ? [] : [{ key: `${uid} ${generation} ${key}`, afterMillis: 1 }] };
    }),
    watch(nodes, (_, { lister, memory }) => ({ keys: overloadedServices(memory.zones, lister) })),
  ],
  sync: syncService,
};

/** Returns the Services whose endpoints must be reallocated after a change of nodes. */
function overloadedServices(zones: Memory["zones"], lister: Lister): readonly string[] {
  if (zones === null) return [];
  const ratios = zoneRatios(lister.list(nodes));
  return keys(zones).filter((key) => isOverloaded(get(zones, key) ?? new Map(), ratios));
}

/** `queueKey` is a Service's key, or "uid generation key" for the delayed check of who wrote a slice. */
function* syncService(queueKey: string, context: ControllerContext<Memory>): Sync {
  const { lister, memory } = context;
  const [key = "", generation, uid = ""] = queueKey.split(" ").toReversed();
  if (generation !== undefined) {
    if ((get(memory.written, uid) ?? -1) < Number(generation)) yield* requeueAfter(key, 0);
    return DONE;
  }
  const service = lister.get(services, key);
  if (service === undefined) {
    yield* updateMemory<Memory>((current) => ({ ...current, triggers: remove(current.triggers, key) }));
    return DONE;
  }
  const { selector, type } = service.spec;
  if (type === "ExternalName" || selector === undefined) return DONE;
  const selected = lister
    .list(plainPods, service.metadata.namespace)
    .filter((pod) => selectsAll(selector, pod.metadata.labels));
  const slices = lister
    .by(endpointSlices, "service", key)
    .filter((slice) => slice.metadata.labels?.[MANAGED_BY_LABEL] === MANAGED_BY && !isDeleting(slice));
  const trigger = triggerTime(service, selected, get(memory.triggers, key));
  yield* updateMemory<Memory>((current) => ({ ...current, triggers: set(current.triggers, key, trigger.times) }));
  const plan = planSlices({
    service,
    pods: selected,
    slices,
    isShared: get(memory.zones, key) !== undefined,
    nodeOf: (name) => lister.get(nodes, name),
    nodes: () => lister.list(nodes),
  });
  yield* rememberZones(key, plan.zones);
  const error = yield* applyPlan(service, plan, trigger.at);
  for (const event of plan.notes) yield* recordEvent({ object: service, ...event });
  if (error !== undefined) {
    const message = `Error updating Endpoint Slices for Service ${key}: ${error}`;
    yield* recordEvent({ object: service, type: "Warning", reason: "FailedToUpdateEndpointSlices", message });
    return retry(error);
  }
  return plan.missingNodes.length === 0 ? DONE : retry(`node ${plan.missingNodes.join(", ")} not found`);
}

function* rememberZones(key: string, counts: ZoneCounts | undefined): Sync<void> {
  yield* updateMemory<Memory>((current) => {
    if (counts === undefined && get(current.zones, key) === undefined) return current;
    return { ...current, zones: counts === undefined ? remove(current.zones, key) : set(current.zones, key, counts) };
  });
}

const TARGET = { resource: endpointSlices.resource };

function* applyPlan(service: Service, plan: Plan, trigger: number): Sync<string | undefined> {
  const { namespace, name: serviceName } = service.metadata;
  for (const slice of isDeleting(service) ? [] : plan.create) {
    const response = yield* send(createRequest({ ...TARGET, namespace }, withTrigger(slice, trigger)));
    if (isNamespaceTerminating(response)) return undefined;
    if (!isSuccess(response)) {
      return `failed to create EndpointSlice for Service ${namespace}/${serviceName}: ${errorMessageOf(response)}`;
    }
    yield* recordWrite(objectOf<EndpointSlice>(response), serviceName);
  }
  for (const slice of plan.update) {
    const { name = "" } = slice.metadata;
    const response = yield* send(updateRequest({ ...TARGET, namespace, name }, withTrigger(slice, trigger)));
    if (!isSuccess(response)) {
      return `failed to update ${name} EndpointSlice for Service ${namespace}/${serviceName}: ${errorMessageOf(response)}`;
    }
    yield* recordWrite(objectOf<EndpointSlice>(response), serviceName);
  }
  for (const slice of plan.remove) {
    const { name } = slice.metadata;
    const response = yield* send(deleteRequest({ ...TARGET, namespace, name }));
    if (isSuccess(response) || response.code === 404) continue;
    return `failed to delete ${name} EndpointSlice for Service ${namespace}/${serviceName}: ${errorMessageOf(response)}`;
  }
  return undefined;
}

function* recordWrite(slice: EndpointSlice, service: string): Sync<void> {
  const { uid, generation = 0, name, namespace } = slice.metadata;
  yield* updateMemory<Memory>((memory) => ({ ...memory, written: set(memory.written, uid, generation) }));
  const ready = (slice.endpoints ?? []).filter((endpoint) => endpoint.conditions?.ready === true).length;
  const object = { kind: "EndpointSlice", namespace, name };
  yield* recordNote({
    reason: "EndpointsWritten",
    object,
    facts: { service, ready, all: (slice.endpoints ?? []).length },
  });
}

/** Builds the request body with the trigger time annotation. Empty lists become null, as in Go. */
function withTrigger(slice: Draft<EndpointSlice>, trigger: number): unknown {
  const annotations = { ...slice.metadata.annotations } as Record<string, string>;
  delete annotations[TRIGGER_ANNOTATION];
  if (trigger > 0) annotations[TRIGGER_ANNOTATION] = printDate(trigger);
  const endpoints = slice.endpoints ?? [];
  const ports = slice.ports ?? [];
  return {
    ...edit(editMeta(slice, { annotations: Object.keys(annotations).length === 0 ? undefined : annotations }), {
      kind: "EndpointSlice",
      apiVersion: "discovery.k8s.io/v1",
    }),
    endpoints: endpoints.length === 0 ? null : endpoints,
    ports: ports.length === 0 ? null : ports,
  };
}
