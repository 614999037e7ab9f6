// Follows the API reference of Ingress v1 and kubernetes.io, Ingress (path types, multiple matches, hostname wildcards); not modeled: resource backends, annotations.
import type { HTTPIngressPath, Ingress, IngressBackend } from "../../api/generated/stored.ts";
import type { Lister } from "../../control-plane/controllers/library/cache.ts";
import { type IngressRequest, type RoutingDecision, hasPathPrefix } from "./routing.ts";
import { byAge, CONTROLLER, ingressClasses, ingresses } from "./kinds.ts";

/** Lists the Ingresses whose class names this controller, oldest first. Those without a class are ignored. */
export function managedIngresses(lister: Lister): readonly Ingress[] {
  return lister
    .list(ingresses)
    .filter(({ spec }) => lister.get(ingressClasses, spec.ingressClassName ?? "")?.spec.controller === CONTROLLER)
    .toSorted(byAge);
}

/**
 * Routes a request by the rules of all Ingresses. Returns undefined if neither a rule nor a default backend applies.
 */
export function routeByIngress(request: IngressRequest, lister: Lister): RoutingDecision | undefined {
  const managed = managedIngresses(lister);
  const rankedRules = managed.flatMap((ingress) =>
    (ingress.spec.rules ?? []).map((rule) => ({ ingress, rule, rank: hostRank(rule.host ?? "", request.host) })),
  );
  // The host decides before any path is looked at. Source: IngressRule.
  const highest = Math.max(0, ...rankedRules.map(({ rank }) => rank));
  const hostRules = rankedRules.filter(({ rank }) => rank === highest && rank > 0);
  const paths = hostRules.flatMap(({ ingress, rule }) => (rule.http?.paths ?? []).map((path) => ({ ingress, path })));
  const best = paths.filter(({ path }) => matchesPath(path, request.path)).toSorted(byPath)[0];
  if (best !== undefined) return backendOf(best.ingress, best.path.backend);
  const fallback = [...hostRules.map(({ ingress }) => ingress), ...managed].find(
    ({ spec }) => spec.defaultBackend !== undefined,
  );
  return fallback?.spec.defaultBackend && backendOf(fallback, fallback.spec.defaultBackend);
}

/** Ranks a rule's host: 3 for an exact match, 2 for a wildcard, 1 for a rule without a host, and 0 for no match. */
function hostRank(rule: string, host: string): number {
  if (rule === "") return 1;
  if (rule === host) return 3;
  return matchesWildcardHost(host, rule) ? 2 : 0;
}

/** `*.foo.com` stands for one label: it covers `bar.foo.com`, neither `foo.com` nor `baz.bar.foo.com`. */
export function matchesWildcardHost(host: string, wildcard: string): boolean {
  return wildcard.startsWith("*.") && host.includes(".") && host.slice(host.indexOf(".")) === wildcard.slice(1);
}

/** ImplementationSpecific is a prefix here, as the API allows. */
function matchesPath({ path = "/", pathType }: HTTPIngressPath, requestPath: string): boolean {
  return pathType === "Exact" ? path === requestPath : hasPathPrefix(requestPath, path === "" ? "/" : path);
}

interface PathCandidate {
  readonly path: HTTPIngressPath;
}

/** The longest path first, then an exact one. */
function byPath({ path: one }: PathCandidate, { path: other }: PathCandidate): number {
  const longer = lengthOf(other) - lengthOf(one);
  return longer === 0 ? Number(other.pathType === "Exact") - Number(one.pathType === "Exact") : longer;
}

function lengthOf({ path = "/", pathType }: HTTPIngressPath): number {
  return pathType === "Exact" ? path.length : path.replace(/\/$/, "").length;
}

function backendOf({ metadata }: Ingress, { service }: IngressBackend): RoutingDecision {
  if (service === undefined) return { kind: "answer", status: 503 };
  return { kind: "service", namespace: metadata.namespace, name: service.name, port: service.port ?? {} };
}
