// After etcd v3.6 server/etcdserver (v3_server.go, server.go); not modelled: authentication, downgrades, hashes.
import type { Birth, Effect, Outcome, Process } from "../../foundations/kernel/process.ts";
import { forEach } from "../../foundations/kernel/sorted-map.ts";
import { dropUnsyncedProposals } from "./single-member.ts";
import { recordCalls } from "./calls.ts";
import { finishWrite } from "./drive.ts";
import { newState, restartedGroup } from "./bootstrap.ts";
import { resumeHeartbeats, onRaftMessage, onIdleOffer, onDisturbance, onTick, tickWake } from "./heartbeat.ts";
import { requestJoin, onMemberList } from "./joining.ts";
import { leaseExpiryTimer } from "./lease.ts";
import { expireLeases, handOver, routeToLeader, onForwardedRequest } from "./leader.ts";
import { backupOf } from "./state-machine.ts";
import { lostLogError, publish } from "./lifecycle.ts";
import type { FromEtcd, Read, ToEtcd } from "./messages.ts";
import { serveRead } from "./read.ts";
import { failTimedOutRequests, linearizableRead, retryReads } from "./requests.ts";
import {
  createStartContext,
  type EtcdMessage,
  type EtcdSettings,
  type EtcdState,
  type PeerMessage,
  reply,
  send,
  type EtcdStepContext,
} from "./state.ts";
import { shrinkFile } from "./quota.ts";
import { statusOf } from "./status.ts";
import { cancelWatch, cancelLeaderlessWatches, forgetClient, watch } from "./watch.ts";
import { commitOnSingleMember, write } from "./write.ts";

/**
 * The etcd member process. It proposes each write to the log and applies it once committed. It notifies watchers before
 * it replies to the writer, so a watching client sees its own write before the response.
 * A single member serves reads from its applied state. In a larger cluster, a linearizable read first gets a read index
 * from the leader, and a serializable read is served immediately.
 */
export const etcd: Process<EtcdState, EtcdMessage> = {
  name: "etcd",
  start: (birth) => startMember(newState(birth), birth),
  restart: (state, birth) => startMember(stateAfterRestart(state, birth), birth),
  closing: breakConnections,
  step: (state, message, moment) => {
    const context: EtcdStepContext = { state, effects: [], moment };
    handle(context, message);
    if (state.settings.machines === true) recordCalls(context, message);
    return { state: context.state, effects: context.effects };
  },
};

function stateAfterRestart(former: EtcdState, birth: Birth): EtcdState {
  const { version } = (birth.settings ?? {}) as EtcdSettings;
  const state = version === undefined ? former : { ...former, settings: { ...former.settings, version } };
  const { consensus } = state;
  if (consensus.kind === "group") return restartedGroup(state, consensus, birth);
  if (consensus.kind === "alone") return { ...state, watchers: [], consensus: dropUnsyncedProposals(consensus) };
  return newState(birth);
}

function startMember(state: EtcdState, birth: Birth): Outcome<EtcdState> {
  const context = createStartContext(state, birth);
  if (state.consensus.kind === "joining") requestJoin(context);
  if (state.consensus.kind === "alone") context.effects.push(...leaseExpiryTimer(state.machine.leases));
  if (state.consensus.kind === "group") context.effects.push(tickWake(state.consensus.nextTickAt));
  return { state: context.state, effects: context.effects };
}

/** When the member is killed, sends a connection error to every watcher and waiting client. */
function breakConnections(state: EtcdState): readonly Effect[] {
  const effects: Effect[] = state.watchers.map(({ client, id }) => ({
    kind: "send",
    to: client,
    message: { kind: "watch-cancelled", id, compactRevision: 0 } satisfies FromEtcd,
  }));
  const fail = (to: string, id: number): void => {
    const error = "rpc error: code = Unavailable desc = error reading from server: EOF";
    effects.push({ kind: "send", to, message: { kind: "failed", id, error } satisfies FromEtcd });
  };
  const { consensus } = state;
  if (consensus.kind === "alone") forEach(consensus.pending, ({ from, request }) => fail(from, request.id));
  if (consensus.kind === "group") {
    forEach(consensus.writes, ({ client, id }) => fail(client, id));
    forEach(consensus.reads, ({ client, request }) => fail(client, request.id));
  }
  return effects;
}

function handle(context: EtcdStepContext, message: EtcdMessage): void {
  switch (message.kind) {
    case "committed":
      return commitOnSingleMember(context, message.index);
    case "wake":
      return onWake(context, message.key);
    case "raft":
    case "forwarded":
    case "rest":
    case "awake":
    case "cluster-asked":
    case "member-list-reply":
      return onPeer(context, message);
    case "disturbed":
      return context.state.consensus.kind === "group" ? onDisturbance(context, message) : undefined;
    case "terminate":
      return handOver(withHeartbeatsResumed(context), message.id);
    case "disk":
      return onDisk(context, message);
    case "refused":
      return forgetClient(context, context.moment.from);
    default:
      return isClientRequest(message) ? onClient(context, message) : undefined;
  }
}

/** Excludes responses, which a member ignores. */
function isClientRequest(message: ToEtcd | FromEtcd): message is ToEtcd {
  return !("header" in message) && message.kind !== "failed";
}

function onClient(context: EtcdStepContext, message: ToEtcd): void {
  const client = context.moment.from;
  switch (message.kind) {
    case "txn":
    case "compact":
    case "lease-grant":
    case "lease-revoke":
    case "alarm":
      return write(context, client, message);
    case "range":
    case "member-list":
    case "lease-list":
      return read(context, message);
    case "watch":
      return watch(context, client, message);
    case "cancel-watch":
      return cancelWatch(context, client, message.id);
    case "status":
      return reply(context, client, { kind: "status", id: message.id, status: statusOf(context.state) });
    case "defragment":
      return defragment(context, message.id);
    case "snapshot":
      return reply(context, client, { kind: "snapshot", id: message.id, backup: backupOf(context.state.machine) });
    default:
      return routeToLeader(withHeartbeatsResumed(context), client, message);
  }
}

/** Ends the idle period (idle.ts), because the member has work to do. */
function withHeartbeatsResumed(context: EtcdStepContext): EtcdStepContext {
  if (context.state.consensus.kind === "group") resumeHeartbeats(context);
  return context;
}

function read(context: EtcdStepContext, request: Read): void {
  const client = context.moment.from;
  const isSerializable = request.kind !== "lease-list" && request.isSerializable === true;
  if (context.state.consensus.kind === "group" && !isSerializable)
    return linearizableRead(withHeartbeatsResumed(context), client, request);
  reply(context, client, serveRead(context.state, request));
}

function defragment(context: EtcdStepContext, id: number): void {
  const { consensus } = context.state;
  shrinkFile(context);
  if (consensus.kind === "group")
    context.state = { ...context.state, defragmentedAt: consensus.node.member.log.applied };
  reply(context, context.moment.from, { kind: "defragmented", id });
}

function onPeer(context: EtcdStepContext, message: PeerMessage): void {
  const { consensus, machine } = context.state;
  if (message.kind === "member-list-reply") return onMemberList(context, message.roster);
  if (message.kind === "cluster-asked") {
    if (consensus.kind !== "joining")
      send(context, context.moment.from, { kind: "member-list-reply", roster: machine.roster });
    return;
  }
  if (consensus.kind !== "group") return;
  switch (message.kind) {
    case "raft": {
      const error = lostLogError(consensus.node.member, message.message);
      if (error === undefined) return onRaftMessage(context, message);
      context.effects.push({ kind: "crash", note: { reason: "EtcdFatal", facts: { error } } });
      return;
    }
    case "forwarded":
      return onForwardedRequest(withHeartbeatsResumed(context), message.client, message.request);
    case "rest":
      return onIdleOffer(context, message);
    case "awake":
      return resumeHeartbeats(context);
  }
}

function onWake(context: EtcdStepContext, key: string): void {
  if (key === "lease") return expireLeases(withHeartbeatsResumed(context));
  if (key === "join") return requestJoin(context);
  if (context.state.consensus.kind !== "group") return;
  switch (key) {
    case "tick":
      onTick(context);
      return publish(context);
    case "synced":
      return finishWrite(context);
    case "retry":
      return retryReads(context);
    case "deadline":
      return failTimedOutRequests(context);
    case "leaderless":
      return cancelLeaderlessWatches(context);
  }
}

function onDisk(context: EtcdStepContext, disk: Extract<EtcdMessage, { readonly kind: "disk" }>): void {
  const { settings, isDiskFull } = context.state;
  const { fsyncMillis = settings.fsyncMillis, isFull = isDiskFull } = disk;
  context.state = { ...context.state, settings: { ...settings, fsyncMillis }, isDiskFull: isFull };
}
