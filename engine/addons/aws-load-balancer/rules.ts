// The rules of an Application Load Balancer's listener. Source: the AWS Load Balancer Controller's Ingress specification.
import type { HTTPIngressPath, Ingress } from "../../api/generated/stored.ts";
import { hasPathPrefix } from "../ingress/routing.ts";

export interface AlbRule extends HTTPIngressPath {
  /** `*` for every host. */
  readonly host: string;
}

/**
 * An ALB tries its rules in order. The controller keeps the order of the hosts, and sorts each host's paths: exact ones,
 * longer prefixes, then the rest. The default backend comes last, and has no path.
 */
export function albRules({ spec: { rules = [], defaultBackend } }: Ingress): readonly AlbRule[] {
  const rank = ({ pathType, path = "" }: HTTPIngressPath): number =>
    ({ Exact: 1e6, Prefix: path.length, ImplementationSpecific: 0 })[pathType];
  const listed = rules.flatMap(({ host = "*", http }) =>
    (http?.paths ?? []).toSorted((a, b) => rank(b) - rank(a)).map((path) => ({ ...path, host })),
  );
  if (defaultBackend === undefined) return listed;
  return [...listed, { host: "*", pathType: "ImplementationSpecific", backend: defaultBackend }];
}

export function matchesAlbRule(
  { host, path = "", pathType }: AlbRule,
  request: { readonly host: string; readonly path: string },
): boolean {
  if (!matchesWildcard(host, request.host)) return false;
  return pathType === "Prefix" ? hasPathPrefix(request.path, path) : path === "" || matchesWildcard(path, request.path);
}

/** `*` stands for any characters. Not modeled: `?`. */
function matchesWildcard(pattern: string, text: string): boolean {
  const [first, ...parts] = pattern.split("*");
  const last = parts.pop();
  if (last === undefined) return text === first;
  let offset = first.length;
  for (const part of parts) offset = text.includes(part, offset) ? text.indexOf(part, offset) + part.length : Infinity;
  return text.startsWith(first) && text.endsWith(last) && offset <= text.length - last.length;
}
