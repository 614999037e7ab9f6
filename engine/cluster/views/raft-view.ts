// View data for animating Raft: etcd's members, election timers, links and recent messages.
import type { EtcdState, PeerMessage } from "../../control-plane/etcd/state.ts";
import { fastForwardFollower } from "../../control-plane/etcd/idle.ts";
import { envelopesOf } from "../../foundations/kernel/agenda.ts";
import { passageOf } from "../../foundations/kernel/fabric.ts";
import { hostOf, type Millis } from "../../foundations/kernel/process.ts";
import { get, values } from "../../foundations/kernel/sorted-map.ts";
import { type EtcdMemberView, type EtcdView, etcdView } from "./etcd-view.ts";
import { advance } from "../time.ts";
import type { World } from "../world.ts";

/** The members of etcd, and the links between them. There are no members where etcd runs alone. */
export interface RaftView extends EtcdView {
  readonly now: Millis;
  readonly members: readonly RaftMemberView[];
  readonly links: readonly RaftLinkView[];
  /** The messages in flight. One without a kind is a heartbeat or a read. */
  readonly flights: readonly (Omit<SentMessage, "kind"> & {
    readonly kind: SentMessage["kind"] | undefined;
    readonly arrivesAt: Millis;
  })[];
  /** The latest moments in which something happened, oldest first, so that a view can play them slowly. */
  readonly moments: readonly RaftMoment[];
}

export interface RaftMemberView extends EtcdMemberView {
  /** The votes that a candidate has counted, or that elected a leader. */
  readonly voters: number;
  /** The time until it starts an election, and the randomized timeout that this counts down from. A leader has none. */
  readonly timer: { readonly left: Millis; readonly timeout: Millis; readonly hasMissed: boolean } | undefined;
}

export interface RaftLinkView {
  readonly between: readonly [string, string];
  /** The ids of the faults that cut it, in either direction. Empty while it works. */
  readonly cutBy: readonly string[];
}

export interface RaftMoment {
  readonly at: Millis;
  readonly members: readonly RaftMemberView[];
  /** What was sent in this moment, apart from heartbeats and reads. */
  readonly sent: readonly {
    readonly order: number;
    readonly from: string;
    readonly to: string;
    readonly kind: "ask" | "yes" | "no" | "entries" | "ack";
  }[];
}

type SentMessage = RaftMoment["sent"][number];

/** Long enough for a view that looks five times a second at 20× speed. */
const WINDOW_MILLIS = 4000;
const STEPS_MAX = 1500;
const MOMENTS_MAX = 60;

/**
 * `history` holds earlier worlds in order. An input may lie between two consecutive worlds only if they have the same
 * time.
 */
export function raftView(world: World, history: readonly World[] = []): RaftView {
  const { members = [], inFlight = [] } = etcdView(world) ?? {};
  const fabric = world.simulation;
  const cuts = fabric.rules.filter(({ verdict }) => /^(drop|hold|reject)$/.test(verdict.kind));
  const links = members.flatMap((member, index) =>
    members.slice(index + 1).map((other): RaftLinkView => {
      const directions = [
        { from: member.address, to: other.address },
        { from: other.address, to: member.address },
      ];
      const isCutBy = (rule: (typeof cuts)[number]): boolean =>
        directions.some(
          (direction) =>
            passageOf({ ...fabric, rules: [rule] }, direction, 0).kind !==
            passageOf({ ...fabric, rules: [] }, direction, 0).kind,
        );
      return { between: [member.name, other.name], cutBy: cuts.filter(isCutBy).map(({ id }) => id) };
    }),
  );
  const since = fabric.now - WINDOW_MILLIS;
  const moments = (members.length === 0 ? [] : history).flatMap((to, index) =>
    to.simulation.now < since ? [] : momentsBetween(history[index - 1] ?? to, to, since),
  );
  return {
    members: membersOf(world),
    inFlight,
    flights: messagesInFlight(world),
    now: fabric.now,
    links,
    moments: moments.filter(({ at }) => at >= since).slice(-MOMENTS_MAX),
  };
}

function membersOf(world: World): readonly RaftMemberView[] {
  return (etcdView(world)?.members ?? []).map((member) => ({
    ...member,
    timer: timerOf(world, member),
    voters: votersOf(world, member),
  }));
}

function votersOf({ simulation: { residents } }: World, { address }: EtcdMemberView): number {
  const { consensus } = (get(residents, address)?.state ?? {}) as EtcdState;
  if (consensus.kind !== "group") return 0;
  const { role, votes, membership } = consensus.node.member;
  // A candidate becomes the leader with the vote that completes its majority, and then stops counting.
  if (role === "leader") return Math.floor(membership.voters.length / 2) + 1;
  return values(votes).filter((isGranted) => isGranted).length;
}

function timerOf({ simulation: { residents, now } }: World, view: EtcdMemberView): RaftMemberView["timer"] {
  const { consensus, settings } = (get(residents, view.address)?.state ?? {}) as EtcdState;
  if (consensus.kind !== "group" || view.state !== "running" || /leader|learner/.test(view.role)) return undefined;
  const { heartbeatMillis: tick } = settings;
  const { rest, node, nextTickAt } = consensus;
  const { electionElapsed, electionTimeout } =
    rest === undefined ? node.member : fastForwardFollower(node.member, rest, { heartbeatMillis: tick, now }).member;
  const untilTick = rest === undefined ? nextTickAt - now : tick - ((now - rest.tickedAt) % tick);
  const left = Math.max(0, untilTick + (electionTimeout - electionElapsed - 1) * tick);
  return { left, timeout: electionTimeout * tick, hasMissed: electionElapsed > 1 };
}

/** The progress of replaying the steps after a world. The next call continues from there. */
interface ReplayProgress {
  readonly world: World;
  readonly last: RaftMoment;
  readonly moments: readonly RaftMoment[];
}

const progress = new WeakMap<World, ReplayProgress>();
const finished = new WeakMap<World, { readonly from: World; readonly moments: readonly RaftMoment[] }>();

/**
 * Replays the steps between two worlds, one millisecond at a time, and returns the moments in which something changed.
 */
function momentsBetween(from: World, to: World, since: Millis): readonly RaftMoment[] {
  const cached = finished.get(to);
  if (cached?.from === from) return cached.moments;
  let reached = replayStartOf(from, since, to.simulation.now);
  for (let step = 0; step < STEPS_MAX; step++) {
    const { agenda, now } = reached.world.simulation;
    if (agenda === null || agenda.envelope.at >= to.simulation.now) break;
    reached = extendReplay(reached, advance(reached.world, { until: Math.max(agenda.envelope.at, now) }));
  }
  progress.set(from, reached);
  const { moments } = extendReplay(reached, to);
  finished.set(to, { from, moments });
  return moments;
}

function replayStartOf(from: World, since: Millis, until: Millis): ReplayProgress {
  const cached = progress.get(from);
  if (cached !== undefined && cached.last.at >= since && cached.last.at < until) return cached;
  const world = from.simulation.now < since ? advance(from, { until: since }) : from;
  return { world, last: momentOf(world, world), moments: [] };
}

function extendReplay({ world, last, moments }: ReplayProgress, next: World): ReplayProgress {
  const moment = momentOf(next, world);
  const hasChanged = moment.sent.length > 0 || changeKeyOf(moment) !== changeKeyOf(last);
  return { world: next, last: moment, moments: hasChanged ? [...moments.slice(-MOMENTS_MAX), moment] : moments };
}

/** A key for detecting change. It changes with a role or log, and every 100 ms while an election timer runs down. */
function changeKeyOf({ at, members }: RaftMoment): string {
  const states = members.map(({ state, role, term, leader, committed, log }) => [
    state,
    role,
    term,
    leader,
    committed,
    log.at(-1)?.index,
  ]);
  return `${states.join()} ${members.some(({ timer }) => timer?.hasMissed) ? Math.floor(at / 100) : ""}`;
}

function momentOf(world: World, before: World): RaftMoment {
  const known = new Set(envelopesOf(before.simulation.agenda).map(({ order }) => order));
  const sent = messagesInFlight(world).filter(
    (flight): flight is typeof flight & SentMessage => flight.kind !== undefined && !known.has(flight.order),
  );
  return { at: world.simulation.now, members: membersOf(world), sent };
}

function messagesInFlight({ simulation }: World): RaftView["flights"] {
  return envelopesOf(simulation.agenda).flatMap(({ order, from, to, at, message }) => {
    const peer = message as PeerMessage | null;
    if (from === to || peer?.kind !== "raft") return [];
    return [{ order, from: hostOf(from), to: hostOf(to), kind: kindOf(peer.message), arrivesAt: at }];
  });
}

function kindOf(
  message: Extract<PeerMessage, { kind: "raft" }>["message"],
): RaftMoment["sent"][number]["kind"] | undefined {
  switch (message.kind) {
    case "vote":
    case "pre-vote":
      return "ask";
    case "vote-answer":
    case "pre-vote-answer":
      return message.isGranted ? "yes" : "no";
    case "append":
      return message.entries.length === 0 ? undefined : "entries";
    case "proposal":
    case "snapshot":
      return "entries";
    case "append-answer":
      return "ack";
    default:
      return undefined;
  }
}
