// A container's stub resolver. A name with fewer than ndots dots is tried with each search domain first, and then as it
// is.
// Follows resolv.conf(5), hosts(5) and getaddrinfo(3) in musl and glibc.
import { type NameAnswer, type NameRecord, outsideGapOf } from "../../../network/stack/resolve.ts";
import { parseIpv4, reverseName } from "../../../network/stack/address.ts";
import { fileAt } from "../files/file-system.ts";
import type { TaskContext } from "../processes/task.ts";
import type { ContainerNetwork, DnsQueryResult } from "../processes/container-network.ts";
import { addressInHosts, HOSTS_PATH, nameInHosts } from "../../../foundations/formats/hosts.ts";

/** What a program needs to resolve names and to connect. */
export interface ClientSite extends Pick<TaskContext, "disk" | "hostname"> {
  readonly inside?: Pick<ContainerNetwork, "ip" | "fetch" | "query"> | undefined;
}

/** The parsed /etc/resolv.conf. */
export interface ResolvConf {
  readonly servers: readonly string[];
  readonly search: readonly string[];
  readonly ndots: number;
}

export function resolvConfOf({ disk }: ClientSite): ResolvConf {
  const lines = (fileAt(disk, "/etc/resolv.conf")?.text ?? "").split("\n").map((line) => line.split(/\s+/));
  const valuesOf = (keyword: string): readonly string[] =>
    lines.filter(([first]) => first === keyword).flatMap((words) => words.slice(1).filter((word) => word !== ""));
  const ndots = valuesOf("options").findLast((option) => option.startsWith("ndots:"));
  // Source: resolv.conf(5): only the last `search` or `domain` line counts, and ndots is 1 by default.
  const [, ...search] = lines.findLast(([first]) => first === "search" || first === "domain") ?? [];
  return {
    servers: valuesOf("nameserver"),
    search: search.filter((word) => word !== ""),
    ndots: Number(ndots?.slice(6) ?? 1),
  };
}

export const LOOPBACK = "127.0.0.1";

export type HostResolution =
  | {
      readonly kind: "address";
      readonly ip: string;
      /** Further addresses of the same name. */
      readonly others?: readonly string[];
      /** From DNS: the canonical name, and then the aliases that led to it. */
      readonly names?: readonly string[];
    }
  /** `bad address`, `Could not resolve host`. */
  | { readonly kind: "unknown" }
  | { readonly kind: "not-simulated"; readonly what: string };

/** The address that a program connects to. */
export function resolve(host: string, context: ClientSite): HostResolution {
  const { inside, hostname } = context;
  const isLoopback = host.toLowerCase() === "localhost" || host === "0.0.0.0" || host.startsWith("127.");
  // Loopback is distinct from the host's own address: it affects node ports and the source address that the server
  // sees.
  if (isLoopback && inside !== undefined) return { kind: "address", ip: LOOPBACK };
  if (parseIpv4(host) !== undefined) return { kind: "address", ip: host };
  if (inside === undefined) return { kind: "unknown" };
  if (host === hostname) return { kind: "address", ip: inside.ip };
  const listed = addressInHosts(fileAt(context.disk, HOSTS_PATH)?.text ?? "", host);
  if (listed !== undefined) return { kind: "address", ip: listed.startsWith("127.") ? LOOPBACK : listed };
  if (inside.query === undefined) return { kind: "not-simulated", what: `the name ${host} from inside a container` };
  return lookUp(host, context);
}

/** The address of a name server that was given by its name or its address. */
export function serverAt(server: string | undefined, context: TaskContext): string | undefined {
  if (server === undefined) return resolvConfOf(context).servers[0] ?? LOOPBACK;
  return parseIpv4(server) === undefined ? addressesOf(server, context)[0] : server;
}

/** All addresses of a name; none if it cannot be resolved. */
export function addressesOf(host: string, context: TaskContext): readonly string[] {
  const found = resolve(host, context);
  // A name outside the cluster is assumed to exist. Its address is a documentation address that never responds.
  if (found.kind === "not-simulated") return ["192.0.2.1"];
  return found.kind === "address" ? [found.ip, ...(found.others ?? [])] : [];
}

/** The address that a client prints. For loopback, that is the address that it was given. */
export function shownIp(host: string, ip: string): string {
  if (host === "localhost") return LOOPBACK;
  return host.startsWith("127.") && parseIpv4(host) !== undefined ? host : ip;
}

/** As getnameinfo(3): the name of an address, or the address if it has none. Undefined if no name server gives an answer. */
export function hostNameOf(ip: string, context: TaskContext): string | undefined {
  const listed = nameInHosts(fileAt(context.disk, HOSTS_PATH)?.text ?? "", ip);
  const { query } = context.inside ?? {};
  if (listed !== undefined || query === undefined) return listed ?? ip;
  const question = { name: reverseName(ip), type: "PTR" } as const;
  const reply = firstReply(resolvConfOf(context).servers, (server) => query(server, question));
  return reply === undefined || reply.code === "SERVFAIL" ? undefined : (reply.records[0]?.value ?? ip);
}

/** The names to query, in order. */
export function candidatesOf(host: string, { search, ndots }: Pick<ResolvConf, "search" | "ndots">): readonly string[] {
  if (host.endsWith(".")) return [host.slice(0, -1)];
  const dots = host.split(".").length - 1;
  const searched = search.map((domain) => `${host}.${domain}`);
  return dots >= ndots ? [host, ...searched] : [...searched, host];
}

function lookUp(host: string, context: ClientSite): HostResolution {
  const conf = resolvConfOf(context);
  const { query } = context.inside ?? {};
  if (query === undefined) return { kind: "unknown" };
  const names = candidatesOf(host, conf);
  // Source: musl src/network/lookup_name.c: a name with at least ndots dots is never searched, and the search
  // goes on only after NXDOMAIN.
  const isMusl = fileAt(context.disk, "/etc/alpine-release") !== undefined;
  for (const name of isMusl && names[0] === host ? [host] : names) {
    const reply = firstReply(conf.servers, (server) => query(server, { name, type: "A" }));
    if (reply === undefined) return { kind: "unknown" };
    const what = outsideGapOf(reply, name);
    if (what !== undefined) return { kind: "not-simulated", what };
    const [ip, ...others] = addressesIn(reply.records);
    if (ip !== undefined) return { kind: "address", ip, others, names: namesIn(reply.records) };
    if (isMusl && reply.code !== "NXDOMAIN") break;
  }
  return { kind: "unknown" };
}

/** Source: resolv.conf(5): up to three servers are tried in order, until one responds. */
function firstReply(servers: readonly string[], query: (server: string) => DnsQueryResult): NameAnswer | undefined {
  for (const server of servers.slice(0, 3)) {
    const reply = query(server);
    if ("records" in reply) return reply;
  }
  return undefined;
}

function addressesIn(records: readonly NameRecord[]): readonly string[] {
  return records.flatMap(({ type, value }) => (type === "A" ? [value] : []));
}

function namesIn(records: readonly NameRecord[]): readonly string[] {
  const namesOf = (wanted: NameRecord["type"]): readonly string[] =>
    records.flatMap(({ type, name }) => (type === wanted ? [name] : []));
  return [...namesOf("A").slice(0, 1), ...namesOf("CNAME")];
}
