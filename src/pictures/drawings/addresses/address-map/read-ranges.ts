// Reads the address ranges that the address-map drawing marks on its rulers of the address space. The option `ranges`
// chooses routes, or the cluster's ranges. Without it, they are the subnets around the sender, which is the host that
// sends the pings. A range whose `name` is empty is labeled by its kind.
import { objectsIn, parseIpv4, type World } from "@workbook/engine";
import { valuesAt } from "@workbook/labs";
import { listObjects } from "../../reading/lookup.ts";
import type { Sight } from "../../reading/sight.ts";
import type { AddressMapOptions, Host, Range } from "./model.ts";
import { spanOf } from "./parse.ts";
import { findAddress, listNamespaces, type NetworkNamespace, rootNamespaceOf, WANTED_SERVICE } from "./read-hosts.ts";

/** The ranges of other networks, which the lab lists by name. */
export function listTakenRanges({ networks = {} }: AddressMapOptions): readonly Range[] {
  return Object.entries(networks).map(([name, cidr]) => ({ kind: "taken", name, ...spanOf(cidr) }));
}

/** The ranges of the learner's own network. `services` are the Services in the drawing. */
export function listOwnRanges(
  world: World,
  options: AddressMapOptions,
  { sender, services }: { readonly sender: Host; readonly services: readonly Host[] },
  sight: Sight,
): readonly Range[] {
  const namespaces = listNamespaces(world, options.node);
  const own =
    options.pod === undefined
      ? rootNamespaceOf(world, options.node)
      : namespaces.find(({ owner }) => owner === options.pod);
  if (options.ranges === "routes") return listRoutes(own);
  if (options.ranges === "services") return listKnownServiceRanges(world, services, sight);
  if (options.ranges === "table") return listEntries(own);
  if (options.ranges === "cluster")
    return [...listPodCidrs(world), ...listServiceCidrs(world), ...listNodeSubnets(world, options)];
  return listSubnets(world, namespaces, sender, options);
}

/** Each route is named as `ip route` prints it. */
function listEntries(namespace: NetworkNamespace | undefined): readonly Range[] {
  return Object.values(namespace?.routes ?? {}).map(({ to, via, device }) => ({
    kind: "entry",
    name: to === "0.0.0.0/0" ? "default" : to,
    nextHop: via === undefined ? `dev ${device}` : `via ${via}`,
    ...spanOf(to),
  }));
}

function listNodeSubnets(world: World, options: AddressMapOptions): readonly Range[] {
  const address = findAddress(world, options, { name: options.node, icon: "node" });
  return address ? [{ kind: "nodes", name: "", ...spanOf(`${address.text}/${address.prefixLength}`) }] : [];
}

/** Shows as much of the Service CIDR as the learner may know. */
function listKnownServiceRanges(world: World, services: readonly Host[], sight: Sight): readonly Range[] {
  // A lab can cover the Service CIDR until the learner has looked it up.
  if (sight.coverOf("services") !== undefined) return [];
  const cidrs = listServiceCidrs(world);
  // Until the learner has created the Service that the task wants, they must work out where the Service CIDR ends.
  // So only its first address is marked.
  const isServiceMissing = services.includes(WANTED_SERVICE);
  return isServiceMissing ? cidrs.map((range) => ({ ...range, kind: "servicesStart", size: 1 })) : cidrs;
}

/** The destinations of the routes that lead through a gateway. */
function listRoutes(namespace: NetworkNamespace | undefined): readonly Range[] {
  return Object.values(namespace?.routes ?? {})
    .filter(({ via }) => via !== undefined)
    .map(({ to }) => ({ kind: to === "0.0.0.0/0" ? "defaultRoute" : "route", name: "", ...spanOf(to) }));
}

function listServiceCidrs(world: World): readonly Range[] {
  return objectsIn(world, { group: "networking.k8s.io", plural: "servicecidrs" })
    .flatMap((object) => valuesAt(object, "spec.cidrs.0"))
    .map((cidr) => ({ kind: "services", name: "", ...spanOf(String(cidr)) }));
}

/** If the sender is drawn as a node, the nodes' Pod CIDRs. Otherwise a DHCP server's pools, or the sender's own subnet. */
function listSubnets(
  world: World,
  namespaces: readonly NetworkNamespace[],
  sender: Host,
  { podsMin }: AddressMapOptions,
): readonly Range[] {
  const { icon, address } = sender;
  if (icon === "node") return listPodCidrs(world);
  const pools = listDhcpPools(namespaces);
  if (pools.length > 0) return pools;
  if (address === undefined) return [];
  return [
    {
      kind: icon === "pod" && podsMin !== undefined ? "pods" : "subnet",
      name: "",
      ...spanOf(`${address.text}/${address.prefixLength}`),
    },
  ];
}

function listPodCidrs(world: World): readonly Range[] {
  return listObjects(world, "nodes").flatMap(({ metadata: { name }, spec }) =>
    spec?.podCIDR === undefined ? [] : [{ kind: "pods", name, ...spanOf(spec.podCIDR) }],
  );
}

function listDhcpPools(namespaces: readonly NetworkNamespace[]): readonly Range[] {
  return namespaces
    .flatMap(({ dhcp }) => dhcp["server"]?.ranges ?? [])
    .map((pool) => {
      const first = parseIpv4(pool.first) ?? 0;
      const last = parseIpv4(pool.last) ?? 0;
      return { kind: "pool", name: "", first, size: last - first + 1 };
    });
}
