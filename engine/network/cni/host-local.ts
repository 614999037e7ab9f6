// The `host-local` IPAM plugin. It allocates addresses from ranges, and reserves each with a file named after it.
// Follows containernetworking/plugins plugins/ipam/host-local. Not modelled: IPv6, `resolvConf`, `dataDir`.
import { formatIpv4, parseCidr, parseIpv4, sizeOf } from "../stack/address.ts";
import { isWithin } from "../stack/routing.ts";
import type { Address, CniCall, Config, CniHost, CniOutcome, Range, Route } from "./call.ts";

/** A range of addresses and its gateway, as 32-bit numbers. */
interface Pool {
  readonly first: number;
  readonly last: number;
  readonly gateway: number;
  readonly prefixLength: number;
}

export function hostLocal(host: CniHost, call: CniCall): CniOutcome {
  const refusal = configProblem(call.config);
  if (refusal !== undefined) return { host, refusal };
  const ranges = rangesOf(call.config);
  const sets: (readonly Pool[])[] = [];
  for (const [index, set] of ranges.entries()) {
    if (set.length === 0) return { host, refusal: `invalid range set ${index}: empty range set` };
    const pools = set.map(poolOf);
    const error = pools.find((pool) => typeof pool === "string");
    if (error !== undefined) return { host, refusal: error.replace("%d", String(index)) };
    sets.push(pools as readonly Pool[]);
  }
  return call.verb === "DEL" ? { host: releaseAddresses(host, call), result: {} } : reserve(host, call, sets);
}

/** Returns the plugin's error for a malformed IPAM configuration. */
function configProblem(config: Config): string | undefined {
  const { ranges = [], routes = [], subnet } = config.ipam ?? {};
  const typeError = (field: string, type: string): string =>
    `json: cannot unmarshal object into Go struct field IPAMConfig.ipam.${field} of type ${type}`;
  if (!Array.isArray(routes)) return typeError("routes", "[]*types.Route");
  if (!Array.isArray(ranges)) return typeError("ranges", "[]allocator.RangeSet");
  if (!ranges.every(Array.isArray)) return typeError("ranges", "allocator.RangeSet");
  const invalidRoute = (routes as readonly Partial<Route>[]).find(({ dst = "" }) => parseCidr(dst) === undefined);
  if (invalidRoute !== undefined) return `invalid CIDR address: ${invalidRoute.dst ?? "<nil>"}`;
  return ranges.length === 0 && subnet === undefined ? "no IP ranges specified" : undefined;
}

/** An old-style single range comes first. */
function rangesOf({ ipam = {} }: Config): readonly (readonly Range[])[] {
  return [...(ipam.subnet === undefined ? [] : [[ipam]]), ...(ipam.ranges ?? [])];
}

/**
 * Parses a range, or returns an error in which `%d` is the index of its set. Source: backend/allocator/range.go,
 * Canonicalize.
 */
function poolOf({ subnet, rangeStart, rangeEnd, gateway }: Range): Pool | string {
  if (subnet === undefined) return "invalid range set %d: IP <nil> not v4 nor v6";
  const cidr = parseCidr(subnet);
  if (subnet.includes(":")) return `not simulated: IPv6`;
  if (cidr === undefined) return `invalid CIDR address: ${subnet}`;
  const { first, prefixLength } = cidr;
  if (prefixLength > 30) return `invalid range set %d: Network ${subnet} too small to allocate from`;
  const networkAddress = formatIpv4(first);
  if (!subnet.startsWith(`${networkAddress}/`))
    return `invalid range set %d: Network has host bits set. For a subnet mask of length ${prefixLength} the network address is ${networkAddress}`;
  const outside = Object.entries({ RangeStart: rangeStart, RangeEnd: rangeEnd, gateway }).find(
    ([, ip]) => ip !== undefined && !isWithin(subnet, ip),
  );
  if (outside !== undefined) return `invalid range set %d: ${outside[0]} ${outside[1] ?? ""} not in network ${subnet}`;
  const numberOf = (ip: string | undefined, fallback: number): number => parseIpv4(ip ?? "") ?? fallback;
  const last = first + sizeOf(cidr) - 2;
  return {
    first: numberOf(rangeStart, first + 1),
    last: numberOf(rangeEnd, last),
    gateway: numberOf(gateway, first + 1),
    prefixLength,
  };
}

/** Reserves one address from each range set. */
function reserve(start: CniHost, call: CniCall, sets: readonly (readonly Pool[])[]): CniOutcome {
  let host = start;
  const ips: Address[] = [];
  for (const [index, pools] of sets.entries()) {
    const found = pickAddress(host, call, { pools, index });
    if ("problem" in found)
      return {
        host: index === 0 ? host : releaseAddresses(host, call),
        refusal: `failed to allocate for range ${index}: ${found.problem}`,
      };
    const { pool, ip } = found;
    const directory = `${call.config.name ?? ""}/`;
    const files = {
      [directory + ip]: reservationOwner(call),
      [`${directory}last_reserved_ip.${index}`]: ip,
      [`${directory}lock`]: "",
    };
    host = { ...host, reservations: { ...host.reservations, ...files } };
    ips.push({ address: `${ip}/${pool.prefixLength}`, gateway: formatIpv4(pool.gateway) });
  }
  const { routes } = call.config.ipam ?? {};
  return { host, result: { ips, ...(routes === undefined ? {} : { routes }) } };
}

/** The content of a reservation file. Source: backend/disk/backend.go. */
function reservationOwner({ container, interface: name }: CniCall): string {
  return `${container}\r\n${name}`;
}

interface RangeSet {
  readonly pools: readonly Pool[];
  readonly index: number;
}

type Allocation = { readonly pool: Pool; readonly ip: string } | { readonly problem: string };

/**
 * Picks the requested address, or else the next free one after the last allocation. Source:
 * backend/allocator/allocator.go, Get.
 */
function pickAddress({ reservations }: CniHost, call: CniCall, { pools, index }: RangeSet): Allocation {
  const directory = `${call.config.name ?? ""}/`;
  const isFree = (ip: string): boolean => reservations[directory + ip] === undefined;
  const poolWith = (ip: string): Pool | undefined => {
    const number = parseIpv4(ip) ?? -1;
    return pools.find(({ first, last, gateway }) => number >= first && number <= last && number !== gateway);
  };
  const text = pools.map(({ first, last }) => `${formatIpv4(first)}-${formatIpv4(last)}`).join(",");
  if (call.ip !== undefined) {
    const pool = poolWith(call.ip);
    if (pool !== undefined && isFree(call.ip)) return { pool, ip: call.ip };
    return { problem: `requested IP address ${call.ip} is not available in range set ${text}` };
  }
  const existing = Object.entries(reservations)
    .filter(([path, owner]) => path.startsWith(directory) && owner === reservationOwner(call))
    .map(([path]) => path.slice(directory.length))
    .find((ip) => poolWith(ip) !== undefined);
  if (existing !== undefined)
    return { problem: `${existing} has been allocated to ${call.container}, duplicate allocation is not allowed` };
  const latest = reservations[`${directory}last_reserved_ip.${index}`] ?? "";
  // The search passes only gateways and reserved addresses, so the size of a range does not matter.
  for (const pool of poolsAfter(pools, poolWith(latest), parseIpv4(latest) ?? 0))
    for (let number = pool.first; number <= pool.last; number++)
      if (number !== pool.gateway && isFree(formatIpv4(number))) return { pool, ip: formatIpv4(number) };
  return { problem: `no IP addresses available in range set: ${text}` };
}

/** The pools in the order of a search that starts after an address of `current`, and wraps around. */
function poolsAfter(pools: readonly Pool[], current: Pool | undefined, address: number): readonly Pool[] {
  if (current === undefined) return pools;
  const at = pools.indexOf(current);
  return [{ ...current, first: address + 1 }, ...pools.slice(at + 1), ...pools.slice(0, at + 1)];
}

/** Deletes the container's reservations. */
function releaseAddresses(host: CniHost, call: CniCall): CniHost {
  const directory = `${call.config.name ?? ""}/`;
  const remaining = Object.entries(host.reservations).filter(
    ([path, text]) => !path.startsWith(directory) || text !== reservationOwner(call),
  );
  return { ...host, reservations: Object.fromEntries(remaining) };
}
