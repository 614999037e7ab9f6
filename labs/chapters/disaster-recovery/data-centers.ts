import { boot, type Millis, type Topology, trace, type World } from "@workbook/engine";
import { SECOND } from "../../authoring/small-world.ts";
import { advance, exec, inject } from "../../checks/unrecorded.ts";

/** Builds worlds in which one etcd cluster spans three data centers in two cities. */

/** The number of etcd members in each data center. */
export type EtcdPlacement = readonly [first: number, second: number, third: number];

/** No data center holds a majority of the five members. */
export const DEFAULT_PLACEMENT: EtcdPlacement = [2, 2, 1];

interface Latencies {
  /** The round-trip time between the cities. */
  readonly lineMillis: Millis;
  /** The duration of an fsync. */
  readonly diskMillis: Millis;
}

/** Values chosen for the book: a few thousand kilometers of fiber, and a good SSD. */
const DEFAULT_LATENCIES: Latencies = { lineMillis: 30, diskMillis: 2 };

/** Returns the member names of each data center, numbered from `etcd-1` across all of them. */
function membersIn(placement: EtcdPlacement): readonly (readonly string[])[] {
  let number = 0;
  return placement.map((count) => Array.from({ length: count }, () => `etcd-${(number += 1)}`));
}

/** The API server belongs to no site, because a real cluster has one in each data center. */
function topologyOf(placement: EtcdPlacement, { lineMillis, diskMillis }: Latencies = DEFAULT_LATENCIES): Topology {
  const [first = [], second = [], third = []] = membersIn(placement);
  return {
    nodes: [{ name: "worker-1" }],
    etcd: { members: [...first, ...second, ...third], fsyncMillis: diskMillis },
    sites: [
      { name: "centre-1", city: "a", hosts: first },
      { name: "centre-2", city: "a", hosts: second },
      { name: "centre-3", city: "b", hosts: third },
    ],
    links: [
      { between: ["centre-1", "centre-3"], roundTripMillis: lineMillis },
      { between: ["centre-2", "centre-3"], roundTripMillis: lineMillis },
    ],
  };
}

/** Boots the topology with only what API writes need: no nodes and no idle controllers. */
export function bootDataCenters(
  placement: EtcdPlacement = DEFAULT_PLACEMENT,
  latencies: Latencies = DEFAULT_LATENCIES,
): World {
  const minimal = { nodes: [], controllers: ["service-account"], bootstrap: "minimal" } as const;
  return boot({ ...topologyOf(placement, latencies), ...minimal }, { seed: 4 });
}

/** Long enough to detect a failed leader and elect another. */
const ELECTION_MILLIS = 10 * SECOND;

export function withoutDataCenter(world: World, site: string): World {
  return advance(inject(world, { kind: "crash-site", site }), { for: ELECTION_MILLIS });
}

export function withoutCity(world: World, city: string): World {
  return advance(inject(world, { kind: "crash-city", city }), { for: ELECTION_MILLIS });
}

export function acceptsWrites(world: World): boolean {
  return exec(world, "kubectl create configmap probe").exitCode === 0;
}

/** Returns the latest leader in the trace, or "" if none was elected. */
export function leaderOf(world: World): string {
  const line = trace(world).findLast(({ reason }) => reason === "EtcdLeads");
  return String(line?.facts?.["member"] ?? "");
}

export function endpointsFlag(...members: readonly string[]): string {
  return `--endpoints=${members.map((member) => `https://${member}:2379`).join(",")}`;
}

export function moveLeaderTo(world: World, member: string): World {
  const lines = exec(world, "etcdctl member list").stdout.trim().split("\n");
  const members = lines.map((line) => line.split(", "));
  const id = members.find(([, , name]) => name === member)?.[0] ?? "";
  const allEndpoints = endpointsFlag(...members.flatMap(([, , name]) => name ?? []));
  return advance(exec(world, `etcdctl move-leader ${id} ${allEndpoints}`).world, { for: SECOND });
}

/** The round trip between etcdctl and a member. */
export const CLIENT_MILLIS: Millis = 2;

/** Measures the leader's write latency, excluding the client's round trip. */
export function writeMillis(world: World): Millis {
  const done = exec(world, `etcdctl put key value ${endpointsFlag(leaderOf(world))}`);
  return done.world.simulation.now - world.simulation.now - CLIENT_MILLIS;
}
