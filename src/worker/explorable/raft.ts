// Computes the picture and facts of an etcd cluster's Raft state.
import { majorityOf, type RaftMemberView, type RaftView, viewFacts } from "@workbook/engine";
import type { ExplorableRun } from "./run.ts";
import type { PictureResult } from "./picture-source.ts";

export interface RaftPicture extends Pick<RaftView, "members" | "links" | "flights"> {
  /** The index of the last entry that Kubernetes wrote. */
  readonly after: number;
}

export function raftOf({ execution: { world }, beforeAction }: ExplorableRun): PictureResult<RaftPicture> {
  const { members, links, flights } = viewFacts.etcd(world);
  const running = members.filter(({ state }) => state === "running");
  // Counts the running members, including itself, to which a member's link is not cut.
  const countReachable = ({ name }: RaftMemberView): number =>
    running.filter((other) =>
      links.every(
        ({ between, cutBy }) =>
          cutBy.length === 0 || other.name === name || !between.includes(name) || !between.includes(other.name),
      ),
    ).length;
  const [leader] = running.filter(({ role }) => role === "leader").toSorted((a, b) => b.term - a.term);
  const entries = members.flatMap(({ log }) => log);
  const previousEntries = viewFacts.etcd(beforeAction).members.flatMap(({ log }) => log);
  const previousOperations = new Set(previousEntries.map(({ does }) => does));
  const newWrite = entries.findLast(({ does }) => isPut(does, "") && !previousOperations.has(does))?.does;
  const overwritten = previousEntries.find(
    ({ does, index }) =>
      isPut(does, "") &&
      entries.some((entry) => entry.index === index) &&
      entries.every((entry) => entry.does !== does),
  );
  const holders = members.filter(({ log }) => log.some(({ does }) => does === newWrite));
  const endpointIndex = members.indexOf(leader ?? running[0] ?? (members[0] as RaftMemberView));
  return {
    data: {
      members,
      links,
      flights,
      after: Math.max(0, ...entries.filter(({ does }) => isPut(does, "/registry/")).map(({ index }) => index)),
    },
    facts: {
      leader: leader?.name ?? "none",
      term: leader?.term ?? 0,
      quorum: majorityOf(members.length),
      followed: leader === undefined ? 0 : countReachable(leader),
      connected: Math.max(0, ...running.map(countReachable)),
      candidates: running.filter(({ role }) => role.endsWith("candidate")).length,
      copies: holders.length,
      overwritten: overwritten !== undefined,
      leaderHasWrite: newWrite === undefined || holders.some((member) => member === leader),
      // See etcdMemberLocations in the engine.
      endpoint: `https://192.168.64.${201 + endpointIndex}:2379`,
    },
  };
}

function isPut(does: unknown, prefix: string): boolean {
  return typeof does === "string" && does.startsWith(`put ${prefix}`);
}
