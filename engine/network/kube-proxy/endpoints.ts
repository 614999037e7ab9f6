// Selects the endpoints that kube-proxy routes a Service port to.
// Follows kubernetes v1.36 pkg/proxy/endpointslicecache.go, topology.go. Not modeled: IPv6.
import type { KubernetesObject } from "../../api/object.ts";
import { isExternal, type ServicePort } from "./service-port.ts";
import type { ProxyNode } from "./settings.ts";

/** One address behind a port of a Service. */
export interface ProxyEndpoint {
  readonly ip: string;
  readonly port: number;
  readonly isLocal: boolean;
  readonly isReady: boolean;
  readonly isServing: boolean;
  readonly isTerminating: boolean;
  readonly zoneHints: readonly string[];
  readonly nodeHints: readonly string[];
}

export interface SliceObject extends KubernetesObject {
  readonly addressType?: string;
  readonly ports?: readonly { readonly name?: string; readonly port?: number; readonly protocol?: string }[];
  readonly endpoints?: readonly SliceEndpoint[];
}

interface SliceEndpoint {
  readonly addresses: readonly string[];
  readonly nodeName?: string;
  readonly conditions?: { readonly ready?: boolean; readonly serving?: boolean; readonly terminating?: boolean };
  readonly hints?: {
    readonly forZones?: readonly { readonly name: string }[];
    readonly forNodes?: readonly { readonly name: string }[];
  };
}

export function addressOf({ ip, port }: Pick<ProxyEndpoint, "ip" | "port">): string {
  return `${ip}:${port}`;
}

/** Returns all endpoints of a port, sorted by address. An endpoint that is in two slices counts once. */
export function endpointsOf(
  slices: readonly SliceObject[],
  servicePort: ServicePort,
  node: ProxyNode,
): readonly ProxyEndpoint[] {
  const byAddress = new Map<string, ProxyEndpoint>();
  for (const slice of slices) {
    const port = slice.ports?.find(({ name = "" }) => name === servicePort.portName)?.port;
    if (port === undefined || (slice.addressType ?? "IPv4") !== "IPv4") continue;
    for (const item of slice.endpoints ?? []) {
      const endpoint = toProxyEndpoint(item, port, node);
      const key = addressOf(endpoint);
      if (!byAddress.has(key) || endpoint.isLocal) byAddress.set(key, endpoint);
    }
  }
  return [...byAddress].toSorted(([a], [b]) => (a < b ? -1 : 1)).map(([, endpoint]) => endpoint);
}

/** Uses only the first address. Source: discovery.k8s.io/v1 Endpoint.addresses */
function toProxyEndpoint(item: SliceEndpoint, port: number, node: ProxyNode): ProxyEndpoint {
  const { addresses, conditions = {}, nodeName, hints = {} } = item;
  return {
    ip: addresses[0] ?? "",
    port,
    isLocal: nodeName === node.name,
    isReady: conditions.ready ?? true,
    isServing: conditions.serving ?? true,
    isTerminating: conditions.terminating ?? false,
    zoneHints: (hints.forZones ?? []).map(({ name }) => name),
    nodeHints: (hints.forNodes ?? []).map(({ name }) => name),
  };
}

/** Which endpoints a node sends the traffic of a port to. */
export interface CategorizedEndpoints {
  /** For traffic that may go anywhere. */
  readonly cluster: readonly ProxyEndpoint[];
  /** For traffic that must stay on this node. */
  readonly local: readonly ProxyEndpoint[];
  /** Both, sorted by address. */
  readonly all: readonly ProxyEndpoint[];
  /** Those that may keep a running flow, whatever the traffic policies and hints say. */
  readonly serving: readonly ProxyEndpoint[];
  /** Whether any endpoint of the cluster could answer, here or elsewhere. */
  readonly hasAny: boolean;
}

const isServingTerminating = ({ isServing, isTerminating }: ProxyEndpoint): boolean => isServing && isTerminating;

/**
 * Selects the ready endpoints, or falls back to terminating ones that still serve (KEP-1669). The cluster and local
 * lists fall back separately.
 */
export function categorizeEndpoints(
  endpoints: readonly ProxyEndpoint[],
  port: ServicePort,
  node: ProxyNode,
): CategorizedEndpoints {
  const usesCluster = !port.isInternalLocal || isExternal(port);
  const usesLocal = port.isInternalLocal || (port.isExternalLocal && isExternal(port));
  const ready = endpoints.filter(({ isReady }) => isReady);
  const hinted = filterByHints(ready, node);
  const clusterCandidates = hinted.length > 0 ? hinted : endpoints.filter(isServingTerminating);
  const cluster = usesCluster ? clusterCandidates : [];
  const onNode = endpoints.filter(({ isLocal }) => isLocal);
  const readyOnNode = onNode.filter(({ isReady }) => isReady);
  const localCandidates = readyOnNode.length > 0 ? readyOnNode : onNode.filter(isServingTerminating);
  const local = usesLocal ? localCandidates : [];
  return {
    cluster,
    local,
    all: endpoints.filter((endpoint) => cluster.includes(endpoint) || local.includes(endpoint)),
    serving: endpoints.filter(({ isServing }) => isServing),
    hasAny: cluster.length > 0 || (usesLocal && (ready.length > 0 || endpoints.some(isServingTerminating))),
  };
}

/**
 * Prefers endpoints hinted for this node, then for its zone. Hints are ignored if an endpoint lacks them or none
 * matches.
 */
function filterByHints(ready: readonly ProxyEndpoint[], { name, zone }: ProxyNode): readonly ProxyEndpoint[] {
  const forNode = ready.filter(({ nodeHints }) => nodeHints.includes(name));
  if (forNode.length > 0 && ready.every(({ nodeHints }) => nodeHints.length > 0)) return forNode;
  const forZone = ready.filter(({ zoneHints }) => zoneHints.includes(zone));
  return forZone.length > 0 && ready.every(({ zoneHints }) => zoneHints.length > 0) ? forZone : ready;
}
