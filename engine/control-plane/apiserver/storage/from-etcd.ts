// Handles the messages that the API server receives from etcd, and completes the client requests that wait for them.
import type { KubernetesObject, StoredObject } from "../../../api/object.ts";
import { endWatches } from "../watching/closing.ts";
import { type FromEtcd, type KeyValue, prefixEnd } from "../../etcd/messages.ts";
import { hostOf, type Refused } from "../../../foundations/kernel/process.ts";
import { get, remove, set, type SortedMap } from "../../../foundations/kernel/sorted-map.ts";
import { bootstrap } from "../bootstrap/bootstrap.ts";
import { type Collection, emptyCollection, holdsApiObject, withResourceVersion } from "../watching/cache.ts";
import { etcdFailure } from "./etcd-failure.ts";
import {
  nextMemberAfterRefusal,
  READ_ALL,
  reconnect,
  REGISTRY,
  RETRY_MILLIS,
  RETRY_WAKE,
  WATCH_ALL,
} from "./etcd-connection.ts";
import { statusResponse, conflict, OPTIMISTIC_LOCK_MESSAGE, serviceUnavailable } from "../failure.ts";
import { applyEtcdEvents } from "../watching/fan-out.ts";
import { callOf, handleRequest } from "../handle-request.ts";
import { objectResponse } from "../reading/read.ts";
import { scaleOf } from "../scale-object.ts";
import { prefixOfKey } from "../served.ts";
import { findServed } from "../served-lookup.ts";
import {
  type EtcdContinuation,
  collectionAt,
  commit,
  type ClientExchange,
  type PendingEtcdRequest,
  respond,
  type ServerTurn,
} from "../state.ts";
import { deleteTransaction } from "../writing/write.ts";

/** How often a write is tried again after it lost a race. Source: none; GuaranteedUpdate tries without end. */
const ATTEMPTS_MAX = 20;

/** How long the cache outlives a watch that etcd ended for lack of a leader. Source: test/parity/data/keys/quorum.txt. */
const STALE_MILLIS = 30_000;

/** Handles a refused connection. The member never received the request, so it is safe to send it to another. */
export function handleEtcdRefusal(turn: ServerTurn, refusal: Refused): void {
  const next = nextMemberAfterRefusal(turn, refusal.to);
  if (next !== undefined) return void turn.effects.push({ kind: "send", to: next, message: refusal.message });
  const host = hostOf(refusal.to) === hostOf(turn.moment.self) ? "127.0.0.1" : hostOf(refusal.to);
  const dialError = `transport: Error while dialing: dial tcp ${host}:2379: connect: connection refused`;
  handleEtcdError(turn, {
    id: (refusal.message as { readonly id?: number }).id ?? 0,
    // The message is grpc-go's.
    error: `rpc error: code = Unavailable desc = connection error: desc = "${dialError}"`,
  });
}

export function handleEtcd(turn: ServerTurn, message: FromEtcd): void {
  switch (message.kind) {
    case "watched": {
      const origin = message.origin;
      const isOurs = origin?.client === turn.moment.self;
      const pending = isOurs ? get(turn.state.pending, origin.id) : undefined;
      return applyEtcdEvents(turn, message, pending);
    }
    case "transacted":
      return handleTransactionResult(turn, message);
    case "ranged":
      return message.id === READ_ALL ? fillCache(turn, message) : resumeRequest(turn, message.id);
    case "failed":
      return handleEtcdError(turn, message);
    case "watch-cancelled":
      turn.state = {
        ...turn.state,
        isCareful: true,
        cacheEndsAt: turn.state.cacheEndsAt ?? turn.moment.now + STALE_MILLIS,
      };
      return reconnect(turn);
    default:
      return undefined;
  }
}

/** Fills the cache from a read of all keys, starts the watch, and creates the cluster's initial objects. */
function fillCache(turn: ServerTurn, message: Extract<FromEtcd, { readonly kind: "ranged" }>): void {
  let collections: SortedMap<string, Collection> = null;
  for (const entry of message.entries.filter(holdsApiObject)) {
    const prefix = prefixOfKey(entry.key);
    const collection: Collection = get(collections, prefix) ?? emptyCollection(message.revision);
    collections = set(collections, prefix, { ...collection, objects: withEntry(collection, prefix, entry) });
  }
  turn.effects.push(...endWatches(turn.state));
  const { cacheEndsAt: _, ...state } = turn.state;
  turn.state = { ...state, collections, revision: message.revision, refusals: [] };
  const watch = {
    kind: "watch",
    id: WATCH_ALL,
    key: REGISTRY,
    rangeEnd: prefixEnd(REGISTRY),
    fromRevision: message.revision + 1,
    isLeaderRequired: true,
  };
  turn.effects.push({ kind: "send", to: turn.state.etcd, message: watch }, { kind: "cancel", key: RETRY_WAKE });
  bootstrap(turn);
  if (turn.state.pending === null) startServing(turn);
}

/** Resumes a read or health check that was waiting for etcd. */
function resumeRequest(turn: ServerTurn, id: number): void {
  const pending = get(turn.state.pending, id);
  if (pending === undefined) return;
  turn.state = { ...turn.state, pending: remove(turn.state.pending, id) };
  const outcome = pending.answer.kind === "probed" ? { probed: {} } : { isConfirmed: true };
  handleRequest(turn, { ...pending.exchange, ...outcome });
}

function withEntry(collection: Collection, prefix: string, entry: KeyValue): Collection["objects"] {
  const name = entry.key.slice(REGISTRY.length + prefix.length + 1);
  return set(collection.objects, name, withResourceVersion(entry.value as StoredObject, entry.modRevision));
}

/** Starts serving, beginning with the requests that arrived during startup. */
function startServing(turn: ServerTurn): void {
  const { held } = turn.state;
  turn.state = { ...turn.state, phase: "serving", held: [] };
  turn.effects.push({ kind: "note", note: { reason: "ApiServerReady", facts: { revision: turn.state.revision } } });
  for (const exchange of held) handleRequest(turn, exchange);
}

function handleTransactionResult(turn: ServerTurn, message: Extract<FromEtcd, { readonly kind: "transacted" }>): void {
  const pending = get(turn.state.pending, message.id);
  if (pending === undefined) return;
  turn.state = { ...turn.state, pending: remove(turn.state.pending, message.id) };
  if (message.succeeded) completeRequest(turn, { ...pending, revision: message.revision }, pending.answer);
  else retry(turn, pending);
  if (turn.state.phase === "starting" && turn.state.pending === null) startServing(turn);
}

function completeRequest(turn: ServerTurn, pending: PendingEtcdRequest, plan: EtcdContinuation): void {
  switch (plan.kind) {
    case "none":
      return undefined;
    case "response":
      return respond(turn, pending.exchange, plan.response);
    case "object":
      return respondWithObject(turn, pending, plan);
    case "remove":
      return removeNow(turn, pending, plan);
    case "part":
      return countDown(turn, plan.group);
    case "confirmed":
    case "probed":
      return undefined;
    case "stage":
      return handleRequest(turn, { ...withoutWebhookResults(pending.exchange), stage: plan.stage, attempt: 0 });
  }
}

function respondWithObject(
  turn: ServerTurn,
  pending: PendingEtcdRequest,
  plan: Extract<EtcdContinuation, { readonly kind: "object" }>,
): void {
  const { exchange } = pending;
  const object = newestObject(get(collectionAt(turn.state, plan.prefix).objects, plan.name), pending);
  const served = findServed(turn.state, plan.place);
  if (object === undefined || served === undefined)
    return respond(turn, exchange, statusResponse(serviceUnavailable("the object is gone")));
  // Fast path for cluster components, which want the object exactly as stored.
  const isPlain = exchange.request.headers?.["accept"] === undefined && served.strategy.stored === undefined;
  if (isPlain && plan.asScale !== true && plan.warnings.length === 0) {
    return respond(turn, exchange, { code: plan.code, body: object });
  }
  const call = callOf(turn, exchange, served);
  call.warnings.push(...plan.warnings);
  const { scale } = served.strategy;
  const isScale = plan.asScale === true && scale !== undefined;
  respond(
    turn,
    exchange,
    isScale ? { code: plan.code, body: scaleOf(object, scale) } : objectResponse(call, { code: plan.code, object }),
  );
}

/** Returns the newer of the cached and the written object. The cache lags if its watch was broken. */
function newestObject(cached: KubernetesObject | undefined, pending: PendingEtcdRequest): KubernetesObject | undefined {
  const { written, revision = 0 } = pending;
  const isBehind = cached === undefined || revision > Number(cached.metadata.resourceVersion);
  return isBehind && written !== undefined ? withResourceVersion(written, revision) : cached;
}

/** The second step of a deletion without a grace period. */
function removeNow(
  turn: ServerTurn,
  pending: PendingEtcdRequest,
  plan: Extract<EtcdContinuation, { readonly kind: "remove" }>,
): void {
  const object = get(collectionAt(turn.state, plan.prefix).objects, plan.name);
  if (object === undefined) return completeRequest(turn, pending, plan.after);
  commit(turn, deleteTransaction(plan.prefix, plan.name, object), { ...pending, answer: plan.after });
}

/** Counts one write of a group as done, and responds after the last. */
function countDown(turn: ServerTurn, id: number): void {
  const group = get(turn.state.groups, id);
  if (group === undefined) return;
  if (group.left > 1) {
    turn.state = { ...turn.state, groups: set(turn.state.groups, id, { ...group, left: group.left - 1 }) };
    return;
  }
  turn.state = { ...turn.state, groups: remove(turn.state.groups, id) };
  respond(turn, group.exchange, group.response);
}

/** Another write won the race, so the request runs again against the current object. */
function retry(turn: ServerTurn, pending: PendingEtcdRequest): void {
  const { exchange } = pending;
  if (pending.answer.kind === "part") return countDown(turn, pending.answer.group);
  if (pending.answer.kind === "none") return;
  if (exchange.attempt >= ATTEMPTS_MAX) {
    const status = conflict({ group: "", resource: "" }, "", { message: OPTIMISTIC_LOCK_MESSAGE });
    return respond(turn, exchange, statusResponse(status));
  }
  handleRequest(turn, { ...withoutWebhookResults(exchange), attempt: exchange.attempt + 1 });
}

/** Forgets the webhook results, so that the webhooks run again on the newer object. */
function withoutWebhookResults(exchange: ClientExchange): ClientExchange {
  const { hooks: _, ...rest } = exchange;
  return rest;
}

function handleEtcdError(turn: ServerTurn, message: { readonly id: number; readonly error: string }): void {
  const { id, error } = message;
  if (id === READ_ALL || id === WATCH_ALL) {
    turn.effects.push({ kind: "wake", key: RETRY_WAKE, at: turn.moment.now + RETRY_MILLIS });
    return;
  }
  const pending = get(turn.state.pending, id);
  // The client of a health check tries again until its time is up.
  if (pending === undefined || pending.answer.kind === "probed") return;
  turn.state = { ...turn.state, pending: remove(turn.state.pending, id) };
  if (pending.answer.kind === "part") return countDown(turn, pending.answer.group);
  if (pending.answer.kind === "none") return;
  respond(turn, pending.exchange, etcdFailure(error));
}
