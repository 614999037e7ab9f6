// After kubernetes v1.36 staging/src/k8s.io/endpointslice reconciler.go, utils.go.
import type { Draft } from "../../../api/object.ts";
import type {
  DiscoveryEndpointPort as EndpointPort,
  Endpoint,
  EndpointSlice,
  Node,
  Pod,
  Service,
} from "../../../api/generated/stored.ts";
import { goDump } from "../../../api/go/dump.ts";
import { edit, editMeta, isSame } from "../library/edit.ts";
import { controllerReference } from "../library/pod-control.ts";
import { isDeleting, isReady } from "../library/pods.ts";
import { hasOwnHostname, isEndpoint, portAt, sortedByHash } from "../library/service-pods.ts";
import { type HintEvent, type HintContext, withHints } from "./hints.ts";
import type { ZoneCounts } from "./topology.ts";

export const SERVICE_NAME_LABEL = "kubernetes.io/service-name";
export const MANAGED_BY_LABEL = "endpointslice.kubernetes.io/managed-by";
export const MANAGED_BY = "endpointslice-controller.k8s.io";
const HEADLESS_LABEL = "service.kubernetes.io/headless";
const ZONE_LABEL = "topology.kubernetes.io/zone";

/** kube-controller-manager --max-endpoints-per-slice. */
export const ENDPOINTS_PER_SLICE_MAX = 100;

/** The writes that make the slices match the pods. */
export interface Plan {
  readonly create: readonly Draft<EndpointSlice>[];
  readonly update: readonly Draft<EndpointSlice>[];
  readonly remove: readonly EndpointSlice[];
  /** The unknown nodes that selected pods run on. The sync is retried if there are any. */
  readonly missingNodes: readonly string[];
  readonly notes: readonly HintEvent[];
  /** The number of endpoints allocated to each zone, if topology-aware hints are enabled. */
  readonly zones?: ZoneCounts;
}

export interface SlicePlanContext extends Omit<HintContext, "family"> {
  readonly pods: readonly Pod[];
  readonly slices: readonly EndpointSlice[];
  readonly nodeOf: (name: string) => Node | undefined;
}

type AddressType = "IPv4" | "IPv6";

/** The plan for all address families of the service. */
export function planSlices(context: SlicePlanContext): Plan {
  const { service, slices } = context;
  const families = (service.spec.ipFamilies ?? ["IPv4"]) as readonly AddressType[];
  const plans = families.map((family) =>
    planFamily({ ...context, slices: slices.filter((slice) => slice.addressType === family) }, family),
  );
  const zones = plans.findLast((plan) => plan.zones !== undefined)?.zones;
  const otherFamilySlices = slices.filter((slice) => !families.includes(slice.addressType as AddressType));
  return {
    create: plans.flatMap((plan) => plan.create),
    update: plans.flatMap((plan) => plan.update),
    remove: [...plans.flatMap((plan) => plan.remove), ...otherFamilySlices],
    missingNodes: plans.flatMap((plan) => plan.missingNodes),
    notes: plans.flatMap((plan) => plan.notes),
    ...(zones === undefined ? {} : { zones }),
  };
}

interface PortGroup {
  readonly ports: readonly EndpointPort[];
  readonly wanted: Map<string, Endpoint>;
}

function planFamily(context: SlicePlanContext, family: AddressType): Plan {
  const { service, slices } = context;
  const { groups, missingNodes } = groupByPorts(context, family);
  const owned = slices.filter((slice) => isOwnedBy(slice, service));
  const create: Draft<EndpointSlice>[] = [];
  const update: Draft<EndpointSlice>[] = [];
  const remove: EndpointSlice[] = slices.filter((slice) => !isOwnedBy(slice, service));
  for (const [key, group] of groups) {
    const existing = owned.filter((slice) => portsKey(slice.ports ?? []) === key);
    const planned = planGroup(context, family, { existing, group });
    create.push(...planned.create);
    update.push(...planned.update);
    remove.push(...planned.remove);
  }
  remove.push(...owned.filter((slice) => !groups.has(portsKey(slice.ports ?? []))));
  if (slices.length === remove.length && create.length === 0) {
    const placeholder = newSlice(service, family, []);
    const [only] = remove;
    if (remove.length === 1 && only !== undefined && isPlaceholder(only, placeholder)) remove.pop();
    else create.push(placeholder);
  }
  const touched = new Set([...update, ...remove].map(({ metadata }) => metadata.name));
  const unchanged = slices.filter(({ metadata }) => !touched.has(metadata.name));
  const hinted = withHints({ create, update, unchanged }, { ...context, family });
  return { ...hinted, ...recycleSlices({ ...hinted, remove }, service), missingNodes };
}

function isPlaceholder(slice: Draft<EndpointSlice>, placeholder: Draft<EndpointSlice>): boolean {
  return (
    (slice.endpoints ?? []).length === 0 &&
    (slice.ports ?? []).length === 0 &&
    isSame(slice.metadata.labels, placeholder.metadata.labels) &&
    slice.addressType === placeholder.addressType
  );
}

function groupByPorts(
  context: SlicePlanContext,
  family: AddressType,
): { readonly groups: Map<string, PortGroup>; readonly missingNodes: readonly string[] } {
  const groups = new Map<string, PortGroup>();
  const missingNodes: string[] = [];
  for (const pod of context.pods) {
    if (!isEndpoint(pod)) continue;
    const ports = portsOf(context.service, pod);
    const key = portsKey(ports);
    const group = groups.get(key) ?? { ports, wanted: new Map<string, Endpoint>() };
    groups.set(key, group);
    const { nodeName = "" } = pod.spec;
    const node = context.nodeOf(nodeName);
    if (node === undefined && context.service.spec.publishNotReadyAddresses !== true) {
      missingNodes.push(nodeName);
      continue;
    }
    const endpoint = endpointOf(pod, node, { service: context.service, family });
    if (endpoint.addresses.length > 0) group.wanted.set(endpointKey(endpoint), endpoint);
  }
  return { groups, missingNodes };
}

function portsOf(service: Service, pod: Pod): readonly EndpointPort[] {
  const found: EndpointPort[] = [];
  for (const port of service.spec.ports ?? []) {
    const number = portAt(pod, port);
    if (number === undefined) continue;
    const { name = "", protocol = "TCP", appProtocol } = port;
    found.push(edit({ name, protocol, port: number } as EndpointPort, { appProtocol }));
  }
  return sortedByHash(found, (port) => goDump(port, "v1.EndpointPort"));
}

function portsKey(ports: readonly EndpointPort[]): string {
  return ports
    .map(({ name = "", protocol = "", port = 0, appProtocol = "" }) => `${name} ${protocol} ${port} ${appProtocol}`)
    .toSorted()
    .join("\n");
}

function endpointOf(
  pod: Pod,
  node: Node | undefined,
  { service, family }: { readonly service: Service; readonly family: AddressType },
): Endpoint {
  const serving = isReady(pod);
  const terminating = isDeleting(pod);
  const ready = service.spec.publishNotReadyAddresses === true || (serving && !terminating);
  const { namespace, name, uid } = pod.metadata;
  const addresses = addressesOf(pod, service, family);
  return edit<Endpoint>(
    {
      addresses,
      conditions: { ready, serving, terminating },
      targetRef: { kind: "Pod", namespace, name, uid },
    },
    {
      hostname: hasOwnHostname(pod, service) ? pod.spec.hostname : undefined,
      nodeName: pod.spec.nodeName,
      zone: node?.metadata.labels?.[ZONE_LABEL] || undefined,
    },
  );
}

/** All addresses of the family for a headless service, else the first. */
function addressesOf(pod: Pod, service: Service, family: AddressType): readonly string[] {
  const { podIP, podIPs } = pod.status ?? {};
  const all = podIPs?.map(({ ip }) => ip) ?? (podIP === undefined ? [] : [podIP]);
  const ofFamily = all.filter((ip) => ip.includes(":") === (family === "IPv6"));
  return isHeadless(service) ? ofFamily : ofFamily.slice(0, 1);
}

function isHeadless(service: Service): boolean {
  const { clusterIP = "" } = service.spec;
  return clusterIP === "" || clusterIP === "None";
}

function endpointKey(endpoint: Endpoint): string {
  const { namespace = "", name = "" } = endpoint.targetRef ?? {};
  return `${[...endpoint.addresses].toSorted().join(",")} ${endpoint.hostname ?? ""} ${namespace}/${name} ${endpoint.nodeName ?? ""} ${endpoint.zone ?? ""}`;
}

function isOwnedBy(slice: EndpointSlice, service: Service): boolean {
  return (slice.metadata.ownerReferences ?? []).some((owner) => owner.uid === service.metadata.uid);
}

interface Writes {
  readonly create: readonly Draft<EndpointSlice>[];
  readonly update: readonly Draft<EndpointSlice>[];
  readonly remove: readonly EndpointSlice[];
}

/** Keeps endpoints where they are, fills slices that change anyway, then others, and only then makes new ones. */
function planGroup(
  context: SlicePlanContext,
  family: AddressType,
  { existing, group }: { readonly existing: readonly EndpointSlice[]; readonly group: PortGroup },
): Writes {
  const unplaced = new Map(group.wanted);
  const reconciled = existing.map((slice) => reconcileSlice(context.service, slice, unplaced));
  const remove = reconciled.filter(({ verdict }) => verdict === "remove").map(({ slice }) => slice);
  const update = reconciled
    .filter(({ verdict }) => verdict === "update")
    .map(({ slice }) => slice)
    .toSorted((one, other) => (other.endpoints ?? []).length - (one.endpoints ?? []).length);
  const unchanged = reconciled.filter(({ verdict }) => verdict === "keep").map(({ slice }) => slice);
  for (const [index, slice] of update.entries()) update[index] = fillSlice(slice, unplaced);
  const create: Draft<EndpointSlice>[] = [];
  while (unplaced.size > 0) {
    const bestFit = unplaced.size < ENDPOINTS_PER_SLICE_MAX ? closestFit(unchanged, unplaced.size) : undefined;
    if (bestFit === undefined) {
      create.push(fillSlice(newSlice(context.service, family, group.ports), unplaced));
      continue;
    }
    unchanged.splice(unchanged.indexOf(bestFit), 1);
    update.push(fillSlice(bestFit, unplaced));
  }
  return { create, update, remove };
}

/** Keeps the slice's endpoints that are still desired, and removes them from `unplaced`. */
function reconcileSlice(
  service: Service,
  slice: EndpointSlice,
  unplaced: Map<string, Endpoint>,
): { readonly slice: EndpointSlice; readonly verdict: "keep" | "update" | "remove" } {
  const endpoints: Endpoint[] = [];
  let isChanged = false;
  for (const endpoint of slice.endpoints ?? []) {
    const key = endpointKey(endpoint);
    const desired = unplaced.get(key);
    if (desired === undefined) continue;
    unplaced.delete(key);
    if (!isSame(edit(endpoint, { hints: undefined }), desired)) isChanged = true;
    endpoints.push(desired);
  }
  const labels = labelsFor(service);
  const isRelabeled = !isSame(slice.metadata.labels, labels);
  if (isChanged || endpoints.length !== (slice.endpoints ?? []).length) {
    if (endpoints.length === 0) return { slice, verdict: "remove" };
    return { slice: { ...editMeta(slice, { labels }), endpoints }, verdict: "update" };
  }
  return isRelabeled ? { slice: editMeta(slice, { labels }), verdict: "update" } : { slice, verdict: "keep" };
}

function closestFit(slices: readonly EndpointSlice[], count: number): EndpointSlice | undefined {
  let closest: EndpointSlice | undefined;
  for (const slice of slices) {
    const size = (slice.endpoints ?? []).length;
    if (size + count > ENDPOINTS_PER_SLICE_MAX) continue;
    if (closest === undefined || size > (closest.endpoints ?? []).length) closest = slice;
  }
  return closest;
}

/** Moves endpoints from `unplaced` into the slice until it is full. */
function fillSlice<Slice extends Draft<EndpointSlice>>(slice: Slice, unplaced: Map<string, Endpoint>): Slice {
  const endpoints = [...(slice.endpoints ?? [])];
  if (unplaced.size === 0 || endpoints.length >= ENDPOINTS_PER_SLICE_MAX) return slice;
  for (const [key, endpoint] of unplaced) {
    if (endpoints.length >= ENDPOINTS_PER_SLICE_MAX) break;
    endpoints.push(endpoint);
    unplaced.delete(key);
  }
  return { ...slice, endpoints };
}

function newSlice(service: Service, family: AddressType, ports: readonly EndpointPort[]): Draft<EndpointSlice> {
  const { namespace, name } = service.metadata;
  return {
    kind: "EndpointSlice",
    apiVersion: "discovery.k8s.io/v1",
    metadata: {
      generateName: `${name}-`,
      namespace,
      labels: labelsFor(service),
      ownerReferences: [controllerReference(service, { apiVersion: "v1", kind: "Service" })],
    },
    addressType: family,
    endpoints: [],
    ports,
  };
}

/** The service's labels and those that the controller owns. */
export function labelsFor(service: Service): Readonly<Record<string, string>> {
  const {
    [SERVICE_NAME_LABEL]: _name,
    [MANAGED_BY_LABEL]: _by,
    [HEADLESS_LABEL]: _headless,
    ...labels
  } = service.metadata.labels ?? {};
  return {
    ...labels,
    ...(isHeadless(service) ? { [HEADLESS_LABEL]: "" } : {}),
    [SERVICE_NAME_LABEL]: service.metadata.name,
    [MANAGED_BY_LABEL]: MANAGED_BY,
  };
}

/** A slice that would be deleted while another is created is rewritten instead. */
function recycleSlices(writes: Writes, service: Service): Writes {
  const create = [...writes.create];
  const update = [...writes.update];
  const remove: EndpointSlice[] = [];
  for (const slice of writes.remove) {
    const next = create.at(-1);
    if (next !== undefined && next.addressType === slice.addressType && isOwnedBy(slice, service)) {
      create.pop();
      update.push(editMeta(next, { name: slice.metadata.name }));
    } else remove.push(slice);
  }
  return { create, update, remove };
}
