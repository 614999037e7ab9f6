import { MANIFESTS } from "../../node/os/files/manifest-directory.ts";
import { farewellsOf, settleUntil, type TrafficState } from "../../network/external/traffic.ts";
import { pause, restart, resume, stop, withoutRule, withRule } from "../../foundations/kernel/faults.ts";
import type { Address } from "../../foundations/kernel/process.ts";
import { get, set } from "../../foundations/kernel/sorted-map.ts";
import { post, spawn } from "../../foundations/kernel/advance.ts";
import type { World as Simulation } from "../../foundations/kernel/world.ts";
import { kubeletOf, LAPTOP, outsideAt, runtimeOf } from "../addresses.ts";
import type { Fault, TrafficSpec } from "./fault.ts";
import { open } from "../commands/command.ts";
import { allNodes } from "../boot/clusters.ts";
import { customersSpec } from "./customers.ts";
import { flowSpec } from "./flows.ts";
import { databaseAt } from "../boot/databases.ts";
import { entryPointOf } from "./service-entry-point.ts";
import { NAME_SERVER } from "../boot/names.ts";
import { rebootHost, powerOffHosts } from "./machines.ts";
import { objectAt } from "../queries/objects.ts";
import { programs } from "../commands/programs.ts";
import { skipTime } from "./skip-time.ts";
import { isStoreFault, derivedRuleId, withStoreFault } from "./store-faults.ts";
import { shopCustomersAt, shopCustomersSpec } from "../tea-shop/start-customers.ts";
import { withInput, type World } from "../world.ts";

/** Applies a fault or repair to the world and records it as an input. */
export function inject(world: World, fault: Fault): World {
  if (fault.kind === "command") return open(world, fault.line).world;
  return withInput(world, applyFault(world, fault), { kind: "fault", fault });
}

function applyFault(world: World, fault: Exclude<Fault, { readonly kind: "command" }>): Simulation {
  const { simulation } = world;
  if (isStoreFault(fault)) return withStoreFault(world, fault);
  switch (fault.kind) {
    case "kill":
      return stop(simulation, fault.process, programs);
    case "restart":
      return restart(simulation, fault.process, programs, fault.disk);
    case "pause":
      return pause(simulation, fault.process);
    case "resume":
      return resume(simulation, fault.process);
    case "crash-host":
      return powerOffHosts(simulation, [fault.host]);
    case "boot-host":
      return rebootHost(simulation, fault.host);
    case "cut":
      return withRule(simulation, { ...ruleEndpoints(fault), verdict: { kind: "hold" } });
    case "reject":
      return withRule(simulation, { ...ruleEndpoints(fault), verdict: { kind: "reject" } });
    case "slow":
      return withRule(simulation, {
        ...ruleEndpoints(fault),
        verdict: { kind: "deliver", delayMillis: fault.delayMillis },
      });
    case "heal":
      return heal(simulation, fault.id);
    case "outside":
      return sendTo(simulation, outsideAt(fault.name), { kind: "set-condition", condition: fault.condition });
    case "promote-database":
      return promoteDatabase(world, fault.name);
    case "point-name":
      return pointName(world, fault);
    case "container":
      return changeContainer(world, fault);
    case "node-file":
      return sendTo(simulation, runtimeOf(fault.node), { kind: "host-file", path: fault.path, text: fault.text });
    case "node-load": {
      const { node, memoryBytes, diskBytes } = fault;
      return sendTo(simulation, runtimeOf(node), { kind: "system-load", memoryBytes, diskBytes });
    }
    case "shut-down":
      return shutDown(world, fault.node);
    case "manifest": {
      const { node, file, text } = fault;
      return sendTo(simulation, runtimeOf(node), { kind: "host-file", path: `${MANIFESTS}/${file}`, text });
    }
    case "skip-time":
      return skipTime(world, fault);
    case "traffic":
      return startTraffic(world, fault.client);
    case "shop-customers":
      return spawn(simulation, shopCustomersSpec(world, fault.customers), programs);
    case "shop-pace":
      return sendTo(simulation, shopCustomersAt(fault.name), { kind: "pace", everySeconds: fault.everySeconds });
    case "end-traffic":
      return stop(settleTraffic(world, fault.name), trafficAt(world, fault.name), programs);
  }
}

/** Removes all the network rules of a fault. Its extra rules have the same ID followed by apostrophes. */
function heal(simulation: Simulation, id: string): Simulation {
  const others = simulation.rules.filter((rule) => rule.id.startsWith(derivedRuleId(id))).map((rule) => rule.id);
  return [...others, id].reduce(withoutRule, simulation);
}

/** A database that is not in the topology is left alone, as with other faults. */
function promoteDatabase(world: World, name: string): Simulation {
  const spec = world.topology.databases?.find((database) => database.name === name);
  if (spec === undefined) return world.simulation;
  return sendTo(world.simulation, databaseAt(spec.replica, name), { kind: "promote" });
}

/** If the Service does not exist, the DNS name keeps its old target. */
function pointName(world: World, fault: Extract<Fault, { readonly kind: "point-name" }>): Simulation {
  const entryPoint = entryPointOf(world, fault.to);
  if (entryPoint === undefined) return world.simulation;
  return sendTo(world.simulation, NAME_SERVER, { kind: "point", name: fault.name, door: entryPoint });
}

function ruleEndpoints(fault: { readonly id: string; readonly from: string; readonly to: string }): {
  readonly id: string;
  readonly from: string;
  readonly to: string;
} {
  return { id: fault.id, from: fault.from, to: fault.to };
}

function sendTo(simulation: Simulation, to: Address, message: unknown): Simulation {
  return post(simulation, { from: `${LAPTOP}/fault`, to, message });
}

/** Without graceful shutdown configured in its kubelet, a node powers off immediately. */
function shutDown(world: World, name: string): Simulation {
  const { simulation, topology } = world;
  const spec = topology.nodes.find((node) => node.name === name);
  if ((spec?.kubelet?.shutdownGraceSeconds ?? 0) > 0) return sendTo(simulation, kubeletOf(name), { kind: "shut-down" });
  return powerOffHosts(simulation, [name]);
}

interface PodLocation {
  readonly spec?: { readonly nodeName?: string };
  readonly status?: { readonly podIP?: string };
}

function changeContainer(world: World, fault: Extract<Fault, { readonly kind: "container" }>): Simulation {
  const { namespace, pod, container, change } = fault;
  const found = objectAt(world, { plural: "pods", namespace, name: pod }) as PodLocation | undefined;
  const node = found?.spec?.nodeName;
  if (node === undefined) return world.simulation;
  const message = { kind: "disturb", namespace, pod, ...(container === undefined ? {} : { container }), change };
  return sendTo(world.simulation, runtimeOf(node), message);
}

function startTraffic(world: World, client: TrafficSpec): Simulation {
  if ("ip" in client.to) return spawn(world.simulation, customersSpec(client), programs);
  const spec = flowSpec(world.topology, client, addressFor(world, client));
  const earlier = get(world.simulation.residents, spec.address);
  let { simulation } = world;
  for (const effect of earlier?.program === "traffic" ? farewellsOf(earlier.state as TrafficState) : [])
    if (effect.kind === "send")
      simulation = post(simulation, { from: spec.address, to: effect.to, message: effect.message });
  return spawn(simulation, spec, programs);
}

/** Brings a client's request statistics up to the current time, before it is stopped. */
function settleTraffic(world: World, name: string): Simulation {
  const address = trafficAt(world, name);
  const resident = get(world.simulation.residents, address);
  if (resident?.program !== "traffic") return world.simulation;
  const state = settleUntil(resident.state as TrafficState, world.simulation.now);
  return { ...world.simulation, residents: set(world.simulation.residents, address, { ...resident, state }) };
}

function addressFor(world: World, client: TrafficSpec): string {
  if ("service" in client.to) return serviceAddress(world, client, client.to.service);
  return "pod" in client.to ? podAddress(world, client, client.to.pod) : "";
}

function serviceAddress(world: World, client: TrafficSpec, service: string): string {
  const found = objectAt(world, { plural: "services", ...splitKey(service) }) as
    | { readonly spec?: { readonly clusterIP?: string } }
    | undefined;
  return `${found?.spec?.clusterIP ?? ""}:${client.exchange.port}`;
}

function podAddress(world: World, client: TrafficSpec, pod: string): string {
  const found = objectAt(world, { plural: "pods", ...splitKey(pod) }) as PodLocation | undefined;
  return `${found?.status?.podIP ?? ""}:${client.exchange.port}`;
}

function splitKey(key: string): { readonly namespace: string; readonly name: string } {
  const slash = key.indexOf("/");
  return slash < 0
    ? { namespace: "default", name: key }
    : { namespace: key.slice(0, slash), name: key.slice(slash + 1) };
}

/** Returns the address of the traffic client with this name. */
export function trafficAt(world: World, name: string): Address {
  for (const host of [...allNodes(world.topology).map((node) => node.name), "internet"]) {
    const address = `${host}/traffic-${name}`;
    if (get(world.simulation.residents, address) !== undefined) return address;
  }
  return `${world.topology.nodes[0]?.name ?? ""}/traffic-${name}`;
}
