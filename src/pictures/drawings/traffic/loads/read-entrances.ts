// Reads how a client outside the cluster gets in, for the loads drawing: through a port of the nodes, or through a load
// balancer, which picks a node.
import { trace, type World } from "@workbook/engine";
import type { PictureOptions, SentOrder } from "@workbook/labs";
import { listObjects } from "../../reading/lookup.ts";
import type { Entrance, Entrances, Entry } from "./model.ts";

type Options = PictureOptions["loads"];

/** The option `paths` has the URLs that the client requests, such as `worker-1:30080/`. */
export function readEntrances(world: World, options: Options): Entrances {
  const namespaces = new Set([options.namespace ?? "default", "default"]);
  const services = [...namespaces].flatMap((namespace) => listObjects(world, "services", namespace));
  const exposed = services.map(({ metadata, spec, status }) => ({
    service: {
      name: metadata.name,
      app: spec.selector?.["app"] ?? "",
      isLocal: spec.externalTrafficPolicy === "Local",
    },
    ports: (spec.ports ?? []).flatMap(({ nodePort }) => nodePort ?? []).map(String),
    balancers: (status.loadBalancer?.ingress ?? []).map(({ ip }) => ip),
  }));
  const calls = Object.keys(options.paths ?? {}).map((url) => destinationOf(world, url, options));
  const calledPorts = calls.flatMap(({ port }) => port ?? []);
  // A Service is drawn with one of its node ports, unless the client calls several.
  const otherPorts = exposed.flatMap(({ ports }) =>
    ports.some((port) => calledPorts.includes(port)) ? [] : ports.slice(0, 1),
  );
  const describe = (kind: "ports" | "balancers", addresses: readonly string[]): readonly Entrance[] =>
    [...new Set(addresses)].map((address) => ({
      address,
      service: exposed.find((one) => one[kind].includes(address))?.service,
    }));
  return {
    nodes: world.topology.nodes.map(({ name }) => name),
    ports: describe("ports", [...calledPorts, ...otherPorts]),
    balancers: describe(
      "balancers",
      calls.flatMap(({ balancer }) => balancer ?? []),
    ),
  };
}

/** A host that is no node is a load balancer. */
function destinationOf({ topology }: World, url: string, { address }: Options): Entry {
  const [host, port = "80"] = (address ?? url.split("/")[0] ?? "").split(":");
  return topology.nodes.some(({ name }) => name === host)
    ? { balancer: undefined, node: host, port }
    : { balancer: host, node: undefined, port: undefined };
}

interface Visit {
  readonly world: World;
  /** The world after the orders. */
  readonly later: World;
  readonly orders: readonly SentOrder[];
}

/** Says for each order how it came in. Only the trace knows which node a load balancer has picked. */
export function readEntries({ world, later, orders }: Visit, entrances: Entrances, options: Options): readonly Entry[] {
  const arrivals = trace(later, world.simulation.trace?.line.id)
    .map(({ facts }) => facts ?? {})
    .filter((hop) => hop["kind"] === "TCP S" && hop["step"] === "in" && entrances.nodes.includes(String(hop["at"])));
  const calls = orders.map(({ path, connection }) => ({ ...destinationOf(world, path, options), connection }));
  return calls.map(({ connection, ...entry }) => {
    const { balancer } = entry;
    const service = entrances.balancers.find(({ address }) => address === balancer)?.service;
    if (service === undefined) return entry;
    const connections = new Set(calls.filter((call) => call.balancer === balancer).map((call) => call.connection));
    const arrival = arrivals.filter((hop) => hop["destination"] === balancer)[[...connections].indexOf(connection)];
    return {
      balancer,
      node: arrival && String(arrival["at"]),
      port: entrances.ports.find((port) => port.service?.name === service.name)?.address,
    };
  });
}
