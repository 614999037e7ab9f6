// Writes the controller's addresses and conditions to the status of Ingresses and Gateway API objects.
// Follows kubernetes/ingress-nginx internal/ingress/status/status.go with --publish-service, and
// kubernetes-sigs/gateway-api apis/v1/*_types.go.
import type { StoredObject } from "../../api/object.ts";
import { patchRequest } from "../../api-client/requests.ts";
import type { Lister, Watched } from "../../control-plane/controllers/library/cache.ts";
import { printDate } from "../../control-plane/controllers/library/dates.ts";
import { isSame } from "../../control-plane/controllers/library/edit.ts";
import {
  DONE,
  isSuccess,
  relist,
  retry,
  send,
  type ControllerContext,
  type Sync,
  errorMessageOf,
} from "../../control-plane/controllers/library/sync.ts";
import { services } from "../../control-plane/controllers/library/watched.ts";
import { managedIngresses } from "./ingress-rules.ts";
import { CONTROLLER, GATEWAY_GROUP, gatewayClasses, gateways, httpRoutes, ingresses } from "./kinds.ts";
import type { GatewayCondition, Gateway, GatewayClass, HttpRoute, GatewayListener, ParentRef } from "./kinds.ts";
import { hasCertificates, listenersFor, managedGateways, parentOf, listenerRejection } from "./listeners.ts";
import { backendRefError } from "./route-rules.ts";

/** The Service through which clients reach the proxy. */
export const SERVICE = "kube-system/ingress-controller";

/** Patches every status that is out of date. */
export function* writeStatus({ now, epochMillis }: ControllerContext<null>): Sync {
  const lister = yield* relist();
  const date = printDate(epochMillis + now);
  const { ingress = [] } = lister.get(services, SERVICE)?.status?.loadBalancer ?? {};
  const addresses = ingress.map(({ ip, hostname }) => (ip === undefined ? { hostname } : { ip }));
  for (const object of managedIngresses(lister)) {
    const loadBalancer = addresses.length === 0 ? {} : { ingress: addresses };
    const error = yield* patchStatus(ingresses, object, { loadBalancer });
    if (error !== undefined) return retry(error);
  }
  for (const [watched, object, status] of gatewayStatuses(lister, date)) {
    const error = yield* patchStatus(watched, object, status);
    if (error !== undefined) return retry(error);
  }
  return DONE;
}

type StatusUpdate = readonly [watched: Pick<Watched<StoredObject>, "resource">, object: StoredObject, status: object];

function gatewayStatuses(lister: Lister, date: string): readonly StatusUpdate[] {
  const managed = managedGateways(lister);
  const classes = lister.list(gatewayClasses).filter(({ spec }) => spec.controllerName === CONTROLLER);
  return [
    ...classes.map((gatewayClass): StatusUpdate => [gatewayClasses, gatewayClass, classStatus(gatewayClass, date)]),
    ...managed.map((gateway): StatusUpdate => [gateways, gateway, gatewayStatus(gateway, { lister, date })]),
    ...lister.list(httpRoutes).flatMap((route): readonly StatusUpdate[] => {
      const status = routeStatus(route, managed, { lister, date });
      return status === undefined ? [] : [[httpRoutes, route, status]];
    }),
  ];
}

function* patchStatus(
  { resource }: Pick<Watched<StoredObject>, "resource">,
  object: StoredObject,
  status: object,
): Sync<string | undefined> {
  if (isSame((object as { readonly status?: object }).status ?? {}, status)) return undefined;
  const { namespace = "", name } = object.metadata;
  const target = { resource, namespace, name, subresource: "status" };
  const response = yield* send(patchRequest(target, { dialect: "merge", body: { status } }));
  return isSuccess(response) || response.code === 404 ? undefined : errorMessageOf(response);
}

interface StatusContext {
  readonly lister: Lister;
  readonly date: string;
}

/**
 * Builds conditions from a map of condition type to failure reason. A condition without a failure is true, and its
 * reason is its type.
 */
function conditionsOf(
  object: StoredObject,
  failures: Readonly<Record<string, string | undefined>>,
  { date, previous = [] }: { readonly date: string; readonly previous?: readonly GatewayCondition[] | undefined },
): readonly GatewayCondition[] {
  return Object.entries(failures).map(([type, problem]) => {
    const status = problem === undefined ? "True" : "False";
    const before = previous.find((condition) => condition.type === type);
    return {
      type,
      status,
      reason: problem ?? type,
      message: problem === undefined ? "" : (MESSAGES[problem] ?? ""),
      observedGeneration: object.metadata.generation ?? 1,
      lastTransitionTime: before?.status === status ? before.lastTransitionTime : date,
    };
  });
}

/** Condition messages by reason. The wording is this controller's own. */
const MESSAGES: Readonly<Record<string, string>> = {
  AddressNotAssigned: "the Service kube-system/ingress-controller has no address yet",
  BackendNotFound: "a rule names a Service, or a port of one, that is not there",
  InvalidCertificateRef: "a certificateRef names no Secret of type kubernetes.io/tls",
  InvalidKind: "a rule names something that is no Service",
  NoMatchingListenerHostname: "no listener has a hostname in common with this route",
  NoMatchingParent: "the Gateway has no such listener",
  NotAllowedByListeners: "no listener admits routes of this namespace",
  PortUnavailable: "this controller listens on 80 for HTTP and on 443 for HTTPS",
  RefNotPermitted: "a rule names a Service of another namespace, and no ReferenceGrant there allows it",
  UnsupportedProtocol: "this controller speaks HTTP and HTTPS",
};

function classStatus(gatewayClass: GatewayClass, date: string): object {
  return {
    ...gatewayClass.status,
    conditions: conditionsOf(
      gatewayClass,
      { Accepted: undefined },
      { date, previous: gatewayClass.status?.conditions },
    ),
  };
}

interface GatewayStatus {
  readonly conditions?: readonly GatewayCondition[];
  readonly listeners?: readonly { readonly name: string; readonly conditions: readonly GatewayCondition[] }[];
}

function gatewayStatus(gateway: Gateway, { lister, date }: StatusContext): GatewayStatus {
  const previous = (gateway.status ?? {}) as GatewayStatus;
  const { ingress = [] } = lister.get(services, SERVICE)?.status?.loadBalancer ?? {};
  const addresses = ingress.map(({ ip, hostname = "" }) =>
    ip === undefined ? { type: "Hostname", value: hostname } : { type: "IPAddress", value: ip },
  );
  const hasAddress = addresses.length > 0;
  const failures = { Accepted: undefined, Programmed: hasAddress ? undefined : "AddressNotAssigned" };
  return {
    ...(hasAddress ? { addresses } : {}),
    conditions: conditionsOf(gateway, failures, { date, previous: previous.conditions }),
    listeners: gateway.spec.listeners.map((listener) => {
      const { conditions } = previous.listeners?.find(({ name }) => name === listener.name) ?? {};
      return {
        name: listener.name,
        attachedRoutes: countAttachedRoutes(gateway, listener, lister),
        supportedKinds: [{ group: GATEWAY_GROUP, kind: "HTTPRoute" }],
        conditions: conditionsOf(gateway, listenerFailures(listener, gateway, lister), { date, previous: conditions }),
      };
    }),
  };
}

function listenerFailures(
  listener: GatewayListener,
  gateway: Gateway,
  lister: Lister,
): Readonly<Record<string, string | undefined>> {
  const isResolved = hasCertificates(listener, gateway, lister);
  const error = listenerRejection(listener);
  return {
    Accepted: error,
    Programmed: error ?? (isResolved ? undefined : "Invalid"),
    ResolvedRefs: isResolved ? undefined : "InvalidCertificateRef",
  };
}

function countAttachedRoutes(gateway: Gateway, listener: GatewayListener, lister: Lister): number {
  return lister.list(httpRoutes).filter((route) =>
    (route.spec.parentRefs ?? []).some((parent) => {
      if (parentOf(route, parent, [gateway]) === undefined) return false;
      const found = listenersFor(route, parent, gateway, lister);
      return typeof found !== "string" && found.includes(listener);
    }),
  ).length;
}

/** One entry for each Gateway of ours; those of other controllers stay. */
function routeStatus(route: HttpRoute, managed: readonly Gateway[], context: StatusContext): object | undefined {
  const previous = route.status?.parents ?? [];
  const parents = (route.spec.parentRefs ?? []).flatMap((parentRef) => {
    const gateway = parentOf(route, parentRef, managed);
    if (gateway === undefined) return [];
    const { conditions } = previous.find((parent) => isSame(parent.parentRef, parentRef)) ?? {};
    const failures = routeFailures(route, parentRef, { gateway, lister: context.lister });
    const updated = conditionsOf(route, failures, { date: context.date, previous: conditions });
    return [{ parentRef, controllerName: CONTROLLER, conditions: updated }];
  });
  const others = previous.filter(({ controllerName }) => controllerName !== CONTROLLER);
  return parents.length + previous.length === 0 ? undefined : { parents: [...others, ...parents] };
}

function routeFailures(
  route: HttpRoute,
  parent: ParentRef,
  { gateway, lister }: { readonly gateway: Gateway; readonly lister: Lister },
): Readonly<Record<string, string | undefined>> {
  const found = listenersFor(route, parent, gateway, lister);
  const rules = route.spec.rules ?? [];
  const problems = rules.flatMap(({ backendRefs = [] }) =>
    backendRefs.map((ref) => backendRefError(route, ref, lister)),
  );
  return {
    Accepted: typeof found === "string" ? found : undefined,
    ResolvedRefs: problems.find((problem) => problem !== undefined),
  };
}
