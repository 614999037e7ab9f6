// Conditions about the packets of a ping. They read the trace, so a reply from the wrong host, or one that needs address translation, does not count.
import { objectsIn, type TraceLine, type World } from "@workbook/engine";
import { podOn } from "./node-commands.ts";
import { fork } from "../fork.ts";
import { type Condition, outputOf, valuesAt } from "../goals.ts";
import { type Fact, joinFacts, phrase } from "../../model/phrase.ts";
import { addressOf, firstOf, commandAt } from "./connections.ts";
import { adopt, keepStepsLeadingTo, type Logged, withLog } from "../step-log.ts";

/** The result of one ping. `from` and `to` are the names of hosts or Pods. */
export interface Ping {
  readonly from: string;
  readonly to: string;
  /** The facts of its hops. */
  readonly hops: readonly NonNullable<TraceLine["facts"]>[];
  readonly printed: string;
  /** The world after the ping. */
  readonly world: World;
}

export type PingCheck = (ping: Ping) => Fact | undefined;

function sendPing(world: World, command: string, ends: Pick<Ping, "from" | "to">): Ping {
  const { lines, outputs, world: later } = fork(world, [command]);
  const hops = lines.flatMap(({ reason, facts }) => (reason === "PacketPassed" ? [facts ?? {}] : []));
  return { ...ends, hops, world: later, printed: `${outputs[0]?.stdout}${outputs[0]?.stderr}` };
}

/** Computes a value once for each world. */
export function memoizeByWorld<Value>(compute: (world: World) => Value): (world: World) => Value {
  const cache = new WeakMap<World, Logged<Value>>();
  return (world) => {
    const result = cache.get(world) ?? withLog(() => compute(world));
    cache.set(world, result);
    return adopt(result);
  };
}

/** The addresses of a host, which is a network namespace of worker-1, with their prefix lengths. */
export function addressesOf(world: World, host: string, device = "eth0"): readonly string[] {
  return outputOf(world, [`ssh worker-1 ip -n ${host} -br addr show ${device}`]).match(/[\d.]+\/\d+/g) ?? [];
}

/** Pings between two endpoints, in the notation of connections.ts. A destination that is not a Pod needs `address`. */
export function pingBetween(world: World, from: string, to: string, address?: string): Ping {
  const [source = "", target = ""] = [from, to].map((end) => end.replace(/.*[/:]/, ""));
  const command = commandAt(from, `ping -c 1 -W 4 ${address ?? addressOf(world, to)}`);
  return sendPing(world, command, { from: source, to: target });
}

export function hostPing(world: World, from: string, to: string, target: string): Ping {
  return sendPing(world, `ssh worker-1 ip netns exec ${from} ping -c 1 -W 4 ${target}`, { from, to });
}

export function podPing(world: World, from: string, to: string, target: string = podIp(world, to)): Ping {
  return sendPing(world, `kubectl exec ${from} -- ping -c 1 -W 4 ${target}`, { from, to });
}

/** Like `podPing`, but with the packets of an attempt to open a TCP connection. */
export function podConnection(world: World, from: string, to: string): Ping {
  return sendPing(world, `kubectl exec ${from} -- nc -z -w 1 ${podIp(world, to)} 80`, { from, to });
}

function podIp(world: World, name: string): string {
  const pod = objectsIn(world, { plural: "pods", namespace: "default" }).find(({ metadata }) => metadata.name === name);
  return String(valuesAt(pod, "status.podIP")[0] ?? "");
}

/** The world with a Pod on each node that the learner has not seen, named `new-on-NODE`. */
export function withNewPods(world: World, nodes: readonly string[]): World {
  const command = nodes.map((node) => podOn(node, `new-on-${node}`)).join("; ");
  return fork(world, [command, "sleep 10"]).world;
}

/** Requires that every ping passes every judge, and reports the first problem. */
export function allPings(
  reason: string,
  pings: (world: World) => readonly Ping[],
  ...judges: readonly PingCheck[]
): Condition {
  const inWorld = (world: World): Fact | undefined =>
    firstOf(pings(world), (ping) => {
      const found = firstOf(judges, (judge) => judge(ping));
      if (found !== undefined) keepStepsLeadingTo(ping.world);
      return found;
    });
  return { reason, inWorld };
}

function findDelivery({ hops }: Ping, at: string, kind: string): Ping["hops"][number] | undefined {
  return hops.find((hop) => hop["at"] === at && hop["kind"] === kind && hop["decision"] === "delivered");
}

/** The request reaches its destination, and the reply comes back. */
export const getsReply: PingCheck = (ping) => {
  const { from, to } = ping;
  if (findDelivery(ping, to, "echo-request") === undefined) return phrase("ping-lost", { from, to });
  return findDelivery(ping, from, "echo-reply") === undefined ? phrase("reply-lost", { to, from }) : undefined;
};

export const untranslated: PingCheck = ({ hops, from }) => {
  const hop = hops.find(({ decision }) => decision === "translated");
  return hop && phrase("ping-translated", { at: String(hop["at"]), from });
};

const INITIAL_TTL = 64;

/** The request and the reply each pass exactly `count` routers. */
export function throughRouters(count: number): PingCheck {
  return (ping) => {
    const deliveries = [findDelivery(ping, ping.to, "echo-request"), findDelivery(ping, ping.from, "echo-reply")];
    const wrongCount = deliveries
      .map((hop) => INITIAL_TTL - Number(hop?.["ttl"] ?? INITIAL_TTL - count))
      .find((routers) => routers !== count);
    if (wrongCount === undefined) return undefined;
    return phrase("ping-ttl", { from: ping.from, to: ping.to, ttl: INITIAL_TTL - wrongCount });
  };
}

/** Returns the outer headers of a ping's VXLAN packets, as `PORT VNI`. */
export function tunnelsOf({ hops }: Ping): readonly string[] {
  const matches = hops.map(({ packet }) => /\.(\d+): VXLAN, .* vni (\d+)/.exec(String(packet)));
  return [...new Set(matches.flatMap((match) => (match === null ? [] : `${match[1]} ${match[2]}`)))];
}

export const notTunneled: PingCheck = (ping) =>
  tunnelsOf(ping).length === 0 ? undefined : phrase("ping-tunneled", { from: ping.from, to: ping.to });

export function describeHostAddresses(host: string, addresses: readonly string[]): Fact {
  if (addresses.length === 0) return phrase("has-no-address", { host });
  return phrase("has-addresses", {
    host,
    addresses: joinFacts("both", addresses),
  });
}

/** A host's interface has exactly this address. */
export function hasAddress(reason: string, host: string, address: string, device = "eth0"): Condition {
  const inWorld = (world: World): Fact | undefined => {
    const found = addressesOf(world, host, device);
    return found.join() === address ? undefined : describeHostAddresses(host, found);
  };
  return { reason, inWorld };
}
