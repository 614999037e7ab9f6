// curl and wget on the learner's laptop, which is outside the cluster. They reach nodes, node ports, load balancers and
// the local ports of background kubectl jobs, but no cluster IP.
import { dialProblem } from "../../api/dial-problem.ts";
import type { Dialed } from "../../api/dial-result.ts";
import { readSuppliedDownload } from "./downloads.ts";
import { wget as wgetProgram } from "../../foundations/posix/web/wget.ts";
import { apiRequestOf, textOfResponse } from "../../api/plain-http.ts";
import type { ApiResponse } from "../../api/wire.ts";
import type { Command, CommandAnswer, Invocation } from "../library/command.ts";
import { localUrl, TUNNEL_SCHEME } from "../library/listeners.ts";
import { reportGap } from "../library/not-simulated.ts";
import type { Answer, Exchange } from "../../network/stack/exchange.ts";
import type { NameReply } from "../../network/stack/resolve.ts";
import { HTTP_REASON_PHRASES } from "../../network/stack/http-messages.ts";
import type { ToolResult } from "../../foundations/posix/tool.ts";
import { curl as program } from "../../foundations/posix/web/curl.ts";
import {
  TCP_CONNECT_TIMEOUT_MILLIS,
  exchangeOf,
  fetchWithRedirects,
  type FetchResponse,
  type WebRequestOptions,
  type FetchOutcome,
  type WebTarget,
  targetOf,
  responseLimit,
  withTiming,
  type WebOperationResult,
  type WebOperation,
} from "../../foundations/posix/web/request.ts";
import { sClient } from "../../foundations/posix/web/s-client.ts";
import { readEntry } from "./file-tree.ts";
import { now, print, type Steps } from "./io.ts";
import type { Tool } from "./tool.ts";
import { listedAddress } from "./hosts-file.ts";

/** Source: etcd --listen-client-urls, as kubeadm sets it. */
const ETCD_PORT = /^(?:https?:\/\/)?[\w.-]+:2379(?:\/|$)/;

/** The time that a node gets, beyond the client's timeout, to report that a request got no response. */
const REPORT_GRACE_MILLIS = 1000;

/** Shorter waits for a server take no time, because stored commands must replay with the same timing. */
const NOTICEABLE_MILLIS = 100;

/** @param etcdClient handles requests to etcd's client port */
export function curl(etcdClient: Tool): Tool {
  return function* run(invocation, tools): Command {
    const { argv, hasTerminal } = invocation;
    // etcd's own client does not show the handshake.
    const isVerbose = argv.some((word) => /^-[a-zA-Z]*v|^--verbose$/.test(word));
    if (!isVerbose && argv.some((word) => ETCD_PORT.test(word))) return yield* etcdClient(invocation, tools);
    const readsInput = argv.some((word) => /^[^=]*@-$/.test(word));
    const stdin = readsInput ? yield { kind: "stdin" } : undefined;
    const text = stdin?.kind === "file" ? stdin.text : "";
    const running = program({ words: argv, stdin: text, hasTerminal: hasTerminal !== false });
    let step = running.next();
    while (step.done !== true) step = running.next(yield* handleWebRequest(step.value));
    return yield* printOutput(step.value);
  };
}

/** wget has the options and messages of BusyBox here, as it has in containers. */
export function* wget({ argv, hasTerminal }: Invocation): Command {
  const running = wgetProgram({ words: argv, stdin: "", hasTerminal: hasTerminal !== false });
  let step = running.next();
  while (step.done !== true) step = running.next(yield* handleWebRequest(step.value));
  return yield* printOutput(step.value);
}

/** `openssl s_client`. */
export function* connectWithOpenssl(words: readonly string[]): Command {
  const running = sClient({ words, stdin: "", hasTerminal: false });
  let step = running.next();
  while (step.done !== true) step = running.next(yield* handleWebRequest(step.value));
  return yield* printOutput(step.value);
}

/** Lets a tool read the URLs that curl reaches. The command's host reports those of the internet. */
export function withUrlFetching(tool: Tool): Tool {
  return function* run(invocation, tools): Command {
    const script = tool(invocation, tools);
    if (!invocation.argv.some((word) => word.includes("://"))) return yield* script;
    let step = script.next();
    while (step.done !== true) {
      const request = step.value;
      step = script.next((request.kind === "fetch" ? yield* download(request.url) : undefined) ?? (yield request));
    }
    return step.value;
  };
}

function* download(url: string): Steps<CommandAnswer | undefined> {
  const running = fetchWithRedirects(
    targetOf(url),
    { headers: { "user-agent": "Go-http-client/1.1" }, isWary: true },
    (next) => next,
  );
  let step = running.next();
  while (step.done !== true) step = running.next(yield* handleWebRequest(step.value));
  const { outcome } = step.value.last;
  if (outcome.kind === "not-simulated")
    return { kind: "unreachable", message: `${dialProblem(url)}\nnot simulated: ${outcome.what}` };
  if (outcome.kind !== "got") return undefined;
  const { answer } = outcome;
  if (answer.kind === "http") {
    const headers = { status: `${answer.status} ${HTTP_REASON_PHRASES[answer.status] ?? ""}` };
    return { kind: "response", response: { code: answer.status, headers, body: answer.body ?? "" } };
  }
  const destination = `${outcome.ip}:${step.value.last.target.port}`;
  const untrusted = "tls: failed to verify certificate: x509: certificate signed by unknown authority";
  const problems: Readonly<Record<string, string>> = { refused: "connection refused", untrusted };
  return { kind: "unreachable", message: problems[answer.kind] ?? `dial tcp ${destination}: i/o timeout` };
}

function* printOutput({ stdout, stderr, code, notSimulated }: ToolResult): Steps<number> {
  if (stderr !== "") yield { kind: "print", to: "stderr", text: stderr };
  yield* print(stdout);
  yield* reportGap(notSimulated);
  return code;
}

function* handleWebRequest(request: WebOperation): Steps<WebOperationResult> {
  if (request.kind === "fetch") {
    const outcome = yield* (request.options.isTimed === true ? timedFetch : fetch)(request.target, request.options);
    yield* waitForSlowServer(outcome, request.options);
    return outcome;
  }
  if (request.kind === "read") return yield* readEntry(request.path);
  if (request.path !== "/dev/null") yield { kind: "write", path: request.path, text: request.text };
  return { kind: "written" };
}

/** The simulation delivers a response at once, together with the time that the server needs for it. */
function* waitForSlowServer(outcome: FetchOutcome, options: WebRequestOptions): Steps<void> {
  const latencyMillis = outcome.kind === "got" && "latencyMillis" in outcome.answer ? outcome.answer.latencyMillis : 0;
  if (latencyMillis >= NOTICEABLE_MILLIS)
    yield { kind: "sleep", millis: Math.min(latencyMillis, responseLimit(options)) };
}

function* timedFetch(target: WebTarget, options: WebRequestOptions): Steps<FetchOutcome> {
  const startedAt = yield* now();
  const outcome = yield* fetch(target, options);
  return withTiming(outcome, options, { lookupMillis: 0, totalMillis: (yield* now()) - startedAt });
}

function* fetch(target: WebTarget, options: WebRequestOptions): Steps<FetchOutcome> {
  const host = target.ip ?? (yield* listedAddress(target.host)) ?? target.host;
  if (/^(?:localhost$|127\.)/i.test(host)) return yield* fetchFromLocalhost(target, options);
  const startedAt = yield* now();
  const { ip, answer } = yield* sendFromLaptop(host, {
    exchange: exchangeOf(target, options),
    ip: target.ip,
    timeLimitMillis: options.timeLimitMillis,
  });
  if (answer === undefined) return (yield* readSuppliedDownload(target, options)) ?? { kind: "unknown" };
  if (answer.kind === "not-simulated") return answer;
  // The simulation knows at once that no response will come, but curl must wait for its timeout.
  if (answer.kind === "dropped" || answer.kind === "silent")
    yield* sleepUntil(startedAt + (options.timeLimitMillis ?? TCP_CONNECT_TIMEOUT_MILLIS));
  return { kind: "got", ip, answer };
}

interface OutsideRequest {
  readonly exchange: Exchange;
  readonly ip?: string | undefined;
  readonly timeLimitMillis: number | undefined;
}

/** A TCP handshake. Returns undefined if the host's name is unknown. */
export function* connectFromLaptop({ host, port }: Dialed, timeLimitMillis: number): Steps<FetchResponse | undefined> {
  return (yield* sendFromLaptop(host, { exchange: { kind: "tcp", port }, timeLimitMillis })).answer;
}

interface Sent {
  /** The address that the public DNS gave for the host, or else the host. */
  readonly ip: string;
  readonly answer: FetchResponse | undefined;
}

function* sendFromLaptop(host: string, request: OutsideRequest): Steps<Sent> {
  const answer = yield* fetchViaHost(host, request);
  if (answer !== undefined) return { ip: host, answer };
  const ip = isAddress(host) ? host : yield* addressOf(host);
  return ip === undefined ? { ip: host, answer } : { ip, answer: yield* fetchViaHost("network", { ...request, ip }) };
}

/** Resolves a name in the public DNS. */
function* addressOf(name: string): Steps<string | undefined> {
  const message = { kind: "name-query", name, type: "A" };
  const reply = yield {
    kind: "call",
    url: "ssh://names",
    hasCertificate: true,
    message,
    timeoutMillis: TCP_CONNECT_TIMEOUT_MILLIS,
  };
  return reply.kind === "reply" ? (reply.message as NameReply).reply.records[0]?.value : undefined;
}

function* sleepUntil(until: number): Steps<void> {
  const remainingMillis = until - (yield* now());
  if (remainingMillis > 0) yield { kind: "sleep", millis: remainingMillis };
}

/** Sends a request to a local port of `kubectl proxy` or `kubectl port-forward`. */
function* fetchFromLocalhost(target: WebTarget, options: WebRequestOptions): Steps<FetchOutcome> {
  const forwarded = yield* fetchThroughTunnel(target, options);
  if (forwarded !== undefined)
    return forwarded.kind === "not-simulated" ? forwarded : { kind: "got", ip: "127.0.0.1", answer: forwarded };
  const { port, path, isTls } = target;
  if (isTls) return { kind: "not-simulated", what: "TLS at a port of this machine" };
  const request = apiRequestOf({ ...options, path });
  const reply = yield { kind: "request", request, to: localUrl(port) };
  const answer = reply.kind === "response" ? toHttpResponse(reply.response) : ({ kind: "refused" } as const);
  return { kind: "got", ip: "127.0.0.1", answer };
}

/** Returns undefined unless a port-forward owns the port. */
function* fetchThroughTunnel(target: WebTarget, options: WebRequestOptions): Steps<FetchResponse | undefined> {
  const { port } = target;
  const { timeLimitMillis: timeoutMillis = TCP_CONNECT_TIMEOUT_MILLIS } = options;
  const deadline = (yield* now()) + timeoutMillis;
  const message = { kind: "local-connection", port, exchange: exchangeOf(target, options) };
  const reply = yield {
    kind: "call",
    url: TUNNEL_SCHEME + localUrl(port),
    hasCertificate: false,
    message,
    timeoutMillis,
  };
  if (reply.kind !== "reply") return reply.kind === "timeout" ? { kind: "silent" } : undefined;
  const { answer } = reply.message as { readonly answer: FetchResponse };
  if (answer.kind === "silent") yield* sleepUntil(deadline);
  return answer;
}

function toHttpResponse(response: ApiResponse): Answer {
  const { code, headers = {} } = response;
  const lines = Object.entries(headers).map(([name, value]) => `${canonicalHeaderName(name)}: ${value}`);
  const { location } = headers;
  return {
    kind: "http",
    status: code,
    latencyMillis: 0,
    body: textOfResponse(response),
    head: [`HTTP/1.1 ${code} ${HTTP_REASON_PHRASES[code] ?? ""}`, ...lines],
    ...(location === undefined ? {} : { location }),
  };
}

function canonicalHeaderName(name: string): string {
  return name === "etag" ? "ETag" : name.replace(/\b[a-z]/g, (letter) => letter.toUpperCase());
}

function isAddress(host: string): boolean {
  return /^\d+(?:\.\d+){3}$/.test(host);
}

/** Sends the request to a node or to the network. Returns undefined if no host has that name or address. */
function* fetchViaHost(
  destination: string,
  { exchange, ip, timeLimitMillis }: OutsideRequest,
): Steps<FetchResponse | undefined> {
  const message = {
    kind: "outside-request",
    exchange,
    ...(ip === undefined ? {} : { ip }),
    ...(timeLimitMillis === undefined ? {} : { timeLimitMillis }),
  };
  const timeoutMillis =
    timeLimitMillis === undefined ? TCP_CONNECT_TIMEOUT_MILLIS : timeLimitMillis + REPORT_GRACE_MILLIS;
  const reply = yield { kind: "call", url: `ssh://${destination}`, hasCertificate: true, message, timeoutMillis };
  if (reply.kind === "reply") return (reply.message as { readonly answer: FetchResponse }).answer;
  return reply.kind === "unreachable" && reply.message === "no such host" ? undefined : { kind: "dropped" };
}
