// The Ingress and Gateway API kinds that the controller watches. Follows kubernetes-sigs/gateway-api
// apis/v1/{gatewayclass,gateway,httproute,shared}_types.go.
import type { Ingress, IngressClass, LabelSelector } from "../../api/generated/stored.ts";
import type { NamespacedObject, StoredObject } from "../../api/object.ts";
import type { Watched } from "../../control-plane/controllers/library/cache.ts";

/** The name by which an IngressClass or a GatewayClass selects this controller. */
export const CONTROLLER = "workbook.example/ingress-controller";

export const GATEWAY_GROUP = "gateway.networking.k8s.io";

export interface GatewayCondition {
  readonly type: string;
  readonly status: "True" | "False";
  readonly reason: string;
  readonly message: string;
  readonly observedGeneration: number;
  readonly lastTransitionTime: string;
}

export interface GatewayClass extends StoredObject {
  readonly spec: { readonly controllerName: string };
  readonly status?: { readonly conditions?: readonly GatewayCondition[] };
}

export interface GatewayListener {
  readonly name: string;
  readonly hostname?: string;
  readonly port: number;
  readonly protocol: string;
  readonly tls?: {
    readonly mode?: string;
    readonly certificateRefs?: readonly { readonly name: string; readonly namespace?: string }[];
  };
  readonly allowedRoutes?: {
    readonly namespaces?: { readonly from?: "All" | "Same" | "Selector" | "None"; readonly selector?: LabelSelector };
  };
}

export interface Gateway extends NamespacedObject {
  readonly spec: { readonly gatewayClassName: string; readonly listeners: readonly GatewayListener[] };
  readonly status?: object;
}

export interface ParentRef {
  readonly group?: string;
  readonly kind?: string;
  readonly namespace?: string;
  readonly name: string;
  readonly sectionName?: string;
  readonly port?: number;
}

export interface BackendRef {
  readonly group?: string;
  readonly kind?: string;
  readonly namespace?: string;
  readonly name: string;
  readonly port?: number;
  readonly weight?: number;
}

interface NameValueMatch {
  readonly type?: string;
  readonly name: string;
  readonly value: string;
}

export interface RouteMatch {
  readonly path?: { readonly type?: string; readonly value?: string };
  readonly headers?: readonly NameValueMatch[];
  readonly queryParams?: readonly NameValueMatch[];
  readonly method?: string;
}

export interface RouteFilter {
  readonly type: string;
  readonly requestRedirect?: {
    readonly scheme?: string;
    readonly hostname?: string;
    readonly port?: number;
    readonly statusCode?: number;
    readonly path?: unknown;
  };
}

export interface RouteRule {
  readonly matches?: readonly RouteMatch[];
  readonly filters?: readonly RouteFilter[];
  readonly backendRefs?: readonly BackendRef[];
}

export interface RouteParentStatus {
  readonly parentRef: ParentRef;
  readonly controllerName: string;
  readonly conditions: readonly GatewayCondition[];
}

export interface HttpRoute extends NamespacedObject {
  readonly spec: {
    readonly parentRefs?: readonly ParentRef[];
    readonly hostnames?: readonly string[];
    readonly rules?: readonly RouteRule[];
  };
  readonly status?: { readonly parents?: readonly RouteParentStatus[] };
}

export interface ReferenceGrant extends NamespacedObject {
  readonly spec: {
    readonly from: readonly { readonly group: string; readonly kind: string; readonly namespace: string }[];
    readonly to: readonly { readonly group: string; readonly kind: string; readonly name?: string }[];
  };
}

function watchedResource<Kind extends StoredObject>(group: string, plural: string, kind: string): Watched<Kind> {
  return { resource: { group, version: "v1", plural }, kind, indexes: {} };
}

export const ingresses: Watched<Ingress> = watchedResource("networking.k8s.io", "ingresses", "Ingress");
export const ingressClasses: Watched<IngressClass> = watchedResource(
  "networking.k8s.io",
  "ingressclasses",
  "IngressClass",
);
export const gatewayClasses: Watched<GatewayClass> = watchedResource(GATEWAY_GROUP, "gatewayclasses", "GatewayClass");
export const gateways: Watched<Gateway> = watchedResource(GATEWAY_GROUP, "gateways", "Gateway");
export const httpRoutes: Watched<HttpRoute> = watchedResource(GATEWAY_GROUP, "httproutes", "HTTPRoute");
export const referenceGrants: Watched<ReferenceGrant> = watchedResource(
  GATEWAY_GROUP,
  "referencegrants",
  "ReferenceGrant",
);

/** Sorts oldest first, then by namespace and name. Source: apis/v1/httproute_types.go, HTTPRouteRule. */
export function byAge(one: StoredObject, other: StoredObject): number {
  const [first, second] = [one, other].map(
    ({ metadata }) => `${metadata.creationTimestamp} ${metadata.namespace ?? ""}/${metadata.name}`,
  );
  return (first ?? "") < (second ?? "") ? -1 : 1;
}
