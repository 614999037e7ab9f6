// Tests whether the sender in the address-map drawing, a node or a Pod, reaches a host. Each test runs a command in a
// copy of the cluster. Its result is a `PingTrial`: the `responders` are the hosts that have replied, and if there are
// none, `routedBy` names the machine at which the request was lost.
import { trace, type TraceLine, type World } from "@workbook/engine";
import { hasConnectedTo, listPingTrials, observe, type PingTrial } from "@workbook/labs";
import { worldAfter } from "../../reading/commands.ts";
import type { Address, AddressMapOptions } from "./model.ts";
import { findService } from "./read-hosts.ts";

/** A ping, or a connection with the reason why it has failed. */
export interface Call extends PingTrial {
  readonly error?: string | undefined;
}

interface Destination {
  readonly name: string;
  readonly address: Address;
}

/** Pings a host, or connects to it if the options have a `port`. */
export function callHost(world: World, options: AddressMapOptions, host: Destination): Call | undefined {
  if (options.port !== undefined) return connectTo(world, options, host);
  const ping = sendPing(world, options, host.address);
  if (ping !== undefined) return ping;
  // Without a route, ping sends no packet. A task about routes draws that as a loss.
  const isTaskAboutRoutes = options.ranges === "routes";
  return isTaskAboutRoutes ? lostAt(senderOf(options), host.address) : undefined;
}

/** Opens a TCP connection, and reports it like a ping. */
function connectTo(world: World, options: AddressMapOptions, { name, address }: Destination): Call {
  const sender = senderOf(options);
  const { lines, stderr, exitCode } = runOnSender(world, options, `nc -zv -w 5 ${address.text} ${options.port}`);
  const hasArrived = hasConnectedTo(lines, name);
  if (hasArrived && exitCode === 0)
    return { destination: address.text, route: "", routedBy: sender, responders: [name] };
  // If a Service has the host's address, it has caught the connection.
  const service = findService(world, address);
  if (service !== undefined) return lostAt(service.name, address);
  const error = /^nc: (?:.*: )?(.*)/m.exec(stderr)?.[1];
  // Packets that vanish have left their sender.
  const wasFiltered = error === "timed out";
  return { ...lostAt(hasArrived ? name : wasFiltered ? options.node : sender, address), error };
}

function lostAt(machine: string, destination: Address): PingTrial {
  return { destination: destination.text, route: "", routedBy: machine, responders: [] };
}

/** Undefined if no packet was sent. */
export function sendPing(world: World, options: AddressMapOptions, to: Address): PingTrial | undefined {
  const [ping] = listPingTrials(runOnSender(world, options, `ping -c 1 -W 1 ${to.text}`).lines, senderOf(options));
  return ping;
}

function senderOf({ node, pod }: AddressMapOptions): string {
  return pod ?? node;
}

interface Outcome {
  /** What the command has added to the trace, which is the simulation's log. */
  readonly lines: readonly TraceLine[];
  readonly stderr: string;
  readonly exitCode: number | undefined;
}

function runOnSender(world: World, { node, pod }: AddressMapOptions, command: string): Outcome {
  const shell = pod === undefined ? `ssh ${node}` : `kubectl exec ${pod} --`;
  const withFreshShell = worldAfter(world);
  const { world: afterCommand, stderr, exitCode } = observe(withFreshShell, `${shell} ${command}`);
  const lastLineBeforeCommand = world.simulation.trace?.line.id;
  return { lines: trace(afterCommand, lastLineBeforeCommand), stderr, exitCode };
}
