// Reads what a lab's options add to the journey drawing's map: a subnet, routes, the results of test commands,
// firewalls and tables. A place is a Pod, node or router on that map, and a wire is a line between two places.
import {
  contains,
  exec,
  formatIpv4,
  type NamespaceView,
  parseCidr,
  parseIpv4,
  sizeOf,
  type World,
} from "@workbook/engine";
import type { AnnotatedJourney, Subnet } from "./annotations.ts";
import type { Journey, JourneyOptions, Wire } from "./journey.ts";
import { tableOf } from "./read-tables.ts";
import { ownerOf } from "./recognize.ts";

export function readExtras(
  worlds: Readonly<Record<"before" | "after", World>>,
  { subnetOf, routesTo, tests = [], walls = [], tables = [] }: JourneyOptions,
  journey: Journey,
  namespaces: readonly NamespaceView[],
): Omit<AnnotatedJourney, keyof Journey> {
  const succeeds = ({ command }: { readonly command: string }): boolean => exec(worlds.after, command).exitCode === 0;
  const isOnMap = (wire: Wire): boolean => wire.every((end) => journey.places.some(({ id }) => id === end));
  return {
    ...(subnetOf !== undefined && { subnet: subnetAround(subnetOf, namespaces, journey) }),
    ...(routesTo !== undefined && { routes: routesToward(routesTo, namespaces).filter(isOnMap) }),
    passed: tests.map(succeeds),
    // A wall is a firewall rule. It stands if its command, which looks for that rule, succeeds.
    standing: walls.map(succeeds),
    // A table shows an entry, such as a route, as it is before and after the run.
    tables: tables.map((table) => tableOf(table, worlds, journey.places, namespaces)),
  };
}

/** Describes the subnet of the place `name`, with the places whose addresses are in it. */
function subnetAround(name: string, namespaces: readonly NamespaceView[], { places }: Journey): Subnet {
  const owner = namespaces.find((namespace) => namespace.name === name);
  const connected = owner?.interfaces.find(({ link }) => link !== undefined);
  const cidr = parseCidr(connected?.addresses[0] ?? "");
  if (cidr === undefined) throw new Error(`subnetOf needs a place with an address; "${name}" is not one`);
  const members = places.filter(({ address }) => {
    const ip = parseIpv4(address);
    return ip !== undefined && contains(cidr, ip);
  });
  const range = `${formatIpv4(cidr.first)} – ${formatIpv4(cidr.first + sizeOf(cidr) - 1)}`;
  return { prefix: cidr.prefixLength, range, members: members.map(({ id }) => id) };
}

/** Returns a wire from each namespace that has a route to `address` to each next hop of that route. */
function routesToward(address: string, namespaces: readonly NamespaceView[]): readonly Wire[] {
  return namespaces.flatMap(({ id, routes }) => {
    const route = routes.find((text) => text.startsWith(`${address} `)) ?? "";
    // `ip route` prints "via ADDRESS" for each of a route's gateways.
    const gateways = route.match(/(?<=via )\S+/g) ?? [];
    const nextHops = gateways.flatMap((ip) => ownerOf(ip, namespaces) ?? []);
    return nextHops.map((next): Wire => [id, next.id]);
  });
}
