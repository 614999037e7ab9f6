import type { Address } from "../../foundations/kernel/process.ts";
import { type Proposal, propose, takeCommitted } from "./single-member.ts";
import { type Effect } from "../../foundations/kernel/process.ts";
import { resumeHeartbeats } from "./heartbeat.ts";
import { minTtlSeconds, leaseExpiryTimer } from "./lease.ts";
import { apply, NO_SPACE } from "./state-machine.ts";
import type { Write } from "./messages.ts";
import { exceedsQuota, isQuotaEnforced } from "./quota.ts";
import { submit } from "./requests.ts";
import { headerOf, replyWithError, reply, type EtcdStepContext } from "./state.ts";
import { notifyWatchers } from "./watchers.ts";

/** Proposes a client's write, unless it exceeds the quota. */
export function write(context: EtcdStepContext, client: Address, request: Write): void {
  const { machine, settings } = context.state;
  if (exceedsQuota(machine, request, settings.quotaBytes)) return rejectNoSpace(context, client, request.id);
  const command = request.kind === "lease-grant" ? withMinTtl(request, settings.electionMillis) : request;
  proposeWrite(context, client, command);
}

/** Proposes a write without checking the quota. */
export function proposeWrite(context: EtcdStepContext, client: Address, command: Write): void {
  const { consensus, settings, isDiskFull } = context.state;
  // Only now, because a follower that woke for a write that it refuses would miss the idle leader's heartbeats.
  if (consensus.kind === "group") resumeHeartbeats(context);
  if (consensus.kind !== "alone") return submit(context, client, command);
  if (isDiskFull) {
    const error = "failed to save Raft hard state and entries: no space left on device";
    context.effects.push({ kind: "crash", note: { reason: "EtcdFatal", facts: { error } } });
    return;
  }
  const disk = { self: context.moment.self, fsyncMillis: settings.fsyncMillis };
  const proposed = propose(consensus, { from: client, request: command }, disk);
  context.state = { ...context.state, consensus: proposed.log };
  context.effects.push(proposed.effect);
}

function withMinTtl(request: Extract<Write, { readonly kind: "lease-grant" }>, electionMillis: number): Write {
  const minimum = minTtlSeconds(electionMillis);
  return request.ttlSeconds < minimum ? { ...request, ttlSeconds: minimum } : request;
}

/** Rejects a write, and raises the NOSPACE alarm unless it is already active. */
function rejectNoSpace(context: EtcdStepContext, client: Address, id: number): void {
  const { machine } = context.state;
  const { memberId } = headerOf(context.state);
  replyWithError(context, client, id, NO_SPACE);
  if (machine.alarms.some((alarm) => alarm.member === memberId && alarm.alarm === "NOSPACE")) return;
  proposeWrite(context, context.moment.self, {
    kind: "alarm",
    id: 0,
    action: "activate",
    member: memberId,
    alarm: "NOSPACE",
  });
}

/** Commits and applies an entry that has reached the only member's disk. */
export function commitOnSingleMember(context: EtcdStepContext, index: number): void {
  const { consensus } = context.state;
  if (consensus.kind !== "alone") return;
  const { log, proposal } = takeCommitted(consensus, index);
  context.state = { ...context.state, consensus: log };
  if (proposal !== undefined) applyOnSingleMember(context, proposal, index);
}

function applyOnSingleMember(context: EtcdStepContext, proposal: Proposal, index: number): void {
  const { request, from } = proposal;
  const { quotaBytes } = context.state.settings;
  const applyContext = { now: context.moment.now, index, quotaBytes: isQuotaEnforced(quotaBytes) ? quotaBytes : 0 };
  const { machine, events, response } = apply(context.state.machine, request, applyContext);
  const leaseEffects: readonly Effect[] =
    machine.leases === context.state.machine.leases ? [] : leaseExpiryTimer(machine.leases);
  context.state = { ...context.state, machine };
  if (events.length > 0) {
    const change = { revision: machine.store.revision, events, origin: { client: from, id: request.id } };
    context.effects.push(...notifyWatchers(context.state.watchers, change));
  }
  context.effects.push(...leaseEffects);
  if (from !== context.moment.self) reply(context, from, response);
}
