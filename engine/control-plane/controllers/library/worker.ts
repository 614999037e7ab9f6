// Runs a controller as a process: feeds informer changes to its handlers, and drives its syncs from the work queue.
import type { StoredObject } from "../../../api/object.ts";
import type { ApiResponse, FromServer } from "../../../api/wire.ts";
import { printDate } from "./dates.ts";
import { resume, type WaitingScripts } from "../../../api-client/conversation.ts";
import { openRecorder, handleEventResponse, record } from "../../../api-client/event-recorder.ts";
import { openFlowControl } from "../../../api-client/flow-control.ts";
import { exchangeOf, type Informer, openInformer, receive } from "../../../api-client/informer.ts";
import {
  countReady,
  dequeue,
  emptyQueue,
  enqueue,
  enqueueRateLimited,
  finish,
  forget,
  nextDue,
  releaseDue,
} from "../../../api-client/work-queue.ts";
import type { Birth, Effect, Millis, Moment, Outcome } from "../../../foundations/kernel/process.ts";
import { forEach, get, remove, set, size } from "../../../foundations/kernel/sorted-map.ts";
import { API_SERVER, callerOf } from "./connection.ts";
import { collectionName, listerOf } from "./cache.ts";
import type { Controller, ControllerSettings } from "../controller.ts";
import type { ControllerState, RunningSync, ControllerTurn } from "./controller-state.ts";
import { followDefinitions, receiveCustom } from "./custom-watches.ts";
import { sendRequest, writeEvents } from "./outgoing.ts";
import { applyReaction, stopLeading, startLeading, situationOf } from "./reactions.ts";
import { type SyncReply, type SyncOperation, type SyncResult, NO_RESPONSE, type Sync } from "./sync.ts";

/** kube-controller-manager --kube-api-qps and --kube-api-burst. */
const QPS = 20;
const BURST = 30;

/** golang.org/x/net/http2: a dead connection is found after ReadIdleTimeout 30 s and PingTimeout 15 s (k8s apimachinery util/net). */
const CONNECTION_TIMEOUT_MILLIS: Millis = 45_000;

const FIRST_REQUEST_ID = 1000;

/** The most operations that one sync may yield. Exceeding it indicates a bug. */
const OPERATIONS_MAX = 20_000;

/** The prefix of a paused sync's wake key. The sync's key follows it. */
const PAUSE_WAKE_PREFIX = "pause ";

export function startController<Memory>(
  controller: Controller<Memory>,
  birth: Birth,
): Outcome<ControllerState<Memory>> {
  const settings = (birth.settings ?? {}) as ControllerSettings;
  const caller = callerOf(controller.identity);
  const effects: Effect[] = [];
  const informers: Informer<StoredObject>[] = [];
  for (const [index, { watched }] of controller.watches.entries()) {
    const { resource } = watched;
    const source = {
      resource,
      server: settings.server ?? API_SERVER,
      caller,
      id: index + 1,
    };
    const opened = openInformer<StoredObject>(source);
    informers.push(opened.informer);
    effects.push(...opened.effects);
  }
  for (const [index, tick] of (controller.ticks ?? []).entries()) {
    effects.push({ kind: "wake", key: `tick ${index}`, at: birth.now + (tick.firstMillis ?? 0) });
  }
  const factor = controller.rateFactor ?? 1;
  const limits = { qps: (settings.qps ?? QPS) * factor, burst: (settings.burst ?? BURST) * factor };
  const state: ControllerState<Memory> = {
    birth: { epochMillis: birth.epochMillis, settings, caller },
    informers,
    queue: emptyQueue,
    conversations: null,
    exchanges: null,
    nextId: FIRST_REQUEST_ID,
    memory: controller.memory,
    recorder: openRecorder(controller.component ?? controller.identity),
    flow: openFlowControl(limits, birth.now),
    written: null,
    wakeAt: undefined,
    isWatching: false,
    isLeading: settings.elector === undefined,
  };
  if (settings.elector !== undefined)
    effects.push({ kind: "send", to: settings.elector, message: { kind: "who-leads" } });
  return { state, effects };
}

export function stepController<Memory>(
  controller: Controller<Memory>,
  state: ControllerState<Memory>,
  delivery: { readonly message: unknown; readonly moment: Moment },
): Outcome<ControllerState<Memory>> {
  const turn: ControllerTurn<Memory> = { controller, now: delivery.moment.now, effects: [], state: { ...state } };
  handleMessage(turn, delivery.message);
  if (!isWatchEvent(delivery.message)) startSyncs(turn);
  scheduleWakes(turn);
  return { state: turn.state, effects: turn.effects };
}

/**
 * Watch events do not start work directly. A wake does that after all simultaneous events have arrived, so one sync
 * covers them all.
 */
function isWatchEvent(message: unknown): boolean {
  return (message as { readonly kind?: unknown }).kind === "events";
}

function handleMessage<Memory>(turn: ControllerTurn<Memory>, message: unknown): void {
  // The exchanges of the informers are numbered from 1 in the order of the watches.
  const exchange = exchangeOf(message) ?? 0;
  if (exchange > 0 && exchange <= turn.state.informers.length)
    return handleInformerMessage(turn, exchange - 1, message);
  if (receiveCustom(turn, exchange, message)) return;
  const incoming = message as
    | FromServer
    | { readonly kind: "wake"; readonly key: string }
    | { readonly kind: "leading" | "not-leading" }
    | { readonly kind: "refused"; readonly message: { readonly id?: number } };
  if (incoming.kind === "wake") handleWake(turn, incoming.key);
  if (incoming.kind === "leading") startLeading(turn);
  if (incoming.kind === "not-leading") stopLeading(turn);
  if (incoming.kind === "refused") handleResponse(turn, incoming.message.id ?? 0, NO_RESPONSE);
  if (incoming.kind === "response") handleResponse(turn, incoming.id, incoming.response);
}

function handleInformerMessage<Memory>(turn: ControllerTurn<Memory>, index: number, message: unknown): void {
  const { informers } = turn.state;
  const informer = informers[index];
  const watch = turn.controller.watches[index];
  if (informer === undefined || watch === undefined) return;
  const update = receive(informer, message, turn.now);
  turn.effects.push(...update.effects);
  turn.state.informers = informers.with(index, update.informer);
  const isOfDefinitions = watch.watched.kind === "CustomResourceDefinition" && update.changes.length > 0;
  if (isOfDefinitions && turn.controller.reactToCustom !== undefined) followDefinitions(turn);
  const { react } = watch;
  if (react === undefined) return;
  for (const change of update.changes) applyReaction(turn, react(change, situationOf(turn)));
}

function handleWake<Memory>(turn: ControllerTurn<Memory>, key: string): void {
  if (key === "queue") turn.state.wakeAt = undefined;
  if (key === "connections") failTimedOutRequests(turn);
  if (key.startsWith(PAUSE_WAKE_PREFIX)) endPause(turn, key.slice(PAUSE_WAKE_PREFIX.length));
  if (!key.startsWith("tick ")) return;
  const index = Number(key.slice("tick ".length));
  const tick = turn.controller.ticks?.[index];
  if (tick === undefined) return;
  turn.effects.push({ kind: "wake", key, at: turn.now + tick.everyMillis });
  if (!turn.state.isLeading) return;
  turn.state.queue = enqueue(turn.state.queue, tick.key);
}

function endPause<Memory>(turn: ControllerTurn<Memory>, key: string): void {
  const running = get(turn.state.conversations, key);
  if (running === undefined) return;
  runSync(turn, key, running, [{ answer: "done" }]);
}

/** Fails the requests whose responses have not arrived within the connection timeout. */
function failTimedOutRequests<Memory>(turn: ControllerTurn<Memory>): void {
  turn.state.isWatching = false;
  const lost: number[] = [];
  forEach(turn.state.exchanges, (exchange, id) => {
    if (exchange.sentAt + CONNECTION_TIMEOUT_MILLIS <= turn.now) lost.push(id);
  });
  for (const id of lost) handleResponse(turn, id, NO_RESPONSE);
}

function handleResponse<Memory>(turn: ControllerTurn<Memory>, id: number, response: ApiResponse): void {
  const exchange = get(turn.state.exchanges, id);
  if (exchange === undefined) return;
  turn.state.exchanges = remove(turn.state.exchanges, id);
  if (exchange.key === undefined) {
    const { recorder, request } = handleEventResponse(turn.state.recorder, response);
    turn.state.recorder = recorder;
    if (request !== undefined) sendRequest(turn, request, { key: undefined, position: 0 });
    else writeEvents(turn);
    return;
  }
  const running = get(turn.state.conversations, exchange.key);
  if (running === undefined) return;
  if (exchange.writes !== undefined) recordWrite(turn, { key: exchange.key, collection: exchange.writes }, response);
  const responses = running.responses.with(exchange.position, response);
  const missing = running.missing - 1;
  if (missing > 0) return suspendSync(turn, exchange.key, { ...running, responses, missing });
  const answer: SyncReply = { answer: "responses", responses: responses.map((found) => found ?? NO_RESPONSE) };
  runSync(turn, exchange.key, running, [answer]);
}

function recordWrite<Memory>(
  turn: ControllerTurn<Memory>,
  write: { readonly key: string; readonly collection: string },
  response: ApiResponse,
): void {
  if (response.code < 200 || response.code > 299) return;
  const { metadata } = response.body as StoredObject;
  const version = Number(metadata?.resourceVersion ?? 0);
  const previous = get(turn.state.written, write.key) ?? null;
  if (version <= (get(previous, write.collection) ?? 0)) return;
  turn.state.written = set(turn.state.written, write.key, set(previous, write.collection, version));
}

/** Whether the caches have caught up with all the writes for this key. */
function seesOwnWrites<Memory>(turn: ControllerTurn<Memory>, key: string): boolean {
  const written = get(turn.state.written, key);
  if (written === undefined) return true;
  for (const [index, { watched }] of turn.controller.watches.entries()) {
    const version = get(written, collectionName(watched.resource)) ?? 0;
    if (version > (turn.state.informers[index]?.resourceVersion ?? 0)) return false;
  }
  turn.state.written = remove(turn.state.written, key);
  return true;
}

function suspendSync<Memory>(turn: ControllerTurn<Memory>, key: string, running: RunningSync<Memory>): void {
  turn.state.conversations = set(turn.state.conversations, key, running);
}

/** Starts syncs while keys are ready and workers are free. Nothing starts until every informer has synced. */
function startSyncs<Memory>(turn: ControllerTurn<Memory>): void {
  const { state, controller, now } = turn;
  if (!state.isLeading || !state.informers.every((informer) => informer.synced)) return;
  state.queue = releaseDue(state.queue, now);
  while (size(state.conversations) < controller.workers) {
    const next = dequeue(state.queue);
    if (next === undefined) return;
    const { key, queue } = next;
    state.queue = queue;
    if (!seesOwnWrites(turn, key)) {
      state.queue = finish(enqueueRateLimited(queue, key, now, controller.backOff), key);
      continue;
    }
    const { informers, memory } = state;
    runSync(turn, key, { known: informers, memory, began: now, answers: [], responses: [], missing: 0 });
  }
}

const waiting: WaitingScripts<SyncOperation, SyncReply, SyncResult> = new WeakMap();

/** Resumes a key's sync with the replies in `more`, and runs it until it must wait or it ends. */
function runSync<Memory>(
  turn: ControllerTurn<Memory>,
  key: string,
  running: RunningSync<Memory>,
  more: readonly SyncReply[] = [],
): void {
  const { known, memory, began, answers: heard } = running;
  const { epochMillis, settings } = turn.state.birth;
  const begin = (): Sync =>
    turn.controller.sync(key, { lister: listerOf(known), memory, now: began, epochMillis, settings });
  const { script, at: first } = resume(waiting, { begin, heard, more });
  const answers = [...heard, ...more];
  let at = first;
  while (answers.length < OPERATIONS_MAX) {
    if (at.done === true) return finishSync(turn, key, at.value);
    if (at.value.ask === "requests" || at.value.ask === "pause") {
      waiting.set(answers, { script, at });
      return suspendSync(turn, key, { ...running, answers, ...startWaiting(turn, key, at.value) });
    }
    const answer = replyTo(turn, at.value);
    answers.push(answer);
    at = script.next(answer);
  }
}

/** Starts a pause or a batch of requests. Returns the empty slots for the responses. */
function startWaiting<Memory>(
  turn: ControllerTurn<Memory>,
  key: string,
  operation: Extract<SyncOperation, { readonly ask: "requests" | "pause" }>,
): Pick<RunningSync<Memory>, "responses" | "missing"> {
  if (operation.ask === "pause") {
    turn.effects.push({ kind: "wake", key: `${PAUSE_WAKE_PREFIX}${key}`, at: turn.now + operation.millis });
    return { responses: [], missing: 0 };
  }
  for (const [position, request] of operation.requests.entries())
    sendRequest(turn, request, { key, position }, operation.account);
  return { responses: operation.requests.map(() => undefined), missing: operation.requests.length };
}

function replyTo<Memory>(
  turn: ControllerTurn<Memory>,
  operation: Exclude<SyncOperation, { readonly ask: "requests" | "pause" }>,
): SyncReply {
  switch (operation.ask) {
    case "memory":
      return { answer: "memory", memory: turn.state.memory };
    case "now":
      return { answer: "now", now: turn.now };
    case "lister":
      return { answer: "known", known: turn.state.informers };
    default:
      performSideEffect(turn, operation);
      return { answer: "done" };
  }
}

function performSideEffect<Memory>(
  turn: ControllerTurn<Memory>,
  operation: Exclude<SyncOperation, { readonly ask: "requests" | "pause" | "memory" | "now" | "lister" }>,
): void {
  const { state, now } = turn;
  switch (operation.ask) {
    case "event": {
      const { epochMillis } = state.birth;
      const moment = { now, epochMillis, date: printDate(epochMillis + now) };
      state.recorder = record(state.recorder, operation.event, moment);
      writeEvents(turn);
      return;
    }
    case "note":
      turn.effects.push({ kind: "note", note: operation.note });
      return;
    case "remember":
      state.memory = operation.change(state.memory) as Memory;
      return;
    case "again":
      applyReaction(turn, { keys: [{ key: operation.key, afterMillis: operation.afterMillis }] });
  }
}

function finishSync<Memory>(turn: ControllerTurn<Memory>, key: string, result: SyncResult): void {
  const { controller, state, now } = turn;
  state.conversations = remove(state.conversations, key);
  let { queue } = state;
  if (result.kind === "done") queue = forget(queue, key);
  else if ((get(queue.failures, key) ?? 0) < (controller.retriesMax ?? Number.MAX_SAFE_INTEGER)) {
    queue = enqueueRateLimited(queue, key, now, controller.backOff);
    const facts = { controller: controller.name, key, why: result.why };
    turn.effects.push({ kind: "note", note: { reason: "SyncFailed", facts } });
  } else queue = forget(queue, key);
  state.queue = finish(queue, key);
}

function canWork<Memory>({ state, controller }: ControllerTurn<Memory>): boolean {
  if (!state.isLeading || countReady(state.queue) === 0 || size(state.conversations) >= controller.workers)
    return false;
  return state.informers.every((informer) => informer.synced);
}

/** Schedules one wake for the queue and one for request timeouts, each only if needed. */
function scheduleWakes<Memory>(turn: ControllerTurn<Memory>): void {
  const due = canWork(turn) ? turn.now : nextDue(turn.state.queue);
  if (due !== turn.state.wakeAt) {
    if (due === undefined) turn.effects.push({ kind: "cancel", key: "queue" });
    else turn.effects.push({ kind: "wake", key: "queue", at: due });
    turn.state.wakeAt = due;
  }
  if (turn.state.isWatching || turn.state.exchanges === null) return;
  turn.effects.push({ kind: "wake", key: "connections", at: turn.now + CONNECTION_TIMEOUT_MILLIS });
  turn.state.isWatching = true;
}
