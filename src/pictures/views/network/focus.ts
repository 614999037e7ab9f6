import type { ExchangeView, HostView, NetworkView } from "@workbook/engine";

/** The hosts and namespaces worth drawing: those that the exchange passes or is addressed to, and others while there is room. */
export function focusOn(
  view: NetworkView,
  exchange: ExchangeView | undefined,
  namespacesMax: number,
  hostNames?: string,
): readonly HostView[] {
  const hops = exchange?.hops ?? [];
  const visited = new Set(hops.filter(({ after }) => after.protocol !== "ARP").map(({ namespace }) => namespace));
  const targets = new Set(hops.map(({ after }) => after.destination.replace(/:\d+$/, "")));
  const isInvolved = ({ id, interfaces }: HostView["namespaces"][number]): boolean =>
    visited.has(id) ||
    hops[0]?.namespace === id ||
    interfaces.some(
      ({ kind, addresses }) =>
        kind !== "dummy" &&
        kind !== "loopback" &&
        addresses.some((address) => targets.has(address.replace(/\/.*/, ""))),
    );
  const hasVirtualNetworking = ({ namespaces }: HostView): boolean =>
    namespaces.some(
      ({ kind, interfaces }) =>
        kind === "named" ||
        (exchange === undefined && kind === "pod") ||
        interfaces.some((device) => device.kind === "vxlan"),
    );
  const chosen = view.hosts.filter(
    (host) =>
      host.namespaces.some(isInvolved) || (hostNames?.split(/, */).includes(host.name) ?? hasVirtualNetworking(host)),
  );
  return (chosen.length > 0 ? chosen : view.hosts.filter(({ isNode }) => isNode)).map((host) => {
    const present = host.namespaces.filter((namespace) => namespace.kind !== "gone" || isInvolved(namespace));
    const needed = present.filter(
      (namespace) => namespace.kind === "root" || namespace.kind === "named" || isInvolved(namespace),
    );
    const spare = present.filter((namespace) => !needed.includes(namespace));
    const extra = spare.filter(({ kind }) => kind === "pod").slice(0, Math.max(0, namespacesMax + 1 - needed.length));
    const shown = present.filter((namespace) => needed.includes(namespace) || extra.includes(namespace));
    const hiddenInterfaces = host.namespaces
      .filter((namespace) => !shown.includes(namespace))
      .flatMap(({ interfaces }) => interfaces);
    const hiddenLinks = new Set(hiddenInterfaces.flatMap(({ kind, link }) => (kind === "veth" ? [link] : [])));
    const namespaces = shown.map((namespace) => ({
      ...namespace,
      interfaces: namespace.interfaces.filter(({ link }) => !hiddenLinks.has(link)),
    }));
    return { ...host, namespaces, moreNamespaces: host.moreNamespaces + present.length - shown.length };
  });
}
