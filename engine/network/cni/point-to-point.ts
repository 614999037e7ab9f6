// The `ptp` CNI plugin: a veth pair between container and host, with a host route instead of a bridge.
// Follows containernetworking/plugins plugins/main/ptp.
import { withRows } from "../stack/fabric.ts";
import { addAddress, addRoute, rangeOf, removeRoute } from "../stack/netlink.ts";
import { routeKey } from "../stack/routing.ts";
import { addVethPair, hostVethName, addMasquerade, removeVethPair } from "./veth.ts";
import {
  type Address,
  type CniCall,
  applyChanges,
  type CniHost,
  interfaceAt,
  isRefused,
  missingNamespaceError,
  type CniOutcome,
  type Plugin,
  type CniFailure,
} from "./call.ts";
import { configureInterface, callIpam } from "./ipam.ts";

export const pointToPoint: Plugin = (host, call) => {
  const allocation = callIpam(host, call);
  if (isRefused(allocation)) return allocation;
  if (call.verb === "DEL") return { host: removeVethPair(allocation.host, call), result: {} };
  const { space, config } = call;
  if (space === undefined) return missingNamespaceError(allocation.host, call);
  const withVeth = addVethPair(allocation.host, call, space);
  if ("refusal" in withVeth) return withVeth;
  const { ips = [], routes } = allocation.result;
  const ready = configureInterface(withVeth, { space, device: call.interface }, allocation.result);
  if ("refusal" in ready) return ready;
  return ips.reduce<CniOutcome>(
    (outcome, address) => {
      if (isRefused(outcome)) return outcome;
      const routed = addPointToPointRoutes(outcome.host, call, address);
      if ("refusal" in routed) return routed;
      return { ...outcome, host: config.ipMasq === true ? addMasquerade(routed, call, address.address) : routed };
    },
    {
      host: ready,
      result: {
        interfaces: [
          interfaceAt(ready, { space: ready.machine, device: hostVethName(call) }),
          interfaceAt(ready, { space, device: call.interface }, call.netns),
        ],
        ips: ips.map((entry) => ({ interface: 1, ...entry })),
        ...(routes === undefined ? {} : { routes }),
      },
    },
  );
};

/** Routes even the container's own subnet through the gateway, and adds a host route to the container. */
function addPointToPointRoutes(
  host: CniHost,
  { space = "", interface: device, ...call }: CniCall,
  entry: Address,
): CniHost | CniFailure {
  const [ip, length = ""] = entry.address.split("/");
  const to = rangeOf(ip, Number(length));
  const { gateway: via = "" } = entry;
  const hostDevice = hostVethName({ ...call, space, interface: device });
  const gatewayRoute = { to: `${via}/32`, device, source: ip, by: "boot" } as const;
  return applyChanges(
    host,
    (fabric) => removeRoute(fabric, space, { to }),
    (fabric) => withRows(fabric, space, { table: "routes", rows: { [routeKey(gatewayRoute)]: gatewayRoute } }),
    (fabric) => addRoute(fabric, space, { to, device, via, source: ip }),
    (fabric) => addAddress(fabric, { space: host.machine, device: hostDevice }, { ip: via, prefixLength: 32 }),
    (fabric) => addRoute(fabric, host.machine, { to: `${ip}/32`, device: hostDevice, isOfHost: true }),
    (fabric) => withRows(fabric, host.machine, { table: "settings", rows: { "net.ipv4.ip_forward": "1" } }),
  );
}
