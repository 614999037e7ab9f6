// An HAProxy backend: its servers, their health checks and its algorithm. Source: HAProxy's configuration manual, sections 4.2 and 5.2.
import type { Millis } from "../../../foundations/kernel/process.ts";
import type { HealthCheck, Peer, Pool } from "../reverse-proxy/pool.ts";
import {
  type HaproxyDiagnostics,
  lastOf,
  type HaproxyLine,
  millisOf,
  suggestKeyword,
  notSimulated,
  type HaproxySection,
} from "./sections.ts";

export interface Backend {
  readonly pool: Pool;
  readonly isHttp: boolean;
  readonly addsForwardedFor: boolean;
  readonly connectMillis: Millis;
  readonly readMillis: Millis;
  /** With `option redispatch`, how many other servers a failed connection may try. */
  readonly redispatches: number;
}

export interface HaproxyParseContext {
  readonly findings: HaproxyDiagnostics;
  /** The addresses of a name. HAProxy asks once, at its start. */
  readonly resolver: (host: string) => readonly string[];
}

const METHODS: ReadonlyMap<string, Pool["method"]> = new Map([
  ["roundrobin", "round-robin"],
  ["static-rr", "round-robin"],
  ["leastconn", "least-connections"],
  ["source", "address-hash"],
]);

/** Without a timeout, a connection lasts until the kernel gives up. */
const UNLIMITED_MILLIS: Millis = 127_000;

export function isHttp(section: HaproxySection): boolean {
  return lastOf(section, "mode")?.words[0] === "http";
}

export function backendOf(section: HaproxySection, context: HaproxyParseContext): Backend {
  const timeout = (name: string): Millis =>
    millisOf(lastOf(section, `timeout ${name}`)?.words[0] ?? "") || UNLIMITED_MILLIS;
  const method = METHODS.get(lastOf(section, "balance")?.words[0] ?? "") ?? "round-robin";
  const peers = section.lines.flatMap((line) =>
    line.keyword === "server" ? (peerOf(line, section, context) ?? []) : [],
  );
  const retries = Number(lastOf(section, "retries")?.words[0] ?? 3);
  return {
    pool: { name: section.name, method, peers },
    isHttp: isHttp(section),
    addsForwardedFor: lastOf(section, "option forwardfor") !== undefined,
    connectMillis: timeout("connect"),
    readMillis: timeout("server"),
    redispatches: lastOf(section, "option redispatch") === undefined ? 0 : retries,
  };
}

/** The arguments that are simulated. */
const FORMS: ReadonlyMap<string, RegExp> = new Map([
  ["balance", /^(?:roundrobin|static-rr|leastconn|source)$/],
  ["retries", /^\d+$/],
  ["option forwardfor", /^$/],
  ["option redispatch", /^1?$/],
  ["option httpchk", /^(?:\/\S*|[A-Z]+ \/\S*(?: HTTP\/1\.[01])?)?$/],
  ["http-check send", /^(?:(?:meth [A-Z]+|uri \/\S*|ver HTTP\/1\.[01]|hdr [\w-]+ [\w.:/-]+)(?: |$))*$/],
  ["http-check expect", /^status \d{3}(?:-\d{3})?(?:,\d{3}(?:-\d{3})?)*$/],
  ["default_backend", /^\S+$/],
]);

/** What is wrong with the arguments of a line that sets one value. */
export function valueProblem({ keyword, words, location }: HaproxyLine): string | undefined {
  const [first = ""] = words;
  if (keyword === "mode" && !["http", "tcp"].includes(first))
    return `parsing [${location}] : unknown proxy mode '${first}'.`;
  if (keyword.startsWith("timeout") && millisOf(first) === undefined)
    return `parsing [${location}] : unexpected character '${first.replace(/^\d+/, "").charAt(0)}' in '${keyword}'`;
  if (
    keyword === "balance" &&
    !METHODS.has(first) &&
    !/^(?:first|random|uri|url_param|hdr|hash|rdp-cookie)/.test(first)
  )
    return `parsing [${location}] : balance only supports 'roundrobin', 'static-rr', 'leastconn', 'source', 'uri', 'url_param', 'hdr(name)' and 'rdp-cookie(name)' options.`;
  return FORMS.get(keyword)?.test(words.join(" ")) === false
    ? notSimulated([keyword, ...words].join(" "), location)
    : undefined;
}

const FLAGS = ["check", "backup", "disabled"];
const NUMBERS = ["weight", "port", "inter", "fastinter", "downinter", "rise", "fall"];

function parseServerOptions(
  words: readonly string[],
  alertPrefix: string,
  location: string,
): ReadonlyMap<string, number> | string {
  const options = new Map<string, number>();
  for (let at = 0; at < words.length; at++) {
    const word = words[at] ?? "";
    const suggestion = suggestKeyword(word, [...FLAGS, ...NUMBERS]);
    if (![...FLAGS, ...NUMBERS].includes(word))
      return suggestion === undefined
        ? notSimulated(word, location)
        : `${alertPrefix} unknown keyword '${word}'; did you mean '${suggestion}' maybe ?`;
    const value = FLAGS.includes(word) ? 1 : millisOf(words[++at] ?? "");
    if (value === undefined || (value === 0 && word !== "weight"))
      return notSimulated(`${word} ${words[at] ?? ""}`, location);
    options.set(word, value);
  }
  return options;
}

function peerOf(
  { words, location }: HaproxyLine,
  section: HaproxySection,
  { findings, resolver }: HaproxyParseContext,
): Peer | undefined {
  const refuse = (alert: string): undefined => void findings.alerts.push(alert);
  const [name = "", address, ...serverOptions] = words;
  if (address === undefined) return refuse(`[${location}] : 'server' expects <name> and <addr>[:<port>] as arguments.`);
  const alertPrefix = `[${location}] : 'server ${section.name}/${name}' :`;
  const defaults = section.lines.flatMap((line) => (line.keyword === "default-server" ? line.words : []));
  const options = parseServerOptions([...defaults, ...serverOptions], alertPrefix, location);
  if (typeof options === "string") return refuse(options);
  const [, host = "", port] = /^([\w.-]+):([1-9]\d{0,4})$/.exec(address) ?? [];
  if (port === undefined) return refuse(`${notSimulated(address, location)}; write HOST:PORT`);
  const weight = options.get("weight") ?? 1;
  if (weight > 256) return refuse(`${alertPrefix} weight of server ${name} is not within 0 and 256 (${weight})..`);
  const [ip] = resolver(host);
  if (ip === undefined) return refuse(`${alertPrefix} could not resolve address '${host}'.`);
  return {
    name,
    ip,
    port: Number(port),
    weight: options.has("disabled") ? 0 : weight,
    isBackup: options.has("backup"),
    maxFails: 0,
    failMillis: 0,
    ...(options.has("check") ? { check: checkOf(section, options, Number(port)) } : {}),
  };
}

function checkOf(section: HaproxySection, options: ReadonlyMap<string, number>, serverPort: number): HealthCheck {
  const port = options.get("port") ?? serverPort;
  const statuses = lastOf(section, "http-check expect")?.words[1] ?? "200-399";
  const intervalMillis = options.get("inter") ?? 2000;
  return {
    exchange: checkRequestOf(section, port),
    intervalMillis,
    fastMillis: options.get("fastinter") ?? intervalMillis,
    downMillis: options.get("downinter") ?? intervalMillis,
    rise: options.get("rise") ?? 2,
    fall: options.get("fall") ?? 3,
    statuses: statuses.split(",").map((range) => ({ from: Number(range.slice(0, 3)), to: Number(range.slice(-3)) })),
  };
}

/** `http-check send` overrides the method and the path of `option httpchk`, and has no effect without it. */
function checkRequestOf(section: HaproxySection, port: number): HealthCheck["exchange"] {
  const request = lastOf(section, "option httpchk")?.words;
  if (request === undefined) return { kind: "tcp", port };
  const [method = "OPTIONS", path = "/"] = request.length === 1 ? [undefined, ...request] : request;
  const sent = lastOf(section, "http-check send")?.words ?? [];
  const valueAfter = (word: string): string | undefined => sent.find((_, at) => sent[at - 1] === word);
  const headers = sent.flatMap((word, at) => (sent[at - 1] === "hdr" ? [[word.toLowerCase(), sent[at + 1]]] : []));
  return {
    kind: "http",
    port,
    method: valueAfter("meth") ?? method,
    path: valueAfter("uri") ?? path,
    ...(headers.length === 0 ? {} : { headers: Object.fromEntries(headers) as Record<string, string> }),
  };
}
