// Normalizes and truncates the subsets of an Endpoints object. Follows kubernetes v1.36 pkg/api/v1/endpoints/util.go.
import type { EndpointAddress, EndpointPort, EndpointSubset } from "../../../api/generated/types.ts";
import { compareStrings, edit } from "./edit.ts";
import { sortedByHash } from "./service-pods.ts";

interface Backend {
  readonly address: EndpointAddress;
  readonly isReady: boolean;
}

interface Group {
  readonly ports: readonly EndpointPort[];
  readonly backends: readonly (readonly [string, Backend])[];
}

/**
 * Regroups subsets so that ports served by the same addresses share one. An address can therefore appear in several
 * subsets.
 * The result is sorted by port, whereas upstream sorts by a hash of the Pods' identities.
 */
export function repackSubsets(subsets: readonly EndpointSubset[]): readonly EndpointSubset[] {
  const groups = new Map<string, Group>();
  for (const { ports, backends } of backendsByPort(subsets)) {
    const key = JSON.stringify(backends.map(([id, { isReady }]) => [id, isReady]));
    groups.set(key, { ports: [...(groups.get(key)?.ports ?? []), ...ports], backends });
  }
  return [...groups.values()]
    .map(({ ports, backends }) => {
      const addresses = (readiness: boolean): readonly EndpointAddress[] =>
        backends.filter(([, { isReady }]) => isReady === readiness).map(([, { address }]) => address);
      return subsetOf(addresses(true), addresses(false), sortedByHash(ports, dumpOf));
    })
    .toSorted((one, other) => compareStrings(JSON.stringify(one.ports), JSON.stringify(other.ports)));
}

/** Groups the addresses by port. All the addresses without ports form one group. */
function backendsByPort(subsets: readonly EndpointSubset[]): readonly Group[] {
  const found = new Map<string, { readonly ports: readonly EndpointPort[]; readonly backends: Map<string, Backend> }>();
  for (const { ports, backends } of subsets.flatMap(splitByPort)) {
    const key = JSON.stringify(ports);
    const group = found.get(key) ?? { ports, backends: new Map<string, Backend>() };
    found.set(key, group);
    for (const [id, backend] of backends)
      if (!backend.isReady || !group.backends.has(id)) group.backends.set(id, backend);
  }
  return [...found.values()].map(({ ports, backends }) => ({
    ports,
    backends: [...backends].toSorted(([one], [other]) => compareStrings(one, other)),
  }));
}

function splitByPort({ addresses = [], notReadyAddresses = [], ports = [] }: EndpointSubset): readonly Group[] {
  const backends = [
    ...addresses.map((address) => [idOf(address), { address, isReady: true }] as const),
    ...notReadyAddresses.map((address) => [idOf(address), { address, isReady: false }] as const),
  ];
  return ports.length === 0 ? [{ ports, backends }] : ports.map((port) => ({ ports: [port], backends }));
}

function idOf({ ip, targetRef }: EndpointAddress): string {
  return `${ip} ${targetRef?.uid ?? ""}`;
}

export function subsetOf(
  addresses: readonly EndpointAddress[],
  notReadyAddresses: readonly EndpointAddress[],
  ports: readonly EndpointPort[],
): EndpointSubset {
  return edit<EndpointSubset>(
    {},
    {
      addresses: addresses.length === 0 ? undefined : addresses,
      notReadyAddresses: notReadyAddresses.length === 0 ? undefined : notReadyAddresses,
      ports: ports.length === 0 ? undefined : ports,
    },
  );
}

/** As Go's dump prints the port. */
function dumpOf({ name = "", port, protocol = "TCP", appProtocol = "<nil>" }: EndpointPort): string {
  return `(v1.EndpointPort){Name:(string)${name} Port:(int32)${port} Protocol:(v1.Protocol)${protocol} AppProtocol:(*string)${appProtocol}}`;
}

/**
 * Keeps at most `limit` addresses, preferring ready ones. Each subset keeps its proportional share, rounded up, while
 * there is room.
 * Source: pkg/controller/endpoint/endpoints_controller.go truncateEndpoints.
 */
export function truncateSubsets(subsets: readonly EndpointSubset[], limit: number): readonly EndpointSubset[] {
  const count = (list: "addresses" | "notReadyAddresses"): number =>
    subsets.reduce((sum, subset) => sum + (subset[list] ?? []).length, 0);
  const ready = count("addresses");
  const isReadyCut = ready > limit;
  const room = isReadyCut ? limit : limit - ready;
  const total = isReadyCut ? ready : count("notReadyAddresses");
  let remaining = room;
  return subsets.map(({ addresses = [], notReadyAddresses = [], ports = [] }) => {
    const all = isReadyCut ? addresses : notReadyAddresses;
    const kept = all.slice(0, Math.min(remaining, Math.ceil((all.length / total) * room)));
    remaining -= kept.length;
    return isReadyCut ? subsetOf(kept, [], ports) : subsetOf(addresses, kept, ports);
  });
}
