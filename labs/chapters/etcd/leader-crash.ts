// Experiments for the chapter's quiz: what becomes of a write, and who is elected, when the leader of three etcd
// members crashes.
import type { Fault, World } from "@workbook/engine";
import { SECOND } from "../../authoring/small-world.ts";
import { advance, inject, open } from "../../checks/unrecorded.ts";
import { isStored, leaderOf, memberNames, newLeader, withMembers, writeConfigMap } from "./members.ts";

export const MEMBERS: readonly string[] = memberNames(3);

interface Cluster {
  readonly world: World;
  readonly leader: string;
  readonly followers: readonly string[];
}

/** How long a write runs before the crash: enough to reach every connected member, but not for a delayed response. */
export const IN_FLIGHT_MILLIS = 10;

/** Ends a `partition`. */
export const HEAL: Fault = { kind: "heal", id: "cut" };

const RESPONSE_DELAY_MILLIS = 300;

function bootCluster(seed: number): Cluster {
  const world = withMembers(3, seed);
  const leader = leaderOf(world);
  return { world, leader, followers: MEMBERS.filter((name) => name !== leader) };
}

export function crash(member: string): Fault {
  return { kind: "kill", process: `${member}/etcd` };
}

export function partition(from: readonly string[], to: readonly string[], isOneWay = false): Fault {
  return { kind: "partition", id: "cut", between: [from, to], isOneWay };
}

/**
 * Whether a write is there after the leader's crash. `progress` is how far it had come: to the leader (`leader-only`),
 * or to a majority without a response (`on-majority`). Any other value stands for a confirmed write.
 */
export function writeOutcome(progress: string): "survives" | "lost" {
  const { world, leader, followers } = bootCluster(3);
  const interruptedWrites: Readonly<Record<string, (before: World) => World>> = {
    "leader-only": (before) => startWrite(inject(before, partition([leader], followers))),
    "on-majority": (before) => startWrite(MEMBERS.map(delayResponses).reduce(inject, before)),
  };
  const beforeCrash = interruptedWrites[progress]?.(world) ?? writeConfigMap(world, "flying").world;
  const after = advance([crash(leader), HEAL].reduce(inject, beforeCrash), { for: 20 * SECOND });
  return isStored(after, "flying") ? "survives" : "lost";
}

export function delayResponses(member: string): Fault {
  return { kind: "lag", id: `slow-${member}`, from: member, to: "control-plane", addedMillis: RESPONSE_DELAY_MILLIS };
}

function startWrite(world: World): World {
  return advance(open(world, "kubectl create configmap flying").world, { for: IN_FLIGHT_MILLIS });
}

/** Different seeds make different members campaign first. */
const SEEDS = [1, 2, 3, 4, 5];

/** Returns which follower is elected when one of them missed a write before the leader crashed. */
export function electionWinner(): "most-recent-log" | "anyone" {
  const upToDateAlwaysWins = SEEDS.every((seed) => {
    const { world, leader, followers } = bootCluster(seed);
    // The API server speaks to one member; the one that is cut off must be the other.
    const attempts = followers.map((lagging) => writeWithoutFollower(world, { leader, lagging }));
    const missed = attempts.find(({ isWritten }) => isWritten);
    if (missed === undefined) return false;
    const after = advance([crash(leader), HEAL].reduce(inject, missed.world), { for: 20 * SECOND });
    return newLeader(missed.world, after)?.member === missed.upToDate;
  });
  return upToDateAlwaysWins ? "most-recent-log" : "anyone";
}

interface MissedWrite {
  readonly world: World;
  readonly isWritten: boolean;
  /** The follower that received the write. */
  readonly upToDate: string;
}

/** Writes while the follower `lagging` is partitioned from the other members. */
function writeWithoutFollower(
  world: World,
  { leader, lagging }: { readonly leader: string; readonly lagging: string },
): MissedWrite {
  const upToDate = MEMBERS.find((name) => name !== leader && name !== lagging) ?? "";
  return { ...writeConfigMap(inject(world, partition([lagging], [leader, upToDate])), "missed"), upToDate };
}
