// Builds the path of an inbound connection: the client, the gateway and a cloud load balancer.
// A passthrough load balancer forwards packets unchanged, and replies bypass it. Source: docs.cloud.google.com,
// External passthrough Network Load Balancer overview, direct server return.
// Cloud load balancers read the readiness of nodes and Pods instead of sending health checks, and only the laptop
// reaches an NLB or ALB.
import { type LoadBalancerCrossing, INTERNET_CLIENT } from "../../../network/stack/load-balancer-crossing.ts";
import type { Device, Fabric, NetNamespace } from "../../../network/stack/fabric.ts";
import { rangeOf } from "../../../network/stack/netlink.ts";
import { isWithin } from "../../../network/stack/routing.ts";
import type { RuntimeState } from "../../state.ts";
import type { Networks } from "../connections/network-state.ts";
import type { ConnectResult, ConnectOptions } from "../connections/connection.ts";
import { connect } from "./connect.ts";
import { gateway, simpleHost, OUTSIDE } from "./remote-hosts.ts";
import { gatewayOf, macOf, NODE_PREFIX, routesOf, SWITCH, routesToPods } from "./node-fabric.ts";

/** Opens a connection from outside the cluster. Without a configured internet client, it comes from the gateway. */
export function connectInbound(state: RuntimeState, networks: Networks, opening: ConnectOptions): ConnectResult {
  if (opening.crossing !== undefined) return connectThroughLoadBalancer(state, networks, opening, opening.crossing);
  const { node, network } = state.settings;
  const visitor = network?.internet?.visitor;
  // The gateway finds an address of the nodes' subnet by ARP. Any other is routed to this node.
  const isOnLink = isWithin(rangeOf(node.ip, NODE_PREFIX), opening.ip);
  const balancer = isOnLink ? undefined : node.ip.replace(/\d+$/, "254");
  const extraFabric: Fabric = {
    spaces: {
      gateway: balancer === undefined ? gateway(state) : withGatewayRoute(gateway(state), opening.ip, balancer),
      ...(balancer === undefined
        ? {}
        : { balancer: withForwardingRoute(simpleHost(balancer, SWITCH), opening.ip, node.ip) }),
      ...(visitor === undefined ? {} : { visitor: simpleHost(visitor, OUTSIDE) }),
    },
  };
  return connect(networks, { ...opening, space: visitor === undefined ? "gateway" : "visitor" }, extraFabric);
}

/** Makes the gateway accept traffic for `ip` and route it through `via`. */
function withGatewayRoute(router: NetNamespace, ip: string, via: string): NetNamespace {
  const { "filter FORWARD": forward = { rules: [] } } = router.chains;
  const rules = [`-d ${ip} -j ACCEPT`, ...forward.rules];
  return {
    ...withForwardingRoute(router, ip, via),
    chains: { ...router.chains, "filter FORWARD": { ...forward, rules } },
  };
}

function withForwardingRoute(space: NetNamespace, ip: string, via: string): NetNamespace {
  const routes = { ...space.routes, ...routesOf({ to: `${ip}/32`, via, device: "eth0", by: "boot" }) };
  return { ...space, routes, settings: { "net.ipv4.ip_forward": "1" } };
}

const INTERNET = "internet";

/** A load balancer with one interface on the internet and one in the nodes' subnet. The cloud's router returns replies for the client to it. */
function connectThroughLoadBalancer(
  state: RuntimeState,
  networks: Networks,
  opening: ConnectOptions,
  crossing: LoadBalancerCrossing,
): ConnectResult {
  const internalIp = state.settings.node.ip.replace(/\d+$/, "254");
  const base = simpleHost(internalIp, SWITCH);
  const publicIps = [gatewayOf(INTERNET_CLIENT), ...(crossing.kind === "own" ? [] : [opening.ip])];
  const eth1: Device = {
    index: 3,
    kind: "ethernet",
    mac: macOf("balancer outside"),
    mtu: 1500,
    isUp: true,
    wire: INTERNET,
    addresses: publicIps.map((ip) => ({ ip, prefixLength: 32 })),
  };
  const toClient = { to: `${INTERNET_CLIENT}/32`, device: "eth1", by: "boot" } as const;
  const balancer: NetNamespace = {
    ...base,
    devices: { ...base.devices, eth1 },
    routes: { ...base.routes, ...routesOf(...routesToPods(state), toClient) },
    settings: { "net.ipv4.ip_forward": "1" },
    listeners: crossing.kind === "accepted" ? { [`tcp ${opening.port}`]: "load balancer" } : {},
    chains: crossing.kind === "translated" ? dnatChains(opening, crossing) : {},
  };
  const spaces = {
    visitor: simpleHost(INTERNET_CLIENT, INTERNET),
    balancer,
    gateway: withGatewayRoute(gateway(state), INTERNET_CLIENT, internalIp),
  };
  return connect(networks, { ...opening, space: crossing.kind === "own" ? "balancer" : "visitor" }, { spaces });
}

function dnatChains(
  { ip, port }: ConnectOptions,
  { target, preservesClient }: Extract<LoadBalancerCrossing, { readonly kind: "translated" }>,
): NetNamespace["chains"] {
  const rule = `-d ${ip}/32 -p tcp -m tcp --dport ${port} -j DNAT --to-destination ${target.ip}:${target.port}`;
  return {
    "nat PREROUTING": { policy: "ACCEPT", rules: [rule] },
    "nat POSTROUTING": { policy: "ACCEPT", rules: preservesClient ? [] : ["-o eth0 -j MASQUERADE"] },
  };
}
