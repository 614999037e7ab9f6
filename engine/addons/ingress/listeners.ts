// Decides which routes attach to which Gateway listener. Follows kubernetes-sigs/gateway-api
// apis/v1/{gateway,httproute}_types.go.
import { matchesLabels, selectorOfObject } from "../../api/selectors/label-selector.ts";
import { decodeBase64Text } from "../../foundations/formats/encoding/base64.ts";
import type { Lister } from "../../control-plane/controllers/library/cache.ts";
import { namespaces, secrets } from "../../control-plane/controllers/library/watched.ts";
import {
  byAge,
  CONTROLLER,
  type Gateway,
  gatewayClasses,
  gateways,
  type HttpRoute,
  type GatewayListener,
} from "./kinds.ts";
import { GATEWAY_GROUP, type ParentRef, type ReferenceGrant, referenceGrants } from "./kinds.ts";

/** The Gateways whose class names this controller, the oldest first. */
export function managedGateways(lister: Lister): readonly Gateway[] {
  return lister
    .list(gateways)
    .filter(({ spec }) => lister.get(gatewayClasses, spec.gatewayClassName)?.spec.controllerName === CONTROLLER)
    .toSorted(byAge);
}

/** What the proxy listens on: its Pods and its Service have these ports and no others. */
const PORTS: Readonly<Record<string, number>> = { HTTP: 80, HTTPS: 443 };

/** Returns the condition reason for a listener that cannot be served. */
export function listenerRejection({
  protocol,
  port,
}: GatewayListener): "UnsupportedProtocol" | "PortUnavailable" | undefined {
  if (PORTS[protocol] === undefined) return "UnsupportedProtocol";
  return PORTS[protocol] === port ? undefined : "PortUnavailable";
}

/** The certificate in a Secret, in PEM; undefined where there is none. */
export function certificateIn(lister: Lister, key: string): string | undefined {
  const secret = lister.get(secrets, key);
  const text = secret?.type === "kubernetes.io/tls" ? decodeBase64Text(secret.data?.["tls.crt"] ?? "") : "";
  return text.includes("BEGIN CERTIFICATE") ? text : undefined;
}

/** Whether every certificate that a listener names exists and may be used. */
export function hasCertificates({ tls }: GatewayListener, { metadata }: Gateway, lister: Lister): boolean {
  return (tls?.certificateRefs ?? []).every(
    ({ name, namespace = metadata.namespace }) =>
      mayRefer({ kind: "Gateway", namespace: metadata.namespace }, { kind: "Secret", namespace, name }, lister) &&
      certificateIn(lister, `${namespace ?? ""}/${name}`) !== undefined,
  );
}

interface Referent {
  readonly kind: string;
  readonly namespace: string | undefined;
  readonly name?: string;
}

/** A reference to another namespace needs a ReferenceGrant there. */
export function mayRefer(from: Referent, to: Referent, lister: Lister): boolean {
  const allows = ({ metadata, spec }: ReferenceGrant): boolean =>
    metadata.namespace === to.namespace &&
    spec.from.some(
      (source) => source.group === GATEWAY_GROUP && source.kind === from.kind && source.namespace === from.namespace,
    ) &&
    spec.to.some(({ group, kind, name = to.name }) => group === "" && kind === to.kind && name === to.name);
  return from.namespace === to.namespace || lister.list(referenceGrants).some(allows);
}

/** Resolves a route's parent reference among the Gateways that this controller manages. */
export function parentOf(route: HttpRoute, parent: ParentRef, managed: readonly Gateway[]): Gateway | undefined {
  const { group = GATEWAY_GROUP, kind = "Gateway", name, namespace = route.metadata.namespace } = parent;
  if (group !== GATEWAY_GROUP || kind !== "Gateway") return undefined;
  return managed.find(({ metadata }) => metadata.name === name && metadata.namespace === namespace);
}

/** The reasons why a route cannot attach to a Gateway, in the order of the checks. */
export type RouteRejection = "NoMatchingParent" | "NotAllowedByListeners" | "NoMatchingListenerHostname";

/** The listeners that a route gets its requests from. */
export function listenersFor(
  route: HttpRoute,
  parent: ParentRef,
  gateway: Gateway,
  lister: Lister,
): readonly GatewayListener[] | RouteRejection {
  const { sectionName, port } = parent;
  const referenced = gateway.spec.listeners.filter(
    (listener) =>
      (sectionName ?? listener.name) === listener.name &&
      (port ?? listener.port) === listener.port &&
      listenerRejection(listener) === undefined,
  );
  if (referenced.length === 0) return "NoMatchingParent";
  const isSameNamespace = route.metadata.namespace === gateway.metadata.namespace;
  const namespaceLabels = lister.get(namespaces, route.metadata.namespace)?.metadata.labels;
  const allowed = referenced.filter(({ allowedRoutes }) => {
    const from = allowedRoutes?.namespaces?.from ?? "Same";
    if (from === "Selector")
      return matchesLabels(selectorOfObject(allowedRoutes?.namespaces?.selector), namespaceLabels);
    return from === "All" || (from === "Same" && isSameNamespace);
  });
  if (allowed.length === 0) return "NotAllowedByListeners";
  const { hostnames = [] } = route.spec;
  const matching = allowed.filter(
    ({ hostname = "" }) =>
      hostname === "" || hostnames.length === 0 || hostnames.some((routeHost) => hostnamesOverlap(routeHost, hostname)),
  );
  return matching.length === 0 ? "NoMatchingListenerHostname" : matching;
}

function hostnamesOverlap(one: string, other: string): boolean {
  return matchesHostname(one, other) || matchesHostname(other, one);
}

/** Unlike in an Ingress, `*.example.com` stands for any number of labels. Source: HTTPRouteSpec, Hostnames. */
export function matchesHostname(host: string, hostname: string): boolean {
  if (!hostname.startsWith("*.")) return host === hostname;
  return host.length > hostname.length - 1 && host.endsWith(hostname.slice(1));
}
