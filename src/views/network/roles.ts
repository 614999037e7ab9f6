import type { ExchangeView, NetworkView } from "@workbook/engine";

/** Hosts that the engine adds on the way into the cluster. */
const NAMES: Readonly<Record<string, string>> = { visitor: "client", balancer: "load balancer" };

/**
 * One simulated host is the nodes' router, the learner's machine and the DNS servers outside the cluster. It is named after the part that it plays in an exchange.
 */
export function withRoles(view: NetworkView, exchange: ExchangeView | undefined): NetworkView {
  const hops = exchange?.hops ?? [];
  const isServer = hops.some(
    ({ namespace, step, after }) => namespace === "gateway" && step === "process" && after.destination.endsWith(":53"),
  );
  const gateway = hops[0]?.namespace === "gateway" ? "your machine" : isServer ? "DNS server" : "gateway";
  const names = new Map(Object.entries({ ...NAMES, gateway }));
  const hosts = view.hosts.map((host) => {
    const name = host.isNode ? undefined : names.get(host.name);
    if (name === undefined) return host;
    return { ...host, namespaces: host.namespaces.map((one) => (one.kind === "root" ? { ...one, name } : one)) };
  });
  return { ...view, hosts };
}
