import { dialProblem } from "../api/dial-problem.ts";
import { sortedDeeply } from "../api/sorted-deeply.ts";
import type { ApiRequest, ApiResponse } from "../api/wire.ts";
import type { ClientCertificate, CommandAnswer, CommandAsk, Invocation, ServerAccess } from "../client/command.ts";
import { explained, failureOfResponse, refusal, thrown } from "./failure.ts";
import type { Flags, Parsed } from "../formats/pflag.ts";
import type { Kubeconfig } from "./config/connection.ts";
import { logLine } from "./log-line.ts";
import type { ResourceMapping } from "./resources/resource-mapping.ts";
import { unanswered } from "./unreachable.ts";
import { isToldOfRequests, requestLines, responseLines } from "./verbosity.ts";
import { goDurationOr } from "./flags/timeouts.ts";

/** A part of a command: it asks, and in the end has a result. */
export type Talk<Result> = Generator<CommandAsk, Result, CommandAnswer>;

/** One run of a command. */
export interface Session {
  readonly invocation: Invocation;
  /** The command's words: `create deployment`. */
  readonly path: string;
  readonly flags: Flags;
  readonly args: readonly string[];
  readonly argsBeforeDash: number;
  readonly config: Kubeconfig;
  readonly memory: Memory;
}

/** What this run has learned so far; it lives as long as the run and is made anew with it. */
export interface Memory {
  mappings: readonly ResourceMapping[] | undefined;
  /** Whether this run has asked for them itself. */
  isFresh: boolean;
  /** Whether the server has answered anything in this run. */
  isAnswered: boolean;
  /** Once it was looked at: what is wrong with it is told once. */
  dryRun?: "none" | "client" | "server";
  readonly warnings: Set<string>;
  streams: number;
  /** Files read or written in this run, by path. */
  readonly files: Map<string, string>;
}

const NO_CONFIG: Kubeconfig = {
  server: "",
  namespace: "default",
  namespaceGiven: false,
  token: "",
  client: undefined,
  trustsAll: false,
  impersonation: undefined,
  elsewhere: false,
};

/** A new run that has not read the kubeconfig. */
export function offlineSession(invocation: Invocation, path: string, parsed: Parsed): Session {
  const memory: Memory = {
    mappings: undefined,
    isFresh: false,
    isAnswered: false,
    warnings: new Set(),
    streams: 0,
    files: new Map(),
  };
  return { invocation, path, ...parsed, config: { ...NO_CONFIG, server: invocation.server }, memory };
}

export function* print(text: string): Talk<void> {
  if (text !== "") yield { kind: "print", to: "stdout", text };
}

export function* complain(text: string): Talk<void> {
  if (text !== "") yield { kind: "print", to: "stderr", text };
}

export function* printLine(text: string): Talk<void> {
  yield { kind: "print", to: "stdout", text: `${text}\n` };
}

export function* warn(text: string): Talk<void> {
  yield { kind: "print", to: "stderr", text: `Warning: ${text}\n` };
}

/** Where a request goes, and which credentials it carries. */
export interface Target {
  readonly to: string;
  readonly client?: ClientCertificate;
  readonly trustsAll?: true;
  readonly serverName?: string;
  readonly access?: ServerAccess;
}

export function target({ config }: Pick<Session, "config">): Target {
  const { server: to, client, trustsAll, access, serverName } = config;
  return {
    to,
    ...(client === undefined ? {} : { client }),
    ...(serverName === undefined ? {} : { serverName }),
    ...(trustsAll ? { trustsAll } : {}),
    ...(access === undefined ? {} : { access }),
  };
}

/** Sends a request and answers the response, whatever its code. */
export function* exchange(session: Session, request: ApiRequest): Talk<ApiResponse> {
  if (session.config.elsewhere) throw unanswered(session.config, request, dialProblem(session.config.server));
  const response = yield* asked(session, "request", withIdentity(session, asSent(request)));
  return session.flags.given.has("raw") ? response : explained(request, response);
}

/** An object goes out as Go writes a map: the server tells what is wrong with it in that order. */
function asSent(request: ApiRequest): ApiRequest {
  const isObject = request.method === "POST" || request.method === "PUT";
  return isObject && request.body !== undefined ? { ...request, body: sortedDeeply(request.body) } : request;
}

/** Sends a request, or opens a stream with it, and tells of it as `-v` wants. */
function* asked(session: Session, kind: "request" | "open", request: ApiRequest): Talk<ApiResponse> {
  if (session.config.distrust !== undefined) throw unanswered(session.config, request, session.config.distrust);
  // On a real network, the limit is part of the `ServerAccess`.
  const timeoutMillis = session.config.access === undefined ? goDurationOr(session, "request-timeout") : undefined;
  const limit = timeoutMillis === undefined ? {} : { timeoutMillis: Math.ceil(timeoutMillis) };
  const ask = { kind, request, ...limit, ...target(session) };
  if (!isToldOfRequests(session)) return yield* received(session, request, yield ask);
  const began = yield* now();
  yield* complain(requestLines(session, request, began));
  const answer = yield ask;
  if (answer.kind === "response")
    yield* complain(responseLines(session, { request, response: answer.response, began, ended: yield* now() }));
  return yield* received(session, request, answer);
}

/** Sends a request; a refusal ends the command. */
export function* send(session: Session, request: ApiRequest): Talk<ApiResponse> {
  const response = yield* exchange(session, request);
  if (response.code >= 400) throw thrown(failureOfResponse(response.code, response.body));
  return response;
}

export interface OpenStream {
  readonly stream: number;
  readonly response: ApiResponse;
}

/** Opens a watch, a log, an exec. */
export function* open(session: Session, request: ApiRequest): Talk<OpenStream> {
  const stream = session.memory.streams;
  session.memory.streams = stream + 1;
  const response = yield* asked(session, "open", withIdentity(session, request));
  return { stream, response };
}

export type Arrival = Extract<CommandAnswer, { readonly kind: "event" | "data" | "closed" | "timeout" }>;

/** The next thing on an open stream. */
export function* arrival(stream: number, timeoutMillis?: number): Talk<Arrival> {
  const answer = yield timeoutMillis === undefined
    ? { kind: "next", stream }
    : { kind: "next", stream, timeoutMillis: Math.max(0, Math.ceil(timeoutMillis)) };
  switch (answer.kind) {
    case "event":
    case "data":
    case "closed":
    case "timeout":
      return answer;
    default:
      return { kind: "closed" };
  }
}

/** Milliseconds since 1970. */
export function* now(): Talk<number> {
  const answer = yield { kind: "now" };
  return answer.kind === "now" ? answer.millis : 0;
}

export function* sleep(millis: number): Talk<void> {
  yield { kind: "sleep", millis };
}

/** What kubectl says through its log. */
export function* logWarning(said: string): Talk<void> {
  yield* complain(logLine("W", yield* now(), said));
}

export interface File {
  readonly text: string;
  readonly entries?: readonly string[];
}

export function* readFile(session: Session, path: string): Talk<File | undefined> {
  const answer = yield { kind: "read", path: expandHome(session, path) };
  if (answer.kind === "denied") throw refusal(answer.message);
  if (answer.kind !== "file") return undefined;
  return answer.entries === undefined ? { text: answer.text } : { text: answer.text, entries: answer.entries };
}

export function* writeFile(session: Session, path: string, text: string): Talk<void> {
  const answer = yield { kind: "write", path: expandHome(session, path), text };
  if (answer.kind === "denied") throw refusal(answer.message);
}

export function* readStdin(): Talk<string> {
  const answer = yield { kind: "stdin" };
  return answer.kind === "file" ? answer.text : "";
}

/** What somebody answers to a question. */
export function* readReply(): Talk<string> {
  const answer = yield { kind: "stdin", isLine: true };
  return answer.kind === "file" ? answer.text.trim().toLowerCase() : "";
}

/** What is only kept for the next command, and may be lost. */
export function* keepFile(session: Session, path: string, text: string): Talk<void> {
  yield { kind: "write", path: expandHome(session, path), text };
}

function expandHome(session: Session, path: string): string {
  return path.startsWith("~/") ? `${session.invocation.environment["HOME"] ?? ""}${path.slice(1)}` : path;
}

function* received(session: Session, request: ApiRequest, answer: CommandAnswer): Talk<ApiResponse> {
  if (answer.kind === "unreachable") throw unanswered(session.config, request, answer.message);
  if (answer.kind === "timeout") throw unanswered(session.config, request, "context deadline exceeded");
  if (answer.kind !== "response") throw unanswered(session.config, request, "unexpected EOF");
  session.memory.isAnswered = true;
  yield* showWarnings(session, answer.response);
  return answer.response;
}

/** Warnings are shown once each. Source: kubectl pkg/cmd/cmd.go, rest.NewWarningWriter with Deduplicate. */
function* showWarnings(session: Session, response: ApiResponse): Talk<void> {
  const header = response.headers?.["warning"];
  if (header === undefined) return;
  for (const line of header.split("\n")) {
    const said = /^\d{3} \S+ "((?:[^"\\]|\\.)*)"/.exec(line)?.[1]?.replace(/\\(.)/g, "$1");
    if (said === undefined || session.memory.warnings.has(said)) continue;
    session.memory.warnings.add(said);
    yield* warn(said);
  }
}

function withIdentity(session: Session, request: ApiRequest): ApiRequest {
  const { impersonation, token } = session.config;
  if (impersonation === undefined && token === "") return request;
  const authorization: Readonly<Record<string, string>> = token === "" ? {} : { authorization: `Bearer ${token}` };
  return { ...request, headers: { ...request.headers, ...authorization, ...impersonation } };
}
