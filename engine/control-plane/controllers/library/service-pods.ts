// After kubernetes v1.36 staging/src/k8s.io/endpointslice util and pkg/controller/util/endpoint; shared by endpoint-slice and endpoints.
import type { Pod, Service, ServicePort } from "../../../api/generated/stored.ts";
import { fnv128a } from "../../../api/hash.ts";
import { keyOf } from "../../../api/object.ts";
import { utf8 } from "../../../foundations/formats/encoding/utf8.ts";
import type { Change } from "../../../api-client/informer.ts";
import type { Lister } from "./cache.ts";
import { parseDate } from "./dates.ts";
import { isSame } from "./edit.ts";
import { isDeleting, isReady, isTerminal, podCondition } from "./pods.ts";
import { selectsAll } from "./selector.ts";
import { services } from "./watched.ts";

/** Returns the keys of the Services whose endpoints a Pod change affects. */
export function servicesOfChange({ before, after }: Change<Pod>, lister: Lister): readonly string[] {
  if (before === undefined || after === undefined) {
    const pod = after ?? before;
    return pod === undefined ? [] : servicesOf(pod, lister);
  }
  const isRelabeled = !isSame(before.metadata.labels, after.metadata.labels) || !hasSameHostname(before, after);
  if (!isRelabeled && !hasEndpointChanged(before, after)) return [];
  const current = servicesOf(after, lister);
  if (!isRelabeled) return current;
  const previous = servicesOf(before, lister);
  return hasEndpointChanged(before, after)
    ? [...new Set([...current, ...previous])]
    : [...current.filter((key) => !previous.includes(key)), ...previous.filter((key) => !current.includes(key))];
}

function hasSameHostname(before: Pod, after: Pod): boolean {
  return before.spec.hostname === after.spec.hostname && before.spec.subdomain === after.spec.subdomain;
}

function hasEndpointChanged(before: Pod, after: Pod): boolean {
  return (
    isDeleting(before) ||
    isDeleting(after) ||
    isReady(before) !== isReady(after) ||
    !isSame(before.status?.podIPs, after.status?.podIPs)
  );
}

function servicesOf(pod: Pod, lister: Lister): readonly string[] {
  return lister
    .list(services, pod.metadata.namespace)
    .filter((service) => isSelecting(service) && selectsAll(service.spec.selector, pod.metadata.labels))
    .map(keyOf);
}

export function isSelecting(service: Service): boolean {
  return service.spec.selector !== undefined;
}

/** A Pod can be an endpoint only if it has an IP and has not finished. */
export function isEndpoint(pod: Pod): boolean {
  const { podIP = "", podIPs = [] } = pod.status ?? {};
  return !isTerminal(pod) && (podIP !== "" || podIPs.length > 0);
}

/** Resolves a Service port's `targetPort` for a Pod. A named port is looked up in its containers. */
export function portAt(pod: Pod, port: ServicePort): number | undefined {
  const target = port.targetPort ?? port.port;
  if (typeof target === "number") return target === 0 ? port.port : target;
  const sidecars = (pod.spec.initContainers ?? []).filter((container) => container.restartPolicy === "Always");
  for (const container of [...pod.spec.containers, ...sidecars]) {
    for (const { name, protocol = "TCP", containerPort } of container.ports ?? []) {
      if (name === target && protocol === (port.protocol ?? "TCP")) return containerPort;
    }
  }
  return undefined;
}

/** Sorts ports by hash, as upstream does. Source: k8s.io/endpointslice/util controller_utils.go NewPortMapKey. */
export function sortedByHash<Port>(ports: readonly Port[], dump: (port: Port) => string): readonly Port[] {
  if (ports.length < 2) return ports;
  const hashed = ports.map((port) => ({ port, hash: fnv128a(utf8(dump(port))) }));
  return hashed.toSorted((one, other) => (one.hash < other.hash ? -1 : 1)).map(({ port }) => port);
}

export function hasOwnHostname(pod: Pod, service: Service): boolean {
  const { hostname = "", subdomain } = pod.spec;
  return (
    hostname !== "" && subdomain === service.metadata.name && service.metadata.namespace === pod.metadata.namespace
  );
}

/** The change times seen at the last sync: the Service's creation, and each Pod's last readiness transition. */
export interface TriggerTimes {
  readonly service: number;
  readonly pods: Readonly<Record<string, number>>;
}

/** Returns the time of the earliest change since the last sync (0 if none), and the times to pass to the next call. */
export function triggerTime(
  service: Service,
  pods: readonly Pod[],
  previous: TriggerTimes | undefined,
): { readonly at: number; readonly times: TriggerTimes } {
  const created = parseDate(service.metadata.creationTimestamp) ?? 0;
  const times: Record<string, number> = {};
  let earliest = 0;
  for (const pod of pods) {
    const at = lastReadyTransition(pod);
    const { name } = pod.metadata;
    if (at === undefined) continue;
    times[name] = at;
    if (at > (previous?.pods[name] ?? 0)) earliest = earliest === 0 ? at : Math.min(earliest, at);
  }
  if (created > (previous?.service ?? 0)) earliest = earliest === 0 ? created : Math.min(earliest, created);
  return { at: previous === undefined ? created : earliest, times: { service: created, pods: times } };
}

const transitionTimes = new WeakMap<Pod, { readonly at: number | undefined }>();

/** Cached, because every sync of every Service that selects the Pod needs it. */
function lastReadyTransition(pod: Pod): number | undefined {
  const cached = transitionTimes.get(pod) ?? { at: parseDate(podCondition(pod, "Ready")?.lastTransitionTime) };
  transitionTimes.set(pod, cached);
  return cached.at;
}

export const TRIGGER_ANNOTATION = "endpoints.kubernetes.io/last-change-trigger-time";
