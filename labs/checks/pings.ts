// Conditions about the packets of a ping. They read the trace, so a reply from the wrong host, or one that needs address translation, does not count.
import { objectsIn, type TraceLine, type World } from "@workbook/engine";
import { podOn } from "../authoring/node-commands.ts";
import { fork } from "./fork.ts";
import { type Condition, outputOf, valuesAt } from "./goals.ts";

/** What happened to one ping. `from` and `to` are the names of hosts or Pods. */
export interface Ping {
  readonly from: string;
  readonly to: string;
  /** The facts of its hops. */
  readonly hops: readonly NonNullable<TraceLine["facts"]>[];
  readonly printed: string;
}

export type Judge = (ping: Ping) => string | undefined;

function sent(world: World, command: string, ends: Pick<Ping, "from" | "to">): Ping {
  const { lines, outputs } = fork(world, [{ command }]);
  const hops = lines.flatMap(({ reason, facts }) => (reason === "PacketPassed" ? [facts ?? {}] : []));
  return { ...ends, hops, printed: `${outputs[0]?.stdout}${outputs[0]?.stderr}` };
}

/** Computes a value once for each world. */
export function once<Value>(compute: (world: World) => Value): (world: World) => Value {
  const known = new WeakMap<World, readonly [Value]>();
  return (world) => {
    const [value] = known.get(world) ?? [compute(world)];
    known.set(world, [value]);
    return value;
  };
}

/** The addresses of a host, which is a network namespace of worker-1, with their prefix lengths. */
export function addressesOf(world: World, host: string, device = "eth0"): readonly string[] {
  return outputOf(world, [`ssh worker-1 ip -n ${host} -br addr show ${device}`]).match(/[\d.]+\/\d+/g) ?? [];
}

export function hostPing(world: World, from: string, to: string, target: string): Ping {
  return sent(world, `ssh worker-1 ip netns exec ${from} ping -c 1 -W 4 ${target}`, { from, to });
}

export function podPing(world: World, from: string, to: string, target: string = podIp(world, to)): Ping {
  return sent(world, `kubectl exec ${from} -- ping -c 1 -W 4 ${target}`, { from, to });
}

function podIp(world: World, name: string): string {
  const pod = objectsIn(world, { plural: "pods", namespace: "default" }).find(({ metadata }) => metadata.name === name);
  return String(valuesAt(pod, "status.podIP")[0] ?? "");
}

/** The world with a Pod on each node that the learner has not seen, named `new-on-NODE`. */
export function withNewPods(world: World, nodes: readonly string[]): World {
  const command = nodes.map((node) => podOn(node, `new-on-${node}`)).join("; ");
  return fork(world, [{ command }, { waitMillis: 10_000 }]).world;
}

/** A ping between new Pods for each pair of nodes. */
export function meshOf(nodes: readonly string[]): (world: World) => readonly Ping[] {
  return once((before) => {
    const world = withNewPods(before, nodes);
    const pods = nodes.map((node) => `new-on-${node}`);
    return pods.flatMap((from, at) => pods.slice(at + 1).map((to) => podPing(world, from, to)));
  });
}

/** The first of the pings that one of the judges objects to. */
export function allPings(
  reason: string,
  pings: (world: World) => readonly Ping[],
  ...judges: readonly Judge[]
): Condition {
  const inWorld = (world: World): string | undefined =>
    pings(world).flatMap((ping) => judges.flatMap((judge) => judge(ping) ?? []))[0];
  return { reason, inWorld };
}

function delivered({ hops }: Ping, at: string, kind: string): Ping["hops"][number] | undefined {
  return hops.find((hop) => hop["at"] === at && hop["kind"] === kind && hop["decision"] === "delivered");
}

/** The request reaches its destination, and the reply comes back. */
export const answered: Judge = (ping) => {
  const { from, to } = ping;
  if (delivered(ping, to, "echo-request") === undefined) return `a ping from ${from} does not reach ${to}`;
  return delivered(ping, from, "echo-reply") === undefined ? `the reply from ${to} does not reach ${from}` : undefined;
};

export const untranslated: Judge = ({ hops, from }) => {
  const hop = hops.find(({ decision }) => decision === "translated");
  return hop && `${hop["at"]} rewrites an address of the ping from ${from}`;
};

/** The request and the reply each pass so many routers. */
export function throughRouters(count: number): Judge {
  return (ping) => {
    const ends = [delivered(ping, ping.to, "echo-request"), delivered(ping, ping.from, "echo-reply")];
    const other = ends.map((hop) => 64 - Number(hop?.["ttl"] ?? 64 - count)).find((passed) => passed !== count);
    return other === undefined ? undefined : `the ping from ${ping.from} to ${ping.to} has a TTL of ${64 - other}`;
  };
}

/** The outer headers of its VXLAN packets, as `port 4789, VNI 42`. */
export function tunnelsOf({ hops }: Ping): readonly string[] {
  const matches = hops.map(({ packet }) => /\.(\d+): VXLAN, .* vni (\d+)/.exec(String(packet)));
  return [...new Set(matches.flatMap((match) => (match === null ? [] : `port ${match[1]}, VNI ${match[2]}`)))];
}

export const unwrapped: Judge = (ping) =>
  tunnelsOf(ping).length === 0 ? undefined : `the ping from ${ping.from} to ${ping.to} uses VXLAN`;

/** A host's interface has exactly this address. */
export function hasAddress(reason: string, host: string, address: string, device = "eth0"): Condition {
  const inWorld = (world: World): string | undefined => {
    const found = addressesOf(world, host, device).join(" and ");
    return found === address ? undefined : `${host} has ${found || "no address"}`;
  };
  return { reason, inWorld };
}
