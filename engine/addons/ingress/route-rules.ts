// Follows kubernetes-sigs/gateway-api apis/v1/httproute_types.go, HTTPRouteRule: which match comes first. Not modeled: regular expressions, filters other than
// RequestRedirect, timeouts, retries.
import type { Lister } from "../../control-plane/controllers/library/cache.ts";
import { services } from "../../control-plane/controllers/library/watched.ts";
import { type IngressRequest, type RoutingDecision, hasPathPrefix } from "./routing.ts";
import { type BackendRef, byAge, type HttpRoute, httpRoutes, type RouteFilter } from "./kinds.ts";
import type { Gateway, RouteMatch, RouteRule } from "./kinds.ts";
import { hasCertificates, matchesHostname, listenersFor, mayRefer, managedGateways, parentOf } from "./listeners.ts";

interface RuleMatch {
  readonly route: HttpRoute;
  readonly rule: RouteRule;
  /** The match's precedence. Ranks are compared element by element, and the higher wins. */
  readonly rank: readonly number[];
}

/** Routes a request by the HTTPRoutes of all Gateways. Returns undefined if none matches. */
export function routeByGateway(request: IngressRequest, lister: Lister): RoutingDecision | undefined {
  const gateways = managedGateways(lister);
  const routes = lister.list(httpRoutes).toSorted(byAge);
  const best = routes.flatMap((route) => matchingRules(route, { request, gateways, lister })).toSorted(byRank)[0];
  if (best === undefined) return undefined;
  const { route, rule } = best;
  const redirect = rule.filters?.find(({ type }) => type === "RequestRedirect")?.requestRedirect;
  return redirect === undefined
    ? chooseBackend(route, rule.backendRefs ?? [], { request, lister })
    : redirectDecision(request, redirect);
}

interface RoutingContext {
  readonly request: IngressRequest;
  readonly gateways: readonly Gateway[];
  readonly lister: Lister;
}

function byRank({ rank: one }: RuleMatch, { rank: other }: RuleMatch): number {
  const differing = one.findIndex((value, index) => value !== other[index]);
  return differing < 0 ? 0 : (other[differing] ?? 0) - (one[differing] ?? 0);
}

function matchingRules(route: HttpRoute, context: RoutingContext): readonly RuleMatch[] {
  const host = hostRank(route, context);
  if (host === undefined) return [];
  return (route.spec.rules ?? []).flatMap((rule) =>
    (rule.matches ?? [{}])
      .filter((match) => matchesRequest(match, context.request))
      .map((match) => ({ route, rule, rank: [...host, ...rankOf(match)] })),
  );
}

/** A name without a wildcard comes first, then the longest; undefined where the route does not get the request. */
function hostRank(route: HttpRoute, { request, gateways, lister }: RoutingContext): readonly number[] | undefined {
  const protocol = request.isTls ? "HTTPS" : "HTTP";
  const listeners = (route.spec.parentRefs ?? []).flatMap((parent) => {
    const gateway = parentOf(route, parent, gateways);
    const found = gateway === undefined ? [] : listenersFor(route, parent, gateway, lister);
    if (gateway === undefined || typeof found === "string") return [];
    return found.filter((listener) => hasCertificates(listener, gateway, lister));
  });
  const hasListener = listeners.some(
    (listener) =>
      listener.protocol === protocol &&
      (listener.hostname === undefined || matchesHostname(request.host, listener.hostname)),
  );
  const { hostnames = [] } = route.spec;
  const names = hostnames.filter((hostname) => matchesHostname(request.host, hostname));
  if (!hasListener || (hostnames.length > 0 && names.length === 0)) return undefined;
  return [Number(names.includes(request.host)), Math.max(0, ...names.map(({ length }) => length))];
}

function matchesRequest(
  { path, headers = [], queryParams = [], method }: RouteMatch,
  request: IngressRequest,
): boolean {
  const { type = "PathPrefix", value = "/" } = path ?? {};
  const matchesPath =
    type === "Exact" ? request.path === value : type === "PathPrefix" && hasPathPrefix(request.path, value);
  const query = request.query.split("&");
  return (
    matchesPath &&
    (method ?? request.method) === request.method &&
    headers.every((header) => request.headers[header.name.toLowerCase()] === header.value) &&
    queryParams.every((param) => query.includes(`${param.name}=${param.value}`))
  );
}

function rankOf({ path, headers = [], queryParams = [], method }: RouteMatch): readonly number[] {
  const { type, value = "/" } = path ?? {};
  return [Number(type === "Exact"), value.length, Number(method !== undefined), headers.length, queryParams.length];
}

function redirectDecision(
  { host, path, query, isTls }: IngressRequest,
  redirect: NonNullable<RouteFilter["requestRedirect"]>,
): RoutingDecision {
  const { scheme = isTls ? "https" : "http", hostname = host, port, statusCode = 302 } = redirect;
  // HTTPRequestRedirectFilter, Port: the Location header should leave out the scheme's own port.
  const authority = port === undefined || port === (scheme === "https" ? 443 : 80) ? hostname : `${hostname}:${port}`;
  const search = query === "" ? "" : `?${query}`;
  return { kind: "answer", status: statusCode, location: `${scheme}://${authority}${path}${search}` };
}

/** Chooses a backend by weight. An invalid backend results in a 500. Source: HTTPRouteRule, BackendRefs. */
function chooseBackend(
  route: HttpRoute,
  refs: readonly BackendRef[],
  { request, lister }: { readonly request: IngressRequest; readonly lister: Lister },
): RoutingDecision {
  const total = refs.reduce((sum, { weight = 1 }) => sum + weight, 0);
  let remainingWeight = total === 0 ? 0 : request.chance % total;
  const chosen = refs.find(({ weight = 1 }) => {
    remainingWeight -= weight;
    return remainingWeight < 0;
  });
  if (chosen === undefined || backendRefError(route, chosen, lister) !== undefined)
    return { kind: "answer", status: 500 };
  const { name, port = 0, namespace = route.metadata.namespace } = chosen;
  return { kind: "service", namespace, name, port: { number: port } };
}

/** Returns the ResolvedRefs condition's reason for an invalid backend reference. */
export function backendRefError(
  { metadata }: HttpRoute,
  { group = "", kind = "Service", name, namespace = metadata.namespace, port }: BackendRef,
  lister: Lister,
): "InvalidKind" | "RefNotPermitted" | "BackendNotFound" | undefined {
  if (group !== "" || kind !== "Service") return "InvalidKind";
  if (!mayRefer({ kind: "HTTPRoute", namespace: metadata.namespace }, { kind, namespace, name }, lister))
    return "RefNotPermitted";
  const service = lister.get(services, `${namespace ?? ""}/${name}`);
  return service?.spec.ports?.some((servicePort) => servicePort.port === port) === true ? undefined : "BackendNotFound";
}
