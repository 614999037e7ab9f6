// curl on the learner's machine, which is none of the cluster's: it reaches nodes, their node ports and balancers, and what kubectl serves beside the prompt; no cluster IP.
import { dialProblem } from "../api/dial-problem.ts";
import { downloaded } from "./downloads.ts";
import { wget as wgetProgram } from "../posix/web/wget.ts";
import { apiRequestOf, textOfResponse } from "../api/plain-http.ts";
import type { ApiResponse } from "../api/wire.ts";
import type { Command, CommandAnswer, Invocation } from "../client/command.ts";
import { localUrl } from "../client/listeners.ts";
import { reportGap } from "../client/not-simulated.ts";
import type { Answer } from "../network/exchange.ts";
import type { NameReply } from "../network/resolve.ts";
import { STATUS_WORDS } from "../network/status-words.ts";
import type { Printed } from "../posix/tool.ts";
import { curl as program } from "../posix/web/curl.ts";
import {
  CONNECT_MILLIS,
  exchangeOf,
  fetchAll,
  type Fetched,
  type Order,
  type Outcome,
  type Target,
  targetOf,
  timed,
  type WebAnswer,
  type WebAsk,
} from "../posix/web/request.ts";
import { lookAt } from "./file-tree.ts";
import { now, print, type Steps } from "./say.ts";
import type { Tool } from "./tool.ts";

/** Source: etcd --listen-client-urls, as kubeadm sets it. */
const ETCD_PORT = /^(?:https?:\/\/)?[\w.-]+:2379(?:\/|$)/;

/** What a node that lives may take beyond the limit to say that nobody answered. */
const ANSWER_MILLIS = 1000;

/** @param toEtcd what speaks to the members of etcd */
export function curl(toEtcd: Tool): Tool {
  return function* run(invocation, tools): Command {
    const { argv, hasTerminal } = invocation;
    if (argv.some((word) => ETCD_PORT.test(word))) return yield* toEtcd(invocation, tools);
    const readsInput = argv.some((word) => word === "@-");
    const stdin = readsInput ? yield { kind: "stdin" } : undefined;
    const text = stdin?.kind === "file" ? stdin.text : "";
    const running = program({ words: argv, stdin: text, hasTerminal: hasTerminal !== false });
    let step = running.next();
    while (step.done !== true) step = running.next(yield* answered(step.value));
    return yield* ended(step.value);
  };
}

/** wget has the options and messages of BusyBox here, as it has in containers. */
export function* wget({ argv, hasTerminal }: Invocation): Command {
  const running = wgetProgram({ words: argv, stdin: "", hasTerminal: hasTerminal !== false });
  let step = running.next();
  while (step.done !== true) step = running.next(yield* answered(step.value));
  return yield* ended(step.value);
}

/** Lets a tool read the URLs that curl reaches. The command's host reports those of the internet. */
export function downloading(tool: Tool): Tool {
  return function* run(invocation, tools): Command {
    const script = tool(invocation, tools);
    if (!invocation.argv.some((word) => word.includes("://"))) return yield* script;
    let step = script.next();
    while (step.done !== true) {
      const ask = step.value;
      step = script.next((ask.kind === "fetch" ? yield* download(ask.url) : undefined) ?? (yield ask));
    }
    return step.value;
  };
}

function* download(url: string): Steps<CommandAnswer | undefined> {
  const running = fetchAll(
    targetOf(url),
    { headers: { "user-agent": "Go-http-client/1.1" }, isWary: true },
    (next) => next,
  );
  let step = running.next();
  while (step.done !== true) step = running.next(yield* answered(step.value));
  const { outcome } = step.value.last;
  if (outcome.kind === "not-simulated")
    return { kind: "unreachable", message: `${dialProblem(url)}\nnot simulated: ${outcome.what}` };
  if (outcome.kind !== "got") return undefined;
  const { answer } = outcome;
  if (answer.kind === "http") {
    const headers = { status: `${answer.status} ${STATUS_WORDS[answer.status] ?? ""}` };
    return { kind: "response", response: { code: answer.status, headers, body: answer.body ?? "" } };
  }
  const place = `${outcome.ip}:${step.value.last.target.port}`;
  const untrusted = "tls: failed to verify certificate: x509: certificate signed by unknown authority";
  const problems: Readonly<Record<string, string>> = { refused: "connection refused", untrusted };
  return { kind: "unreachable", message: problems[answer.kind] ?? `dial tcp ${place}: i/o timeout` };
}

function* ended({ stdout, stderr, code, notSimulated }: Printed): Steps<number> {
  if (stderr !== "") yield { kind: "print", to: "stderr", text: stderr };
  yield* print(stdout);
  yield* reportGap(notSimulated);
  return code;
}

function* answered(ask: WebAsk): Steps<WebAnswer> {
  if (ask.kind === "fetch") return yield* (ask.order.isTimed === true ? timedFetch : fetch)(ask.target, ask.order);
  if (ask.kind === "read") return yield* lookAt(ask.path);
  if (ask.path !== "/dev/null") yield { kind: "write", path: ask.path, text: ask.text };
  return { kind: "written" };
}

function* timedFetch(target: Target, order: Order): Steps<Outcome> {
  const began = yield* now();
  const outcome = yield* fetch(target, order);
  return timed(outcome, order, { lookupMillis: 0, totalMillis: (yield* now()) - began });
}

function* fetch(target: Target, order: Order): Steps<Outcome> {
  const host = target.ip ?? target.host;
  if (/^(?:localhost$|127\.)/.test(host)) return yield* fromThisMachine(target, order);
  const began = yield* now();
  const answer =
    (yield* atNode(host, target, order)) ??
    (yield* beyond(isAddress(host) ? host : yield* addressOf(host), target, order));
  if (answer === undefined) return (yield* downloaded(target, order)) ?? { kind: "unknown" };
  if (answer.kind === "not-simulated") return answer;
  // Whoever answers knows at once that nobody will; curl does not.
  if (answer.kind === "dropped" || answer.kind === "silent")
    yield* passed(began + (order.patienceMillis ?? CONNECT_MILLIS));
  return { kind: "got", ip: host, answer };
}

function* beyond(ip: string | undefined, target: Target, order: Order): Steps<Fetched | undefined> {
  return ip === undefined ? undefined : yield* atNode("network", { ...target, ip }, order);
}

/** What the public DNS has for a name. */
function* addressOf(name: string): Steps<string | undefined> {
  const message = { kind: "name-query", name, type: "A" };
  const heard = yield {
    kind: "call",
    url: "ssh://names",
    hasCertificate: true,
    message,
    timeoutMillis: CONNECT_MILLIS,
  };
  return heard.kind === "reply" ? (heard.message as NameReply).reply.records[0]?.value : undefined;
}

/** Waits until a moment, if it is still to come. */
function* passed(until: number): Steps<void> {
  const left = until - (yield* now());
  if (left > 0) yield { kind: "sleep", millis: left };
}

/** Asks a port that `kubectl proxy` or `kubectl port-forward` serves beside the prompt. */
function* fromThisMachine({ port, path, isTls }: Target, order: Order): Steps<Outcome> {
  if (isTls) return { kind: "not-simulated", what: "TLS at a port of this machine" };
  const request = apiRequestOf({ ...order, path });
  const heard = yield { kind: "request", request, to: localUrl(port) };
  const answer = heard.kind === "response" ? answerIn(heard.response) : ({ kind: "refused" } as const);
  return { kind: "got", ip: "127.0.0.1", answer };
}

function answerIn(response: ApiResponse): Answer {
  const { code, headers = {} } = response;
  const lines = Object.entries(headers).map(([name, value]) => `${written(name)}: ${value}`);
  const { location } = headers;
  return {
    kind: "http",
    status: code,
    latencyMillis: 0,
    body: textOfResponse(response),
    head: [`HTTP/1.1 ${code} ${STATUS_WORDS[code] ?? ""}`, ...lines],
    ...(location === undefined ? {} : { location }),
  };
}

function written(name: string): string {
  return name === "etag" ? "ETag" : name.replace(/\b[a-z]/g, (letter) => letter.toUpperCase());
}

function isAddress(host: string): boolean {
  return /^\d+(?:\.\d+){3}$/.test(host);
}

/** What a node says to whom its packets come; undefined where nobody has that name or address. */
function* atNode(place: string, target: Target, order: Order): Steps<Fetched | undefined> {
  const { patienceMillis } = order;
  const message = {
    kind: "outside-request",
    exchange: exchangeOf(target, order),
    ...(target.ip === undefined ? {} : { ip: target.ip }),
    ...(patienceMillis === undefined ? {} : { patienceMillis }),
  };
  const timeoutMillis = patienceMillis === undefined ? CONNECT_MILLIS : patienceMillis + ANSWER_MILLIS;
  const heard = yield { kind: "call", url: `ssh://${place}`, hasCertificate: true, message, timeoutMillis };
  if (heard.kind === "reply") return (heard.message as { readonly answer: Fetched }).answer;
  return heard.kind === "unreachable" && heard.message === "no such host" ? undefined : { kind: "dropped" };
}
