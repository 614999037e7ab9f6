import type { Lister } from "../../control-plane/controllers/library/cache.ts";
import { endpointSlices, services } from "../../control-plane/controllers/library/watched.ts";
import type { RoutingDecision } from "./routing.ts";

/** A ready endpoint of a Service. */
export interface BackendServer {
  readonly ip: string;
  readonly port: number;
  readonly node: string;
}

export interface IngressUpstream {
  readonly servers: readonly BackendServer[];
  /** The proxy speaks HTTPS to it. Source: ServicePort, appProtocol. */
  readonly isTls: boolean;
}

/**
 * Finds the ready Pods behind a Service port. The proxy connects to them directly, bypassing the ClusterIP and
 * kube-proxy.
 * Not modeled: ExternalName, machines outside the cluster.
 */
export function resolveBackend(
  target: Extract<RoutingDecision, { readonly kind: "service" }>,
  lister: Lister,
): IngressUpstream {
  const key = `${target.namespace}/${target.name}`;
  const port = lister
    .get(services, key)
    ?.spec.ports?.find(({ port: number, name }) =>
      target.port.name === undefined ? number === target.port.number : name === target.port.name,
    );
  if (port === undefined) return { servers: [], isTls: false };
  const servers = lister.by(endpointSlices, "service", key).flatMap((slice) => {
    const targetPort = slice.ports?.find((slicePort) => (slicePort.name ?? "") === (port.name ?? ""))?.port;
    const ready = (slice.endpoints ?? []).filter(({ conditions }) => conditions?.ready !== false);
    return targetPort === undefined
      ? []
      : ready.map(({ addresses, nodeName = "" }) => ({ ip: addresses[0] ?? "", port: targetPort, node: nodeName }));
  });
  return { servers, isTls: port.appProtocol?.toLowerCase() === "https" };
}
