// After kubernetes v1.36 pkg/controller/endpoint/endpoints_controller.go, staging/src/k8s.io/endpointslice (subsets: pkg/api/v1/endpoints
// util.go RepackSubsets).
import type { Draft } from "../../../api/object.ts";
import type {
  EndpointAddress,
  EndpointPort,
  Endpoints,
  EndpointSubset,
  Pod,
  Service,
} from "../../../api/generated/stored.ts";
import { createRequest, deleteRequest, updateRequest } from "../../../api-client/requests.ts";
import { get, remove, set, type SortedMap } from "../../../foundations/kernel/sorted-map.ts";
import { type Controller, ownKey, watch } from "../controller.ts";
import { printDate } from "../library/dates.ts";
import { edit, editMeta, isSame } from "../library/edit.ts";
import { isNamespaceTerminating } from "../library/pod-control.ts";
import { isDeleting, isReady } from "../library/pods.ts";
import { selectsAll } from "../library/selector.ts";
import {
  hasOwnHostname,
  isEndpoint,
  portAt,
  servicesOfChange,
  TRIGGER_ANNOTATION,
  triggerTime,
  type TriggerTimes,
} from "../library/service-pods.ts";
import {
  DONE,
  isSuccess,
  recordEvent,
  updateMemory,
  retry,
  send,
  type ControllerContext,
  type Sync,
  errorMessageOf,
} from "../library/sync.ts";
import { repackSubsets, subsetOf, truncateSubsets } from "../library/subsets.ts";
import { endpoints as watchedEndpoints, plainPods, services } from "../library/watched.ts";

type Memory = SortedMap<string, TriggerTimes>;

/** Source: endpoints_controller.go maxCapacity. */
export const ADDRESSES_MAX = 1000;
const CAPACITY_ANNOTATION = "endpoints.kubernetes.io/over-capacity";
const MANAGED_LABEL = "endpoints.kubernetes.io/managed-by";
const HEADLESS_LABEL = "service.kubernetes.io/headless";

/** Maintains the legacy Endpoints object of each Service. */
export const endpoints: Controller<Memory> = {
  name: "endpoints",
  identity: "endpoint-controller",
  workers: 5,
  retriesMax: 15,
  memory: null,
  waitsForOwnWrites: true,
  watches: [
    watch(services, ownKey),
    watch(plainPods, (change, { lister }) => ({ keys: servicesOfChange(change, lister) })),
    watch(watchedEndpoints, ({ after, key }) => ({ keys: after === undefined ? [key] : [] })),
  ],
  sync: syncService,
};

const TARGET = { resource: watchedEndpoints.resource };

function* syncService(key: string, context: ControllerContext<Memory>): Sync {
  const { lister, memory } = context;
  const [namespace, name = ""] = key.split("/");
  const service = lister.get(services, key);
  if (service === undefined) {
    // The controller sends the delete without checking that the Endpoints object exists.
    const response = yield* send(deleteRequest({ ...TARGET, namespace, name }));
    yield* updateMemory<Memory>((times) => remove(times, key));
    return isSuccess(response) || response.code === 404 ? DONE : retry(errorMessageOf(response));
  }
  const { type, selector } = service.spec;
  if (type === "ExternalName" || selector === undefined) return DONE;
  const selected = lister.list(plainPods, namespace).filter((pod) => selectsAll(selector, pod.metadata.labels));
  const trigger = triggerTime(service, selected, get(memory, key));
  yield* updateMemory<Memory>((times) => set(times, key, trigger.times));
  const current = lister.get(watchedEndpoints, key);
  const next = endpointsOf(service, { current, subsets: subsetsOf(service, selected), trigger: trigger.at });
  if (current !== undefined && isUnchanged(current, next)) return DONE;
  const isNew = current?.metadata.resourceVersion === undefined;
  const response = isNew
    ? yield* send(createRequest({ ...TARGET, namespace }, next))
    : yield* send(updateRequest({ ...TARGET, namespace, name }, next));
  if (isSuccess(response) || isNamespaceTerminating(response)) return DONE;
  const verb = isNew ? "create" : "update";
  const message = `Failed to ${verb} endpoint ${key}: ${errorMessageOf(response)}`;
  const reason = isNew ? "FailedToCreateEndpoint" : "FailedToUpdateEndpoint";
  yield* recordEvent({ object: service, type: "Warning", reason, message });
  return retry(errorMessageOf(response));
}

/** The trigger time alone is no reason to write. */
function isUnchanged(current: Endpoints, next: Draft<Endpoints>): boolean {
  return (
    isSame(current.subsets ?? [], next.subsets ?? []) &&
    isSame(current.metadata.labels ?? {}, next.metadata.labels ?? {}) &&
    (current.metadata.annotations?.[CAPACITY_ANNOTATION] ?? "") ===
      (next.metadata.annotations?.[CAPACITY_ANNOTATION] ?? "")
  );
}

function endpointsOf(
  service: Service,
  inputs: {
    readonly current: Endpoints | undefined;
    readonly subsets: readonly EndpointSubset[];
    readonly trigger: number;
  },
): Draft<Endpoints> {
  const { current, trigger } = inputs;
  const total = inputs.subsets.reduce(
    (sum, { addresses = [], notReadyAddresses = [] }) => sum + addresses.length + notReadyAddresses.length,
    0,
  );
  const subsets = total > ADDRESSES_MAX ? truncateSubsets(inputs.subsets, ADDRESSES_MAX) : inputs.subsets;
  const annotations = { ...current?.metadata.annotations } as Record<string, string>;
  delete annotations[TRIGGER_ANNOTATION];
  delete annotations[CAPACITY_ANNOTATION];
  if (trigger > 0) annotations[TRIGGER_ANNOTATION] = printDate(trigger);
  if (total > ADDRESSES_MAX) annotations[CAPACITY_ANNOTATION] = "truncated";
  const { [HEADLESS_LABEL]: _, ...labels } = service.metadata.labels ?? {};
  const { clusterIP = "" } = service.spec;
  const isHeadless = clusterIP === "" || clusterIP === "None";
  const base: Draft<Endpoints> = current ?? { metadata: { name: service.metadata.name } };
  const withMetadata = editMeta(base, {
    labels: { ...labels, ...(isHeadless ? { [HEADLESS_LABEL]: "" } : {}), [MANAGED_LABEL]: "endpoint-controller" },
    annotations: Object.keys(annotations).length === 0 ? undefined : annotations,
  });
  return edit(withMetadata, {
    kind: "Endpoints",
    apiVersion: "v1",
    subsets: subsets.length === 0 ? undefined : subsets,
  });
}

/** Builds a subset for each pod, then merges them. Only a headless Service may have no port. */
function subsetsOf(service: Service, pods: readonly Pod[]): readonly EndpointSubset[] {
  const { ports = [], publishNotReadyAddresses: isPublished = false } = service.spec;
  const subsets = pods
    .filter((pod) => isEndpoint(pod) && (isPublished || !isDeleting(pod)))
    .flatMap((pod) => {
      const address = [addressOf(pod, service)];
      const [ready, notReady] = isPublished || isReady(pod) ? [address, []] : [[], address];
      const podPorts = portsOf(service, pod);
      return podPorts.length === 0 && ports.length > 0 ? [] : [subsetOf(ready, notReady, podPorts)];
    });
  return repackSubsets(subsets);
}

function addressOf(pod: Pod, service: Service): EndpointAddress {
  const { namespace, name, uid } = pod.metadata;
  return edit({ ip: pod.status?.podIP ?? "", targetRef: { kind: "Pod", namespace, name, uid } } as EndpointAddress, {
    nodeName: pod.spec.nodeName,
    hostname: hasOwnHostname(pod, service) ? pod.spec.hostname : undefined,
  });
}

function portsOf(service: Service, pod: Pod): readonly EndpointPort[] {
  const ports: EndpointPort[] = [];
  for (const port of service.spec.ports ?? []) {
    const number = portAt(pod, port);
    if (number === undefined) continue;
    const { name, protocol = "TCP", appProtocol } = port;
    ports.push(edit({ port: number, protocol } as EndpointPort, { name, appProtocol }));
  }
  return ports;
}
