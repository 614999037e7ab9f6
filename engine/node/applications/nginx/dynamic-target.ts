// A `proxy_pass` with variables finds its servers for each request. The behavior and the messages were compared with nginx 1.22.1.
import type { Millis } from "../../../foundations/kernel/process.ts";
import { parseIpv4 } from "../../../network/stack/address.ts";
import type { CachedName } from "../reverse-proxy/pool.ts";
import type { DnsQueryResult } from "../../os/processes/container-network.ts";
import { applyRewrites } from "./rewrite.ts";
import { type DynamicTarget, PEER_DEFAULTS, type ProxyPass, PROXY_URL } from "./upstreams.ts";
import { expandRequestVariables, type Request, substituteVariables } from "./variables.ts";
import { outsideGapOf } from "../../../network/stack/resolve.ts";

export interface NginxResolver {
  readonly query: (server: string, name: string) => DnsQueryResult;
  readonly cache: readonly CachedName[];
  readonly now: Millis;
  /** A random number, because nginx starts at a random one of a name's addresses. */
  readonly random: number;
}

export interface ResolvedProxyTarget {
  readonly proxy: ProxyPass;
  /** The name that was used, for the cache. */
  readonly name?: CachedName;
  /** Why no server is asked: the status, and the text of the error log. */
  readonly error?: { readonly status: number; readonly text: string };
}

export function resolveProxyTarget(
  configured: ProxyPass,
  request: Request,
  resolver: NginxResolver,
): ResolvedProxyTarget {
  const { dynamic } = configured;
  if (dynamic === undefined) return { proxy: configured };
  const failed = (status: number, text: string): ResolvedProxyTarget => ({
    proxy: configured,
    error: { status, text },
  });
  const url = urlOf(dynamic, configured, request);
  const [, scheme, authority = "", uri] = PROXY_URL.exec(url) ?? [];
  if (scheme === undefined) return failed(500, `invalid URL prefix in "${url}"`);
  const proxy = { ...configured, isTls: scheme === "https", authority, uri };
  const upstream = dynamic.upstreams.find(({ name }) => name === authority);
  if (upstream !== undefined) return { proxy: { ...proxy, pool: upstream } };
  const [host, portText = proxy.isTls ? "443" : "80"] = authority.split(":");
  const port = Number(portText);
  if (!Number.isInteger(port) || port < 1 || port > 65_535)
    return failed(500, `invalid port in upstream "${authority}"`);
  const name = lookUp(host, dynamic, resolver);
  if (typeof name === "string") return failed(502, name);
  const first = resolver.random % name.addresses.length;
  const addresses = [...name.addresses.slice(first), ...name.addresses.slice(0, first)];
  // Such a group lasts for one request, so it remembers no failures.
  const peers = addresses.map((ip) => ({ ...PEER_DEFAULTS, name: authority, ip, port, maxFails: 0 }));
  return { proxy: { ...proxy, pool: { ...proxy.pool, name: authority, peers } }, name };
}

function urlOf({ template }: DynamicTarget, { rewrites = [] }: ProxyPass, request: Request): string {
  const path = applyRewrites(rewrites, request) ?? request.path;
  return expandRequestVariables(substituteVariables(template, new Map([["request_uri", request.path]])), {
    ...request,
    path,
  });
}

/** nginx's own resolver reads neither /etc/hosts nor the search domains. */
function lookUp(
  host: string,
  { nameServers, validMillis }: DynamicTarget,
  { cache, now, query }: NginxResolver,
): CachedName | string {
  if (parseIpv4(host) !== undefined) return { host, addresses: [host], until: now };
  if (nameServers.length === 0) return `no resolver defined to resolve ${host}`;
  const cached = cache.find((entry) => entry.host === host && entry.until >= now);
  if (cached !== undefined) return cached;
  for (const server of nameServers) {
    const reply = query(server, host.replace(/\.$/, "").toLowerCase());
    if (!("records" in reply)) continue;
    const gap = outsideGapOf(reply, host);
    if (gap !== undefined) return `workbook: not simulated: ${gap}`;
    const records = reply.records.filter(({ type }) => type === "A");
    const [record] = records;
    if (record === undefined)
      return `${host} could not be resolved (${reply.code === "SERVFAIL" ? "2: Server failure" : "3: Host not found"})`;
    return {
      host,
      addresses: records.map(({ value }) => value),
      until: now + (validMillis ?? record.ttlSeconds * 1000),
    };
  }
  return `${host} could not be resolved (110: Operation timed out)`;
}
