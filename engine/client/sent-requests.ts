// What a command has asked of the API server and of etcd, so that a lab can judge it whatever was typed or printed.
import type { CommandAnswer, CommandAsk } from "./command.ts";

export interface SentRequest {
  readonly server: "api" | "etcd";
  /** The HTTP method, or an operation of etcd such as `range`, `write`, `compact` or `alarm deactivate`. */
  readonly verb: string;
  /** The path of the URL, or the key or member in etcd. */
  readonly path: string;
  /** The HTTP status, or 0 without a response. For etcd it is 200 or 500. */
  readonly code: number;
  /** The API server's reason for a refusal. */
  readonly message: string;
}

export interface RequestLog {
  readonly requests?: readonly SentRequest[];
  readonly pendingRequest?: SentRequest | undefined;
}

/** A command keeps only its latest requests. */
const REQUESTS_MAX = 200;

/** The fields of etcd's requests and replies that are read here. */
interface EtcdMessage {
  readonly kind: string;
  readonly action?: string;
  readonly key?: string;
  readonly member?: string;
  readonly results?: readonly { readonly kind: string; readonly previous?: { readonly length?: number } }[];
}

/** The request that a command waits for when it asks this, if any. */
export function requestIn(question: CommandAsk): SentRequest | undefined {
  if (question.kind === "request" || question.kind === "open")
    return { server: "api", verb: question.request.method, path: question.request.path, code: 0, message: "" };
  if (question.kind !== "call" || !/:2379\/?$/.test(question.url)) return undefined;
  const { kind, action = "", key, member = "" } = question.message as EtcdMessage;
  return { server: "etcd", verb: `${kind} ${action}`.trim(), path: key ?? member, code: 0, message: "" };
}

export function withAnswer<State extends RequestLog>(state: State, answer: CommandAnswer): State {
  const { requests = [], pendingRequest } = state;
  if (pendingRequest === undefined) return state;
  const answered = { ...pendingRequest, ...resultOf(answer) };
  return { ...state, requests: [...requests.slice(1 - REQUESTS_MAX), answered], pendingRequest: undefined };
}

function resultOf(answer: CommandAnswer): Partial<SentRequest> {
  if (answer.kind === "response") {
    const { code, body } = answer.response;
    const { message = "" } = (body ?? {}) as { readonly message?: unknown };
    return code < 400 ? { code } : { code, message: String(message) };
  }
  if (answer.kind !== "reply") return {};
  const { kind, results = [] } = answer.message as EtcdMessage;
  const hasWritten = results.some((one) => one.kind === "put" || (one.kind === "delete" && one.previous?.length !== 0));
  return { code: kind === "failed" ? 500 : 200, ...(hasWritten ? { verb: "write" } : {}) };
}
