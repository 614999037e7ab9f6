// After kubernetes v1.36 pkg/controller/endpointslicemirroring/endpointslicemirroring_controller.go, reconciler.go; not modelled: more
// addresses than fit into one slice for each set of ports.
import type { Draft, ObjectMeta } from "../../../api/object.ts";
import type {
  DiscoveryEndpointPort,
  Endpoint,
  EndpointAddress,
  Endpoints,
  EndpointSlice,
} from "../../../api/generated/stored.ts";
import { createRequest, deleteRequest, updateRequest } from "../../../api-client/requests.ts";
import { type Controller, ownKey, watch } from "../controller.ts";
import { edit, editMeta, isSame } from "../library/edit.ts";
import { controllerReference } from "../library/pod-control.ts";
import { DONE, isSuccess, retry, send, type ControllerContext, type Sync, errorMessageOf } from "../library/sync.ts";
import { repackSubsets } from "../library/subsets.ts";
import { endpoints, endpointSlices, services } from "../library/watched.ts";

const NAME_LABEL = "kubernetes.io/service-name";
const MANAGED_LABEL = "endpointslice.kubernetes.io/managed-by";
const MANAGED_BY = "endpointslicemirroring-controller.k8s.io";
const SKIP_LABEL = "endpointslice.kubernetes.io/skip-mirror";
const TRIGGER_ANNOTATION = "endpoints.kubernetes.io/last-change-trigger-time";

/** Source: endpointslicemirroring --mirroring-max-endpoints-per-subset. */
export const ADDRESSES_PER_SUBSET_MAX = 1000;

/** Mirrors manually managed Endpoints into EndpointSlices. */
export const endpointSliceMirroring: Controller<null> = {
  name: "endpoint-slice-mirroring",
  identity: "endpointslicemirroring-controller",
  component: "endpoint-slice-mirroring-controller",
  workers: 5,
  // Source: endpointslicemirroring_controller.go defaultSyncBackOff, maxSyncBackOff.
  backOff: { firstMillis: 1000, lastMillis: 100_000 },
  memory: null,
  waitsForOwnWrites: true,
  watches: [
    watch(endpoints, ownKey),
    watch(services, ownKey),
    watch(endpointSlices, ({ before, after }) => {
      const slice = after ?? before;
      const { labels = {}, namespace = "" } = slice?.metadata ?? {};
      return { keys: labels[MANAGED_LABEL] === MANAGED_BY ? [`${namespace}/${labels[NAME_LABEL] ?? ""}`] : [] };
    }),
  ],
  sync: syncEndpoints,
};

function* syncEndpoints(key: string, { lister }: ControllerContext<null>): Sync {
  const source = lister.get(endpoints, key);
  const service = lister.get(services, key);
  const slices = lister
    .by(endpointSlices, "service", key)
    .filter(({ metadata }) => metadata.labels?.[MANAGED_LABEL] === MANAGED_BY);
  const isSelectorless = service !== undefined && service.spec.selector === undefined;
  const desired = source !== undefined && isSelectorless && mayMirror(source) ? slicesOf(source) : [];
  return yield* writeSlices(key, slices, desired);
}

function* writeSlices(key: string, slices: readonly EndpointSlice[], desired: readonly Draft<EndpointSlice>[]): Sync {
  const [namespace] = key.split("/");
  const target = { resource: endpointSlices.resource, namespace };
  const unmatched = [...slices];
  const take = (predicate: (old: EndpointSlice) => boolean): EndpointSlice | undefined => {
    const index = unmatched.findIndex(predicate);
    return index < 0 ? undefined : unmatched.splice(index, 1)[0];
  };
  const pairs = desired.map((slice) => ({
    slice,
    old: take((old) => old.addressType === slice.addressType && isSame(old.ports, slice.ports)),
  }));
  for (const { slice, old } of pairs) {
    if (old !== undefined && hasSameContent(old, slice)) continue;
    // Reuse a slice that would otherwise be deleted.
    const name = (old ?? take(({ addressType }) => addressType === slice.addressType))?.metadata.name;
    const response =
      name === undefined
        ? yield* send(createRequest(target, slice))
        : yield* send(updateRequest({ ...target, name }, editMeta(slice, { name })));
    if (!isSuccess(response)) return retry(errorMessageOf(response));
  }
  for (const { metadata } of unmatched) {
    const response = yield* send(deleteRequest({ ...target, name: metadata.name }));
    if (!isSuccess(response) && response.code !== 404) return retry(errorMessageOf(response));
  }
  return DONE;
}

function hasSameContent(one: Draft<EndpointSlice>, other: Draft<EndpointSlice>): boolean {
  return isSame(one.endpoints, other.endpoints) && isSame(one.metadata.labels, other.metadata.labels);
}

function mayMirror({ metadata }: Endpoints): boolean {
  if (metadata.labels?.[SKIP_LABEL] === "true") return false;
  return metadata.annotations?.["control-plane.alpha.kubernetes.io/leader"] === undefined;
}

function slicesOf(source: Endpoints): readonly Draft<EndpointSlice>[] {
  const { namespace, name, labels, annotations } = source.metadata;
  const {
    [TRIGGER_ANNOTATION]: _,
    "kubectl.kubernetes.io/last-applied-configuration": __,
    ...copiedAnnotations
  } = annotations ?? {};
  return repackSubsets(source.subsets ?? []).flatMap((subset) =>
    (["IPv4", "IPv6"] as const).flatMap((addressType) => {
      const ofFamily = ({ ip }: EndpointAddress): boolean => ip.includes(":") === (addressType === "IPv6");
      const ready = (subset.addresses ?? []).filter(ofFamily).map((address) => endpointOf(address, true));
      const notReady = (subset.notReadyAddresses ?? []).filter(ofFamily).map((address) => endpointOf(address, false));
      const all = [...ready, ...notReady].slice(0, ADDRESSES_PER_SUBSET_MAX);
      if (all.length === 0) return [];
      const metadata = edit<ObjectMeta>(
        {
          generateName: `${name}-`,
          namespace,
          labels: { ...labels, [NAME_LABEL]: name, [MANAGED_LABEL]: MANAGED_BY },
          ownerReferences: [controllerReference(source, { apiVersion: "v1", kind: "Endpoints" })],
        },
        { annotations: Object.keys(copiedAnnotations).length === 0 ? undefined : copiedAnnotations },
      );
      const ports = (subset.ports ?? []).map(
        ({ name: portName = "", port, protocol = "TCP", appProtocol }): DiscoveryEndpointPort =>
          edit({ name: portName, port, protocol } as DiscoveryEndpointPort, { appProtocol }),
      );
      const slice: Draft<EndpointSlice> = {
        kind: "EndpointSlice",
        apiVersion: "discovery.k8s.io/v1",
        metadata,
        addressType,
        endpoints: all,
        ports,
      };
      return [slice];
    }),
  );
}

function endpointOf(address: EndpointAddress, ready: boolean): Endpoint {
  const { ip, hostname, nodeName, targetRef } = address;
  return edit<Endpoint>({ addresses: [ip], conditions: { ready } }, { hostname, nodeName, targetRef });
}
