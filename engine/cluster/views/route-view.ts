// The way from a client to a Service: load balancers, Ingresses, Gateways and HTTPRoutes.
import {
  CONTROLLER,
  type Gateway,
  GATEWAY_GROUP,
  type GatewayCondition,
  type HttpRoute,
} from "../../addons/ingress/kinds.ts";
import type { Ingress, IngressClass, Service } from "../../api/generated/stored.ts";
import type { StoredObject } from "../../api/object.ts";
import { objectAt, objectsIn } from "../queries/objects.ts";
import type { World } from "../world.ts";

export interface RouteView {
  readonly kind: "Ingress" | "Gateway" | "HTTPRoute";
  readonly namespace: string;
  readonly name: string;
  readonly hosts: readonly string[];
  /** Whether a controller serves it. */
  readonly isAccepted: boolean;
  /** The Gateways of an HTTPRoute. */
  readonly parents: readonly RouteReference[];
  /** The Services that its rules name. */
  readonly backends: readonly RouteReference[];
}

interface RouteReference {
  readonly namespace: string;
  readonly name: string;
  /** False if the object or its port does not exist, or does not admit the route. */
  readonly isResolved: boolean;
}

const NETWORKING = "networking.k8s.io";

export function routesIn(world: World): readonly RouteView[] {
  const ingresses = objectsIn(world, { group: NETWORKING, plural: "ingresses" }) as readonly Ingress[];
  const gateways = objectsIn(world, { group: GATEWAY_GROUP, plural: "gateways" }) as readonly Gateway[];
  const routes = objectsIn(world, { group: GATEWAY_GROUP, plural: "httproutes" }) as readonly HttpRoute[];
  return [
    ...ingresses.map((ingress) => ingressView(world, ingress)),
    ...gateways.map(gatewayView),
    ...routes.map((route) => httpRouteView(world, route)),
  ];
}

/** Returns `namespace/name` of the Service whose load balancer has this address. */
export function serviceBehind(world: World, address: string): string | undefined {
  const services = objectsIn(world, { plural: "services" }) as readonly Service[];
  const found = services.find(({ status }) => status?.loadBalancer?.ingress?.some(({ ip }) => ip === address));
  return found && `${found.metadata.namespace}/${found.metadata.name}`;
}

function identityOf({ metadata: { namespace = "", name } }: StoredObject): Pick<RouteView, "namespace" | "name"> {
  return { namespace, name };
}

function hasPort(world: World, namespace: string, name: string, wanted: string | number | undefined): boolean {
  const service = objectAt(world, { plural: "services", namespace, name }) as Service | undefined;
  return (
    wanted !== undefined && service?.spec.ports?.some((port) => port.port === wanted || port.name === wanted) === true
  );
}

function holds(type: string, conditions: readonly GatewayCondition[] = []): boolean {
  return conditions.some((condition) => condition.type === type && condition.status === "True");
}

function ingressView(world: World, ingress: Ingress): RouteView {
  const { namespace, name } = identityOf(ingress);
  const { rules = [], defaultBackend, ingressClassName = "" } = ingress.spec;
  const ingressClass = objectAt(world, { group: NETWORKING, plural: "ingressclasses", name: ingressClassName });
  const backends = [...rules.flatMap(({ http }) => http?.paths ?? []).map(({ backend }) => backend), defaultBackend];
  return {
    kind: "Ingress",
    namespace,
    name,
    hosts: rules.flatMap(({ host }) => host ?? []),
    isAccepted: (ingressClass as IngressClass | undefined)?.spec.controller === CONTROLLER,
    parents: [],
    backends: backends
      .flatMap((backend) => backend?.service ?? [])
      .map((service) => ({
        namespace,
        name: service.name,
        isResolved: hasPort(world, namespace, service.name, service.port?.number ?? service.port?.name),
      })),
  };
}

function gatewayView(gateway: Gateway): RouteView {
  const status: { readonly conditions?: readonly GatewayCondition[] } = gateway.status ?? {};
  return {
    kind: "Gateway",
    ...identityOf(gateway),
    hosts: gateway.spec.listeners.flatMap(({ hostname }) => hostname ?? []),
    isAccepted: holds("Accepted", status.conditions),
    parents: [],
    backends: [],
  };
}

function httpRouteView(world: World, route: HttpRoute): RouteView {
  const own = identityOf(route);
  const { hostnames = [], parentRefs = [], rules = [] } = route.spec;
  const statuses = route.status?.parents ?? [];
  const lacksGrant = statuses.some(({ conditions }) => conditions.some(({ reason }) => reason === "RefNotPermitted"));
  const accepting = statuses
    .filter(({ conditions }) => holds("Accepted", conditions))
    .map(({ parentRef }) => parentRef);
  const parents = parentRefs.map(({ namespace = own.namespace, name }) => ({
    namespace,
    name,
    isResolved: accepting.some((parent) => parent.name === name && (parent.namespace ?? own.namespace) === namespace),
  }));
  return {
    kind: "HTTPRoute",
    ...own,
    hosts: hostnames,
    isAccepted: parents.some(({ isResolved }) => isResolved),
    parents,
    backends: rules
      .flatMap(({ backendRefs = [] }) => backendRefs)
      .map(({ namespace = own.namespace, name, port }) => ({
        namespace,
        name,
        isResolved: hasPort(world, namespace, name, port) && (namespace === own.namespace || !lacksGrant),
      })),
  };
}
