// URL parsing, redirects and headers, shared by wget and curl. The clients yield their network and file operations to
// the caller.
import { downloads } from "./downloads.ts";
import type { TlsHandshake, TlsOffer } from "../../formats/tls.ts";
import type { Millis } from "../../kernel/process.ts";
import type { Answer, Exchange } from "../../../network/stack/exchange.ts";
import type { PathLookup, ToolResult } from "../tool.ts";
import { HTTP_REASON_PHRASES } from "../../../network/stack/http-messages.ts";

/** The kernel's connect timeout. Source: Linux tcp(7), tcp_syn_retries 6: 127 s. */
export const TCP_CONNECT_TIMEOUT_MILLIS: Millis = 127_000;

export interface WebCall {
  /** The command name, followed by its arguments. */
  readonly words: readonly string[];
  readonly stdin: string;
  /** Whether standard output is a terminal. */
  readonly hasTerminal: boolean;
  /** Whether several requests can share a connection here. */
  readonly keepsAlive?: true;
}

export interface WebTarget {
  /** Host and port as they were written. */
  readonly authority: string;
  readonly host: string;
  readonly port: number;
  readonly path: string;
  readonly isTls: boolean;
  /** An address that overrides DNS, as set by `curl --resolve`. */
  readonly ip?: string;
}

export function targetOf(url: string): WebTarget {
  const plain = url.replace(/^https?:\/\//i, "").replace(/#.*/, "");
  const slash = plain.search(/[/?]/);
  const authority = slash < 0 ? plain : plain.slice(0, slash);
  const [host, port] = authority.split(":");
  const isTls = /^https:/i.test(url);
  const path = slash < 0 ? "/" : plain.slice(slash).replace(/^\?/, "/?");
  return { authority, host, port: Number(port || (isTls ? 443 : 80)), path, isTls };
}

/** What is sent, and how long it may take. */
export interface WebRequestOptions {
  readonly method?: string;
  /** In lower case, with `user-agent`. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string;
  /** The timeout. Defaults to the kernel's connect timeout. */
  readonly timeLimitMillis?: number;
  /** `timeLimitMillis` does not limit the time that a server takes to respond. */
  readonly limitsOnlyConnect?: true;
  /** Asks for the `timing` of the outcome. */
  readonly isTimed?: true;
  /** Requests the status line and headers of the response. */
  readonly showsHead?: true;
  /** Verifies the server's certificate against the public CAs. */
  readonly isWary?: true;
  /** The CA certificate to verify against, in PEM. */
  readonly trusts?: string;
  /** The client certificate, in PEM. */
  readonly certificate?: string;
  readonly key?: { readonly path: string; readonly text: string };
  readonly tls?: TlsOffer;
  readonly keepAlive?: { readonly connection: string; readonly isLast?: true } | undefined;
}

export function exchangeOf({ authority, port, path, isTls }: WebTarget, options: WebRequestOptions): Exchange {
  const {
    timeLimitMillis: _patienceMillis,
    isTimed: _isTimed,
    limitsOnlyConnect: _limitsOnlyConnect,
    keepAlive,
    ...sent
  } = options;
  return { kind: "http", port, path, isTls, host: authority, ...sent, ...keepAlive };
}

/**
 * The server's response, or the reason why there is none: dropped packets, an untrusted server or an unmodeled case.
 */
export type FetchResponse =
  | Answer
  | { readonly kind: "dropped" }
  /** `problem` is absent if the certificate's only fault is an unknown CA. */
  | { readonly kind: "untrusted"; readonly problem?: string; readonly tls?: TlsHandshake }
  | { readonly kind: "not-simulated"; readonly what: string };

/** From the start of a request. */
interface Timing {
  readonly lookupMillis: Millis;
  readonly totalMillis: Millis;
}

/** Adds the server's stated latency to the measured time. A request without a response lasts at least its timeout. */
export function withTiming(
  outcome: FetchOutcome,
  { timeLimitMillis = TCP_CONNECT_TIMEOUT_MILLIS }: WebRequestOptions,
  measured: Timing,
): FetchOutcome {
  if (outcome.kind !== "got") return { ...outcome, timing: measured };
  const { answer } = outcome;
  const minMillis = answer.kind === "silent" || answer.kind === "dropped" ? timeLimitMillis : 0;
  const totalMillis = Math.max(
    minMillis,
    measured.totalMillis + ("latencyMillis" in answer ? answer.latencyMillis : 0),
  );
  return { ...outcome, timing: { ...measured, totalMillis } };
}

export type FetchOutcome = Attempt & { readonly timing?: Timing };

type Attempt =
  | { readonly kind: "not-simulated"; readonly what: string }
  /** The host name did not resolve. */
  | { readonly kind: "unknown" }
  | { readonly kind: "got"; readonly ip: string; readonly answer: FetchResponse };

export type WebOperation =
  | { readonly kind: "fetch"; readonly target: WebTarget; readonly options: WebRequestOptions }
  | { readonly kind: "read"; readonly path: string }
  /** Answered by `written`. */
  | { readonly kind: "write"; readonly path: string; readonly text: string };

export type WebOperationResult =
  | FetchOutcome
  | PathLookup
  | { readonly kind: "written"; readonly problem?: string | undefined };

/** A generator that yields I/O operations. The caller performs each one and resumes it with the result. */
export type WebSteps<Result> = Generator<WebOperation, Result, WebOperationResult>;
export type WebTool = (call: WebCall) => WebSteps<ToolResult>;

/** One request and its outcome. */
export interface RedirectHop {
  readonly target: WebTarget;
  readonly outcome: FetchOutcome;
}

/** The URLs of the internet that are simulated. */
const DOWNLOADS = {
  key: /^(?:pkgs\.k8s\.io|mirrors\.[\w.]+)\/.*\/v1\.\d+\/deb\/Release\.key$/,
  flannel: /^(?:github|raw\.githubusercontent)\.com\/(?:flannel-io|coreos)\/flannel\/.*\/kube-flannel\.yml$/,
};

/** Every response has a status line, and none to HEAD has a body, whatever its server models. */
function* fetch(target: WebTarget, options: WebRequestOptions): WebSteps<FetchOutcome> {
  const outcome = yield* send(target, options);
  if (outcome.kind !== "got" || outcome.answer.kind !== "http") return outcome;
  const { head, ...response } = outcome.answer;
  const statusLine = `HTTP/1.1 ${response.status} ${HTTP_REASON_PHRASES[response.status] ?? ""}`;
  const answer = {
    ...response,
    head:
      head ?? (options.showsHead === true ? [statusLine, "workbook: not simulated: the headers of this server"] : []),
    ...(options.method === "HEAD" && { body: "" }),
  };
  return { ...outcome, answer };
}

function* send(target: WebTarget, options: WebRequestOptions): WebSteps<FetchOutcome> {
  const file = (["key", "flannel"] as const).find((name) => DOWNLOADS[name].test(target.host + target.path));
  if (file !== undefined)
    return {
      kind: "got",
      ip: "192.0.2.1",
      answer: { kind: "http", status: 200, latencyMillis: 0, body: downloads[file] },
    };
  const answer = yield { kind: "fetch", target, options };
  if (
    answer.kind === "got" &&
    "latencyMillis" in answer.answer &&
    answer.answer.latencyMillis > responseLimit(options)
  ) {
    const timing = { lookupMillis: 0, ...answer.timing, totalMillis: responseLimit(options) };
    return { ...answer, answer: { kind: "silent" }, timing };
  }
  return answer.kind === "got" || answer.kind === "not-simulated" || answer.kind === "unknown"
    ? answer
    : { kind: "unknown" };
}

/** How long the client waits for a slow server. */
export function responseLimit({ timeLimitMillis, limitsOnlyConnect }: WebRequestOptions): Millis {
  return (limitsOnlyConnect === true ? undefined : timeLimitMillis) ?? Number.POSITIVE_INFINITY;
}

export function* readTextFile(path: string): WebSteps<string | undefined> {
  const found = yield { kind: "read", path };
  return found.kind === "file" ? found.text : undefined;
}

/** Returns an error message if the write fails. */
export function* writeTextFile(text: string, path: string): WebSteps<string | undefined> {
  const answer = yield { kind: "write", path, text };
  return answer.kind === "written" ? answer.problem : undefined;
}

/** Source: curl(1), --max-redirs. */
const REDIRECTS_MAX = 50;

export interface RedirectChain {
  readonly hops: readonly RedirectHop[];
  readonly last: RedirectHop;
}

/**
 * Sends a request and follows redirects only if `follow` is given, which may adjust the target of an absolute redirect.
 * After a 301, 302 or 303, the client sends `withoutBody` instead, if it has such a request.
 */
export function* fetchWithRedirects(
  first: WebTarget,
  options: WebRequestOptions,
  follow?: (target: WebTarget) => WebTarget,
  withoutBody: WebRequestOptions = options,
): WebSteps<RedirectChain> {
  let last: RedirectHop = { target: first, outcome: yield* fetch(first, options) };
  const hops = [last];
  if (follow === undefined) return { hops, last };
  for (let to = locationOf(last); to !== undefined; to = locationOf(last)) {
    if (hops.length > REDIRECTS_MAX)
      return { hops, last: { target: first, outcome: { kind: "not-simulated", what: "more than 50 redirects" } } };
    const target: WebTarget = to.startsWith("/") ? { ...last.target, path: to } : follow(targetOf(to));
    last = { target, outcome: yield* fetch(target, hops.every(keepsBody) ? options : withoutBody) };
    hops.push(last);
  }
  return { hops, last };
}

/** Source: RFC 9110, section 15.4. */
function keepsBody({ outcome }: RedirectHop): boolean {
  return outcome.kind === "got" && outcome.answer.kind === "http" && [307, 308].includes(outcome.answer.status);
}

function locationOf({ outcome }: RedirectHop): string | undefined {
  return outcome.kind === "got" && outcome.answer.kind === "http" ? outcome.answer.location : undefined;
}

/** Parses `Name: value` lines into a record with lowercase names. */
export function headersOf(lines: readonly string[]): Readonly<Record<string, string>> {
  return Object.fromEntries(
    lines.map((line) => {
      const [name, ...value] = line.split(":");
      return [name.trim().toLowerCase(), value.join(":").trim()];
    }),
  );
}

/** Reports a repeated header, which is not simulated. */
export function headerProblem(lines: readonly string[]): string | undefined {
  const names = lines.flatMap((line) => Object.keys(headersOf([line])));
  const duplicate = names.find((name, at) => names.indexOf(name) < at);
  return duplicate === undefined ? undefined : `sending the header ${duplicate} more than once`;
}

/** What is not simulated about a URL. */
export function urlProblem(url: string): string | undefined {
  if (/^(?!https?:)[a-z]+:\/\//i.test(url)) return `the protocol of ${url}`;
  const { authority, port } = targetOf(url);
  if (/^https?:\/[^/]/i.test(url) || /^\d+(?::|$)/.test(authority)) return `the form of the URL ${url}`;
  if (/[@[]/.test(authority)) return `a user name or an IPv6 address in ${url}`;
  return port >= 0 && port < 65_536 ? undefined : `the invalid port of ${url}`;
}

/** Fetches several URLs in turn. The exit code is that of the last, unless the client stops at a failure. */
export function* transferEach(
  urls: readonly string[],
  transfer: (url: string, at: number) => WebSteps<ToolResult>,
  stopsOnFailure: boolean,
): WebSteps<ToolResult> {
  let all: ToolResult = { code: 0, stdout: "", stderr: "" };
  for (const [at, url] of urls.entries()) {
    const { code, stdout, stderr, notSimulated = all.notSimulated } = yield* transfer(url, at);
    all = { code, notSimulated, stdout: all.stdout + stdout, stderr: all.stderr + stderr };
    if (code !== 0 && stopsOnFailure) break;
  }
  return all;
}
