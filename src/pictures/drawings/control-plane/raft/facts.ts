// Summarizes the end of a figure about etcd as named values. The figure's captions and commands refer to them, as in
// "<<leader>> leads in term <<term>>" in docs/book/etcd.mdx.
import { majorityOf, outcomeOf, type RaftMemberView, type RaftView, viewFacts, type World } from "@workbook/engine";
import type { Values } from "../../../../runtime/protocol/explorable.ts";
import type { RecordedRun } from "../../contract.ts";

/** A log entry that writes a key. Its `does` describes it, as in `put stock`. */
type Put = RaftMemberView["log"][number];

/** A client's request reaches its member within this time. */
const ARRIVAL_MILLIS = 50;

export function raftFacts(run: RecordedRun, key: string): Values {
  const { members, links } = viewFacts.etcd(run.execution.world);
  const running = members.filter(({ state }) => state === "running");
  // In a partition, an old leader may not yet know that it has been replaced, so the highest term decides.
  const [leader] = running.filter(({ role }) => role === "leader").toSorted((a, b) => b.term - a.term);
  const countReachableFrom = (member: RaftMemberView): number =>
    running.filter((other) => other === member || !isCut(links, member.name, other.name)).length;
  const logs = logFacts(run, members, leader);
  const { calls } = viewFacts.etcdKey(run.execution.world, key);
  return {
    leader: leader?.name ?? "none",
    term: leader?.term ?? 0,
    quorum: majorityOf(members.length),
    // How many running members the leader reaches, itself included.
    followed: leader === undefined ? 0 : countReachableFrom(leader),
    // The most that any member reaches.
    connected: Math.max(0, ...running.map(countReachableFrom)),
    candidates: running.filter(({ role }) => role === "candidate" || role === "pre-candidate").length,
    ...logs,
    lostTo: (logs.copies === 0 && findUnreachedLeader(run)) || "none",
    // The member that the figure's next `etcdctl` command calls.
    memberToCall: (leader ?? running[0] ?? members[0])?.name,
    // The outcome of the clients' latest read or write, such as `confirmed`.
    lastCall: calls.at(-1)?.outcome ?? "none",
  };
}

/** Whether a fault has cut the network link between two members. */
function isCut(links: RaftView["links"], one: string, other: string): boolean {
  return links.some(({ between, cutBy }) => cutBy.length > 0 && between.includes(one) && between.includes(other));
}

/** Compares the members' logs with those before the latest click in the figure. */
function logFacts(
  run: RecordedRun,
  members: readonly RaftMemberView[],
  leader: RaftMemberView | undefined,
): Values & { readonly copies: number } {
  const putsBefore = listPuts(viewFacts.etcd(run.figure?.beforeAction ?? run.start).members);
  const putsNow = listPuts(members);
  const newPut = putsNow.findLast((put) => !includesPut(putsBefore, put));
  const membersWithNewPut = newPut === undefined ? [] : members.filter(({ log }) => includesPut(log, newPut));

  // The engine lists only recent entries. So one that has disappeared was overwritten only if another has its index.
  const removed = putsBefore.filter((put) => !includesPut(putsNow, put));
  const indexesInUse = members.flatMap(({ log }) => log.map(({ index }) => index));
  return {
    copies: membersWithNewPut.length,
    overwritten: removed.some(({ index }) => indexesInUse.includes(index)),
    // Without a new write, there is nothing that the leader could lack.
    leaderHasWrite: newPut === undefined || membersWithNewPut.some((member) => member === leader),
  };
}

/**
 * For a write that is in no log. A follower forwards it only once, to the leader that it knows then. If that one is
 * gone, the write is lost, although its client is still waiting.
 */
function findUnreachedLeader({ execution: { commands, world }, figure }: RecordedRun): string | undefined {
  const put = commands.at(-1);
  // Commands are numbered as they start, and the engine counts them in `visitors`.
  if (put === undefined || figure === undefined || put.number <= figure.beforeAction.visitors) return undefined;
  const { flights, now } = viewFacts.etcd(world);
  const receiver = viewFacts.etcd(figure.beforeAction).members.find(({ name }) => put.line.includes(`=${name}:`));
  const isWaiting = outcomeOf(world, put.number).exitCode === undefined && now - put.startedAt >= ARRIVAL_MILLIS;
  const isBeingPassedOn = flights.some(({ from, kind }) => from === receiver?.name && kind === "entries");
  return isWaiting && !isBeingPassedOn && receiver?.leader !== receiver?.name ? receiver?.leader : undefined;
}

/** The key of the latest write, other than Kubernetes' own under /registry/. */
export function findLastKey(world: World): string | undefined {
  const puts = listPuts(viewFacts.etcd(world).members).toSorted((a, b) => a.index - b.index);
  return puts
    .flatMap(({ does }) => /^put (?!\/registry\/)(\S+)/.exec(typeof does === "string" ? does : "")?.[1] ?? [])
    .at(-1);
}

function listPuts(members: readonly RaftMemberView[]): readonly Put[] {
  return members.flatMap(({ log }) => log).filter(({ does }) => typeof does === "string" && does.startsWith("put "));
}

function includesPut(entries: RaftMemberView["log"], put: Put): boolean {
  // In Raft, an index and a term identify an entry.
  return entries.some(({ index, term }) => index === put.index && term === put.term);
}
