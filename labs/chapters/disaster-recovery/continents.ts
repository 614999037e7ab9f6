import { boot, type Millis, trace, type World } from "@workbook/engine";
import { advance, inject } from "../../checks/unrecorded.ts";
import { leaderOf } from "./data-centers.ts";
import { SECOND } from "../../authoring/small-world.ts";

/** Tests an election timeout on an etcd cluster with one member on each of three continents. */

/** Source: the task. */
const ROUND_TRIP_MILLIS: Millis = 200;
const STALL_MILLIS: Millis = 1500;
const ELECTION_DEADLINE_MILLIS: Millis = 10 * SECOND;

const MEMBERS = ["etcd-1", "etcd-2", "etcd-3"];
const LINKS = [
  ["europe", "asia"],
  ["europe", "america"],
  ["asia", "america"],
] as const;

function bootCluster(electionMillis: Millis): World {
  const [europe = "", asia = "", america = ""] = MEMBERS;
  return boot(
    {
      nodes: [],
      controllers: ["service-account"],
      bootstrap: "minimal",
      etcd: { members: MEMBERS, electionMillis, heartbeatMillis: Math.floor(electionMillis / 10) },
      sites: [
        { name: "europe", hosts: [europe] },
        { name: "asia", hosts: [asia] },
        { name: "america", hosts: [america] },
      ],
      links: LINKS.map((between) => ({ between, roundTripMillis: ROUND_TRIP_MILLIS })),
    },
    { seed: 4 },
  );
}

/**
 * `restless`: the members never settle on a leader.
 * `nervous`: a brief network stall replaces a healthy leader.
 * `slow`: electing a leader takes too long.
 * `well`: none of these.
 */
type TimeoutOutcome = "restless" | "nervous" | "slow" | "well";

/** Shorter timeouts are not simulated, because the run would consist of elections only. */
const ELECTION_MILLIS_MIN: Millis = 50;
/** Source: etcd 3.6 server/embed/config.go, maxElectionMs: it refuses to start. */
const ELECTION_MILLIS_MAX: Millis = 50_000;

export function testElectionTimeout(electionMillis: Millis): TimeoutOutcome {
  if (electionMillis < ELECTION_MILLIS_MIN) return "restless";
  if (electionMillis > ELECTION_MILLIS_MAX) return "slow";
  const up = advance(bootCluster(electionMillis), { for: ELECTION_DEADLINE_MILLIS });
  if (countTraceLines(up, "EtcdAsksForVotes") > CAMPAIGNS_MAX) return "restless";
  if (leaderOf(up) === "") return "slow";
  const later = STALL_IDS.reduce(stallLinks, up);
  if (countTraceLines(later, "EtcdLeads", up.simulation.now) > 0) return "nervous";
  const dead = inject(later, { kind: "kill", process: `${leaderOf(later)}/etcd` });
  const after = advance(dead, { for: ELECTION_DEADLINE_MILLIS });
  return countTraceLines(after, "EtcdLeads", dead.simulation.now) > 0 ? "well" : "slow";
}

/** In a healthy start, each member campaigns at most once, or twice after a split vote. */
const CAMPAIGNS_MAX = 2 * MEMBERS.length;

function countTraceLines(world: World, wantedReason: string, since: Millis = 0): number {
  return trace(world).filter(({ reason, at }) => reason === wantedReason && at >= since).length;
}

/** The links stall several times, because followers pick a new random timeout each time. */
const STALL_IDS = ["first", "second", "third"];

function stallLinks(world: World, name: string): World {
  const cut = LINKS.reduce(
    (next, between, index) => inject(next, { kind: "cut-sites", id: `${name}-${index}`, between }),
    world,
  );
  const stalled = advance(cut, { for: STALL_MILLIS });
  const healed = LINKS.reduce((next, _, index) => inject(next, { kind: "heal", id: `${name}-${index}` }), stalled);
  return advance(healed, { for: 5 * SECOND });
}
