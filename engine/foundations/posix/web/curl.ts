// Simulates curl 7.88 of Debian 12 (curl(1), src/tool_cb_dbg.c). Not modeled: progress meters; -v with redirects.
import { encodeBase64 } from "../../formats/encoding/base64.ts";
import type { TlsHandshake } from "../../formats/tls.ts";
import { byteLength } from "../../kernel/byte-length.ts";
import { CURL_UNKNOWN_CA_MESSAGE } from "../../../network/stack/http-messages.ts";
import { type Options, optionsOf } from "../options.ts";
import { gapInResponse } from "../../kernel/not-simulated.ts";
import { notSimulated, type ToolResult } from "../tool.ts";
import {
  TCP_CONNECT_TIMEOUT_MILLIS,
  fetchWithRedirects,
  type FetchResponse,
  headerProblem,
  headersOf,
  type RedirectHop,
  transferEach,
  urlProblem,
  type WebRequestOptions,
  type WebTarget,
  targetOf,
  readTextFile,
  type WebSteps,
  type WebCall,
  writeTextFile,
} from "./request.ts";
import { handshakeLines, http2RequestLines, TLS_LETTERS, TLS_MAX, TLS_NAMES, tlsOptionsOf } from "./curl-tls.ts";
import { expandRange, withKeepAlive, sharedConnections } from "./transfers.ts";
import { urlEncoded } from "./url-encode.ts";
import { unknownVariable, writeOut } from "./write-out.ts";

function fail(stderr: string, code = 1): ToolResult {
  return { code, stdout: "", stderr };
}

/** Control characters serve as the letters of options that have only a long name. */
const CONNECT_TIMEOUT = "\u0001";

const RESOLVE = "\u0003";
const BINARY = "\u0004";
const JSON_TEXT = "\u0005";
const URL_ENCODED = "\u0018";

const TIMEOUT_OPTIONS: readonly string[] = ["m", CONNECT_TIMEOUT];
const TRY_HELP = "curl: try 'curl --help' or 'curl --manual' for more information\n";
const NOT_A_NUMBER = `expected a proper numerical parameter\n${TRY_HELP}`;

const OPTIONS = {
  letters: `sSkLfiIvOGgo:w:m:H:X:d:A:u:${CONNECT_TIMEOUT}:${TLS_LETTERS}${RESOLVE}:${BINARY}:${JSON_TEXT}:${URL_ENCODED}:`,
  long: {
    silent: "s",
    "show-error": "S",
    insecure: "k",
    location: "L",
    fail: "f",
    output: "o",
    "write-out": "w",
    "max-time": "m",
    header: "H",
    request: "X",
    data: "d",
    "connect-timeout": CONNECT_TIMEOUT,
    include: "i",
    head: "I",
    verbose: "v",
    "user-agent": "A",
    user: "u",
    "remote-name": "O",
    ...TLS_NAMES,
    resolve: RESOLVE,
    "data-binary": BINARY,
    json: JSON_TEXT,
    "data-urlencode": URL_ENCODED,
    get: "G",
    globoff: "g",
  },
} as const;

/** `curl [-s] [-f] [-L] [-i] [-I] [-v] [-o FILE] [-w FORMAT] [-m SECONDS] [-X METHOD] [-H LINE] [-A NAME] [-d TEXT] URL`. */
export function* curl(call: WebCall): WebSteps<ToolResult> {
  const options = optionsOf(call.words, OPTIONS);
  const ranges = options.operands.map((url) =>
    call.keepsAlive === true && !options.has("g") ? expandRange(url) : [url],
  );
  const urls = ranges.flat();
  const unsupported = (urls.length === 0 ? [""] : urls).map((url) => findUnsupported(options, url)).find(Boolean);
  if (unsupported !== undefined) return notSimulated("curl", unsupported, { code: 2 });
  const invalidTimeout = options.given.find(
    ([name, value]) => TIMEOUT_OPTIONS.includes(name) && !/^(?:\d+\.?|\d*\.\d+)(?:e\d+)?$/.test(value),
  );
  if (invalidTimeout !== undefined)
    return fail(`curl: option ${invalidTimeout[0] === "m" ? "-m" : "--connect-timeout"}: ${NOT_A_NUMBER}`, 2);
  if (options.values(TLS_MAX).some((version) => !/^(?:1\.[0-3]|default)$/.test(version)))
    return fail(`curl: option --tls-max: is badly used here\n${TRY_HELP}`, 2);
  if (urls.length === 0) return fail("curl: (2) no URL specified\n", 2);
  const keepsAlive =
    call.keepsAlive === true && headersOf(options.values("H"))["connection"]?.toLowerCase() !== "close";
  const shared = keepsAlive ? sharedConnections(urls) : [];
  if (options.has("v") && shared.some(Boolean)) return notSimulated("curl", "-v with a reused connection", { code: 2 });
  const files = ranges.flatMap((range, at) => range.map(() => options.values("o")[at]));
  if (urls.length > ranges.length && files.some((file) => /#\d/.test(file ?? "")))
    return notSimulated("curl", "#N in the name of a file", { code: 2 });
  const output = (url: string, at: number): string =>
    files[at] ?? (options.has("O") ? url.replace(/[?#].*/, "").replace(/^.*\//, "") || "curl_response" : "-");
  return yield* transferEach(
    urls,
    (url, at) => withKeepAlive(transfer(call, options, url, output(url, at)), shared[at]),
    false,
  );
}

/** Each `-o` belongs to one URL. */
function* transfer(call: WebCall, options: Options, url: string, output: string): WebSteps<ToolResult> {
  const trust = yield* tlsOptionsOf(options, targetOf(url));
  if ("problem" in trust) return fail(`curl: (${trust.code}) ${trust.problem}\n`, trust.code);
  const body = yield* bodyOf(options, call);
  const request = { ...requestOptionsOf(options, options.has("G") ? undefined : body), ...trust };
  const resolveTarget = (target: WebTarget): WebTarget =>
    applyResolveOption({ ...target, path: withoutDotSegments(target.path) }, options);
  const { hops, last } = yield* fetchWithRedirects(
    resolveTarget(targetOf(options.has("G") ? withQuery(url, body) : url)),
    request,
    options.has("L") ? resolveTarget : undefined,
    { ...requestOptionsOf(options, undefined), ...trust },
  );
  const { target, outcome } = last;
  if (outcome.kind === "not-simulated") return notSimulated("curl", outcome.what);
  if (request.tls !== undefined && lacksHandshake(last))
    return notSimulated("curl", "the TLS handshake of this server", { instead: "leave out -v and the TLS versions" });
  const result =
    outcome.kind === "unknown"
      ? { problem: `Could not resolve host: ${target.host}`, code: 6, status: 0 }
      : transferResultOf(outcome.answer, target, {
          isStrict: options.has("f"),
          timeLimitMillis: request.timeLimitMillis,
        });
  const heads = options.has("i") || options.has("I") ? hops.map(formatResponseHead).join("") : "";
  const verboseLog = options.has("v")
    ? formatVerboseLog(last, request, result, { options, hasTerminal: call.hasTerminal })
    : "";
  const saved = yield* saveOutput(result, output, heads);
  return {
    notSimulated: outcome.kind === "got" ? gapInResponse(outcome.answer, "curl") : undefined,
    ...formatOutput(saved, options, verboseLog, writeOut(options.value("w") ?? "", { ...saved, ...result, hops })),
  };
}

/** Whether a server has responded over TLS without describing the session. */
function lacksHandshake({ target, outcome }: RedirectHop): boolean {
  if (!target.isTls || outcome.kind !== "got") return false;
  return outcome.answer.kind === "http" && outcome.answer.tls === undefined;
}

/** `-G` sends the data in the URL. */
function withQuery(url: string, data: string | undefined): string {
  const plain = url.replace(/#.*/, "");
  return data === undefined ? url : `${plain}${plain.includes("?") ? "&" : "?"}${data}`;
}

function findUnsupported(options: Options, url: string): string | undefined {
  // In a query, such as one in PromQL, curl takes any brackets or braces for a range or a list.
  if (!options.has("g") && /\[\w+-\w+\]|\{.*,.*\}|\?.*(?:\[[^\]]|\{)/.test(url)) return `the range or list in ${url}`;
  if (options.has("v") && options.has("L")) return "-v with -L";
  const header = options.values("H").find((line) => !/^[^@:][^:]*:\s*\S/.test(line));
  if (header !== undefined) return `-H '${header}', which is not NAME: VALUE`;
  return (
    options.unknown ??
    headerProblem(options.values("H")) ??
    urlProblem(url) ??
    unknownVariable(options.value("w") ?? "")
  );
}

/** Source: RFC 3986, section 5.2.4. Unlike in a file's path, an empty segment counts. */
function withoutDotSegments(pathAndQuery: string): string {
  return pathAndQuery.replace(/^[^?]*/, (path) => {
    const segments = path
      .replace(/\/\.\.?$/, "$&/")
      .split("/")
      .slice(1);
    const resolved: string[] = [];
    for (const segment of segments)
      if (segment === "..") resolved.pop();
      else if (segment !== ".") resolved.push(segment);
    return `/${resolved.join("/")}`;
  });
}

/** Applies `--resolve HOST:PORT:ADDRESS`, which overrides DNS. */
function applyResolveOption(target: WebTarget, options: Options): WebTarget {
  const entries = options.values(RESOLVE).map((word) =>
    word
      .toLowerCase()
      .replaceAll(/^\+|[[\]]/g, "")
      .split(/[:,]/),
  );
  const [, , ip] =
    entries.find(
      ([host, port]) => ["*", target.host.toLowerCase()].includes(host ?? "") && Number(port) === target.port,
    ) ?? [];
  // curl resolves these names itself. Source: curl lib/hostip.c.
  if (ip === undefined && /.\.localhost$/i.test(target.host)) return { ...target, ip: "127.0.0.1" };
  return ip === undefined ? target : { ...target, ip };
}

/** Joins the request body from `-d TEXT`, `-d @FILE` (without line ends) and `--data-binary @FILE` (unchanged). */
function* bodyOf(options: Options, call: WebCall): WebSteps<string | undefined> {
  const parts: string[] = [];
  for (const letter of ["d", BINARY, JSON_TEXT])
    for (const word of options.values(letter)) {
      const path = word.slice(1);
      let text = word;
      if (word.startsWith("@")) text = path === "-" ? call.stdin : ((yield* readTextFile(path)) ?? "");
      parts.push(letter === "d" && word.startsWith("@") ? text.replaceAll("\n", "") : text);
    }
  for (const word of options.values(URL_ENCODED)) parts.push(yield* urlEncoded(word, call.stdin));
  return parts.length === 0 ? undefined : parts.join("&");
}

function requestOptionsOf(options: Options, body: string | undefined): WebRequestOptions {
  const methodForBody = body === undefined ? undefined : "POST";
  const method = options.value("X") ?? (options.has("I") ? "HEAD" : methodForBody);
  const agent = options.value("A") ?? "curl/7.88.1";
  const authorization = options.values("u").map((pair) => `Authorization: Basic ${encodeBase64(pair)}`);
  const customHeaders = headersOf([...authorization, ...options.values("H")]);
  const isJson = options.has(JSON_TEXT);
  const type = isJson ? { "content-type": JSON_TYPE, accept: JSON_TYPE } : { "content-type": FORM };
  const form = { "content-length": String(byteLength(body ?? "")), ...type };
  return {
    headers: {
      "user-agent": agent,
      accept: "*/*",
      ...customHeaders,
      ...(body === undefined ? {} : form),
      ...(isJson ? type : {}),
      ...customHeaders,
    },
    ...(method === undefined ? {} : { method }),
    ...(body === undefined ? {} : { body }),
    ...timeOptions(options),
    ...(["i", "I", "v"].some((letter) => options.has(letter)) ? { showsHead: true } : {}),
  };
}

function timeOptions({
  has,
  value,
}: Options): Pick<WebRequestOptions, "timeLimitMillis" | "limitsOnlyConnect" | "isTimed"> {
  const seconds = Number(value("m") ?? value(CONNECT_TIMEOUT) ?? "");
  return {
    ...(seconds > 0 ? { timeLimitMillis: seconds * 1000 } : {}),
    ...(has("m") ? {} : { limitsOnlyConnect: true }),
    ...(value("w")?.includes("%{time_") === true ? { isTimed: true } : {}),
  };
}

const FORM = "application/x-www-form-urlencoded";
const JSON_TYPE = "application/json";

function responseHeadLines({ outcome }: RedirectHop): readonly string[] {
  return outcome.kind === "got" && outcome.answer.kind === "http" ? (outcome.answer.head ?? []) : [];
}

function formatResponseHead(hop: RedirectHop): string {
  const lines = responseHeadLines(hop);
  return lines.length === 0 ? "" : [...lines, "", ""].join("\r\n");
}

/** Source: errno(3), as curl prints it. */
const CONNECT_ERRORS: Readonly<Record<string, string>> = {
  refused: "Connection refused",
  unreachable: "No route to host",
  dropped: "Connection timed out",
};

/** `-v`: what curl does, sends (`>`) and receives (`<`). */
function formatVerboseLog(
  hop: RedirectHop,
  request: WebRequestOptions,
  result: TransferResult,
  { options, hasTerminal }: { readonly options: Options; readonly hasTerminal: boolean },
): string {
  const { target, outcome } = hop;
  const { host, port } = target;
  const problem = "problem" in result ? [`* ${result.problem.split("\n")[0]}`, "* Closing connection 0"] : [];
  if (outcome.kind !== "got") return joinLines(problem);
  const { ip, answer: response } = outcome;
  const cached = [`* Added ${host}:${port}:${ip} to DNS cache`, `* Hostname ${host} was found in DNS cache`];
  const trying = [...(target.ip === undefined ? [] : cached), `*   Trying ${ip}:${port}...`].join("\n");
  const reason = CONNECT_ERRORS[response.kind];
  const refused = reason === undefined ? [] : [`* connect to ${ip} port ${port} failed: ${reason}`];
  const tls = "tls" in response ? response.tls : undefined;
  const connected = [
    `* Connected to ${host} (${ip}) port ${port} (#0)`,
    ...(tls === undefined ? [] : handshakeLines(tls, request, options, host)).map((line) => `* ${line}`),
  ];
  if (response.kind === "untrusted") return joinLines([trying, ...connected, ...problem]);
  const isConnected = response.kind === "http" || response.kind === "silent";
  if (!isConnected) return joinLines([trying, ...refused, ...problem]);
  const sent = [...connected, ...requestLines(target, request, tls)];
  const received = responseHeadLines(hop).map((line) => `< ${line}\r`);
  const log = [trying, ...sent, ...formatByteCount("}", request.body, hasTerminal), ...received];
  if (problem.length > 0) return joinLines([...log, ...problem]);
  const bytes = formatByteCount("{", "body" in result ? result.body : "", hasTerminal);
  return joinLines([...log, "< \r", ...bytes, `* Connection #0 to host ${host} left intact`]);
}

function requestLines(target: WebTarget, request: WebRequestOptions, tls: TlsHandshake | undefined): readonly string[] {
  if (tls?.kind === "session" && tls.isHttp2) return http2RequestLines(target, request);
  return [
    ...(tls === undefined ? [] : ["* using HTTP/1.1"]),
    ...requestHeadLines(target, request).map((line) => `> ${line}`),
  ];
}

/** curl omits the count on a terminal, where the data itself is visible. */
function formatByteCount(sign: "{" | "}", text = "", hasTerminal = false): readonly string[] {
  return text === "" || hasTerminal ? [] : [`${sign} [${byteLength(text)} bytes data]`];
}

function joinLines(lines: readonly string[]): string {
  return lines.map((line) => `${line}\n`).join("");
}

function requestHeadLines(
  { host, port, path, isTls }: WebTarget,
  { method = "GET", headers }: WebRequestOptions,
): readonly string[] {
  const { host: named = port === (isTls ? 443 : 80) ? host : `${host}:${port}`, ...others } = headers;
  const shown = Object.entries({ host: named, ...others }).map(([name, value]) => `${capitalize(name)}: ${value}\r`);
  return [`${method} ${path} HTTP/1.1\r`, ...shown, "\r"];
}

function capitalize(name: string): string {
  return name.replace(/\b[a-z]/g, (letter) => letter.toUpperCase());
}

/** With `-o`, writes the response to a file, which leaves nothing to print. */
function* saveOutput(
  result: TransferResult,
  path: string,
  heads: string,
): WebSteps<TransferResult & { readonly heads: string }> {
  if (!("body" in result) || path === "-") return { ...result, heads };
  const { status } = result;
  const problem = yield* writeTextFile(heads + result.body, path);
  return problem === undefined
    ? { body: "", status, heads: "" }
    : { problem: "Failure writing output to destination", code: 23, status, heads: "" };
}

function formatOutput(
  result: TransferResult & { readonly heads: string },
  options: Options,
  verboseLog: string,
  tail: string,
): ToolResult {
  if ("body" in result) return { code: 0, stdout: `${result.heads}${result.body}${tail}`, stderr: verboseLog };
  const error = options.has("s") && !options.has("S") ? "" : `curl: (${result.code}) ${result.problem}\n`;
  return { code: result.code, stdout: `${result.heads}${tail}`, stderr: verboseLog + error };
}

type TransferResult =
  | { readonly body: string; readonly status: number }
  | { readonly problem: string; readonly code: number; readonly status: number };

/** Source: curl(1), EXIT CODES; curl 7.88 lib/connect.c is_connected, lib/multi.c multi_handle_timeout. */
function transferResultOf(
  response: FetchResponse,
  { host, port, isTls }: WebTarget,
  limits: { readonly isStrict: boolean; readonly timeLimitMillis: number | undefined },
): TransferResult {
  if (response.kind === "silent") {
    const problem = `Operation timed out after ${limits.timeLimitMillis ?? 0} milliseconds with 0 bytes received`;
    return { problem, code: 28, status: 0 };
  }
  if (response.kind === "dropped" && limits.timeLimitMillis !== undefined)
    return { problem: `Connection timed out after ${limits.timeLimitMillis} milliseconds`, code: 28, status: 0 };
  if (response.kind === "untrusted") return handshakeFailure(response.problem ?? CURL_UNKNOWN_CA_MESSAGE);
  if (response.kind === "accepted") return isTls ? NO_TLS : EMPTY_REPLY;
  if (response.kind !== "http") {
    const isDropped = response.kind === "dropped";
    const problem = `Failed to connect to ${host} port ${port} after ${isDropped ? TCP_CONNECT_TIMEOUT_MILLIS : 0} ms: Couldn't connect to server`;
    return { problem, code: isDropped ? 28 : 7, status: 0 };
  }
  const { status, body = "" } = response;
  if (limits.isStrict && status >= 400)
    return { problem: `The requested URL returned error: ${status}`, code: 22, status };
  return { body, status };
}

/** An alert from the server begins with OpenSSL's error code, or with SSL_read after the handshake. Any other problem is curl's own verdict. */
function handshakeFailure(problem: string): TransferResult {
  if (problem.startsWith("unable to set private key")) return { problem, code: 58, status: 0 };
  if (problem.startsWith("OpenSSL SSL_read")) return { problem, code: 56, status: 0 };
  if (!problem.startsWith("0A")) return { problem, code: 60, status: 0 };
  return { problem: `OpenSSL/3.0.19: error:${problem}`, code: 35, status: 0 };
}

const NO_TLS: TransferResult = { problem: "error:0A00010B:SSL routines::wrong version number", code: 35, status: 0 };
const EMPTY_REPLY: TransferResult = { problem: "Empty reply from server", code: 52, status: 0 };
