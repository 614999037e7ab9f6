import type { ExchangeView, NetworkView } from "@workbook/engine";
import { networkViewText } from "../../text/network-view.ts";

/** Hosts that the engine adds on the way into the cluster. */
const ROLES = { visitor: "client", balancer: "balancer" } as const;

/**
 * One simulated host is the nodes' router, the learner's machine and the DNS servers outside the cluster. It is named after the part that it plays in an exchange.
 */
export function withRoles(view: NetworkView, exchange: ExchangeView | undefined): NetworkView {
  const hops = exchange?.hops ?? [];
  const isServer = hops.some(
    ({ namespace, step, after }) => namespace === "gateway" && step === "process" && after.destination.endsWith(":53"),
  );
  const passiveRole = isServer ? "dns" : "gateway";
  const gateway = hops[0]?.namespace === "gateway" ? "laptop" : passiveRole;
  const names = new Map(
    Object.entries({ ...ROLES, gateway } as const).map(([host, role]) => [host, networkViewText[`host.${role}`]()]),
  );
  const hosts = view.hosts.map((host) => {
    const name = host.isNode ? undefined : names.get(host.name);
    if (name === undefined) return host;
    return {
      ...host,
      namespaces: host.namespaces.map((namespace) => (namespace.kind === "root" ? { ...namespace, name } : namespace)),
    };
  });
  return { ...view, hosts };
}
