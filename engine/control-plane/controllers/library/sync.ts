import type { KubernetesObject, StoredObject } from "../../../api/object.ts";
import type { Status } from "../../../api/status.ts";
import type { ApiRequest, ApiResponse } from "../../../api/wire.ts";
import type { Script } from "../../../api-client/conversation.ts";
import type { EventNote } from "../../../api-client/event-recorder.ts";
import type { Note } from "../../../foundations/kernel/note.ts";
import type { Millis } from "../../../foundations/kernel/process.ts";
import { type CacheSnapshot, type Lister, listerOf } from "./cache.ts";

/**
 * A controller's work on one key, written as a generator so that it reads like upstream's sync functions.
 * A sync may be replayed from its start when a response arrives, so it must yield every side effect (requests, Events,
 * notes, memory changes) instead of performing it.
 */
export type Sync<Result = SyncResult> = Script<SyncOperation, SyncReply, Result>;

export type SyncOperation =
  /** Sends the requests in parallel. Resumes with all their responses, in order. */
  | { readonly ask: "requests"; readonly requests: readonly ApiRequest[]; readonly account?: string }
  | { readonly ask: "event"; readonly event: EventNote }
  | { readonly ask: "note"; readonly note: Note }
  /** Resumes with the controller's current memory. */
  | { readonly ask: "memory" }
  | { readonly ask: "remember"; readonly change: (memory: unknown) => unknown }
  /** Puts a key into the queue later; 0 is at once. */
  | { readonly ask: "again"; readonly key: string; readonly afterMillis: Millis }
  /** Resumes with the current time, in milliseconds since boot. */
  | { readonly ask: "now" }
  /** Resumes after a delay. The key keeps its worker meanwhile. */
  | { readonly ask: "pause"; readonly millis: Millis }
  /** Resumes with the current caches. */
  | { readonly ask: "lister" };

export type SyncReply =
  | { readonly answer: "responses"; readonly responses: readonly ApiResponse[] }
  | { readonly answer: "memory"; readonly memory: unknown }
  | { readonly answer: "now"; readonly now: Millis }
  | { readonly answer: "known"; readonly known: CacheSnapshot }
  | { readonly answer: "done" };

/** The result of a sync. Each retry waits longer than the last, and a success resets the backoff. */
export type SyncResult = { readonly kind: "done" } | { readonly kind: "retry"; readonly why: string };

export const DONE: SyncResult = { kind: "done" };

export function retry(why: string): SyncResult {
  return { kind: "retry", why };
}

/** Sends one request. */
export function* send(request: ApiRequest): Sync<ApiResponse> {
  const [response] = yield* sendAll([request]);
  return response ?? NO_RESPONSE;
}

/** Sends a request as another controller's service account, when this controller does that one's work. */
export function* sendAs(account: string, request: ApiRequest): Sync<ApiResponse> {
  const reply = yield { ask: "requests", requests: [request], account };
  return (reply.answer === "responses" ? reply.responses[0] : undefined) ?? NO_RESPONSE;
}

/** Sends requests in parallel and waits for all the responses. */
export function* sendAll(requests: readonly ApiRequest[]): Sync<readonly ApiResponse[]> {
  if (requests.length === 0) return [];
  const reply = yield { ask: "requests", requests };
  return reply.answer === "responses" ? reply.responses : [];
}

/** The response to a request whose connection failed. */
export const NO_RESPONSE: ApiResponse = { code: 0, body: undefined };

/** Writes an Event about an object. */
export function* recordEvent(event: EventNote): Sync<void> {
  yield { ask: "event", event };
}

/** Writes a line of the trace. */
export function* recordNote(note: Note): Sync<void> {
  yield { ask: "note", note };
}

export function* readMemory<Memory>(): Sync<Memory> {
  const reply = yield { ask: "memory" };
  return (reply.answer === "memory" ? reply.memory : undefined) as Memory;
}

export function* updateMemory<Memory>(change: (memory: Memory) => Memory): Sync<void> {
  yield { ask: "remember", change: (memory) => change(memory as Memory) };
}

/** Puts a key into the queue after a while. */
export function* requeueAfter(key: string, afterMillis: Millis): Sync<void> {
  yield { ask: "again", key, afterMillis };
}

export function* readClock(): Sync<Millis> {
  const reply = yield { ask: "now" };
  return reply.answer === "now" ? reply.now : 0;
}

/** Holds the key and its worker for a while, as a retry with a backoff inside of a sync does. */
export function* pause(millis: Millis): Sync<void> {
  yield { ask: "pause", millis };
}

/** Returns a lister of the current caches, which may be newer than those that the sync began with. */
export function* relist(): Sync<Lister> {
  const reply = yield { ask: "lister" };
  return listerOf(reply.answer === "known" ? reply.known : []);
}

export function isSuccess(response: ApiResponse): boolean {
  return response.code >= 200 && response.code < 300;
}

/** Returns the object in a successful response. */
export function objectOf<Kind extends KubernetesObject = StoredObject>(response: ApiResponse): Kind {
  return response.body as Kind;
}

/** Returns the Status of a failed request, or a synthetic one if the connection failed. */
export function errorStatusOf(response: ApiResponse): Status {
  const status = response.body as Status | undefined;
  if (status !== undefined && status.kind === "Status") return status;
  // client-go words the error itself if a path has no handler. Source: apimachinery errors.NewGenericServerResponse.
  const isMissing = response.code === 404;
  return {
    kind: "Status",
    apiVersion: "v1",
    metadata: {},
    status: "Failure",
    message: isMissing ? "the server could not find the requested resource" : "dial tcp: connect: connection refused",
    reason: isMissing ? "NotFound" : "ServiceUnavailable",
    code: response.code,
  };
}

export function errorMessageOf(response: ApiResponse): string {
  return errorStatusOf(response).message ?? "unknown";
}

/** The inputs of a sync or event handler, as they were when it began. */
export interface ControllerContext<Memory> {
  readonly lister: Lister;
  readonly memory: Memory;
  readonly now: Millis;
  /** The date of boot, in milliseconds since 1970. */
  readonly epochMillis: number;
  readonly settings: unknown;
}
