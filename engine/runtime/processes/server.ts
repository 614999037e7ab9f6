import { gapIn } from "../../kernel/not-simulated.ts";
import { fromRoot } from "./served-files.ts";
import { accepted, rawResponse } from "./plain-answers.ts";
import { answerFor, siteFor } from "../nginx/answer.ts";
import { deliver, recordGap } from "./output.ts";
import { codeOfSignal } from "../../posix/signals.ts";
import { uint32At } from "../../kernel/prng.ts";
import type { Millis } from "../../kernel/process.ts";
import { forEach, get, set } from "../../kernel/sorted-map.ts";
import type { Answer, Exchange } from "../../network/exchange.ts";
import { admissionAnswer, type AdmissionRule } from "./admission-webhook.ts";
import { type Disk, withFile } from "../files/file-system.ts";
import { PLACEHOLDER } from "../images/placeholder.ts";
import { RELAYED } from "../relay/dialect.ts";
import { stillUnbound } from "../nginx/unbound.ts";
import { slowdownOf } from "./throttling.ts";
import {
  type Context,
  exited,
  type HttpPath,
  type Range,
  type ServerProgram,
  type ServerTask,
  type Task,
} from "./task.ts";

/** Which draw of the container's stream decides what. */
const DRAWS = { listen: 1, ready: 2, hang: 3, exit: 4 } as const;

/** Starts a server: it draws its timetable now, and keeps to it. */
export function openServer(program: ServerProgram, pid: number, context: Context): Task {
  const { now, chance } = context;
  const isRefused = isTaken(program, context);
  // The scripts of its image speak before nginx itself does anything.
  if (!isRefused || program.software === "nginx")
    for (const line of program.logLines) context.log.push({ at: now, stream: "stdout", text: filled(line, program) });
  // The image's own lines are the same for every user; the others are about this container's configuration.
  for (const line of program.logLines.filter((one) => one.startsWith("workbook:")))
    if (!Object.values(context.servers).some(({ logLines }) => logLines.includes(line)))
      recordGap(context, gapIn(line, program.name));
  if (isRefused) return unbound(program, pid, context);
  const slowdown = slowdownOf(program.cpuMilli, context.cpuLimitMilli);
  const listensAt = now + Math.ceil(drawn(program.listenMillis, chance, DRAWS.listen) * slowdown);
  const readyAt = listensAt + Math.ceil(drawn(program.readyMillis, chance, DRAWS.ready) * slowdown);
  return {
    kind: "server",
    pid,
    program,
    startedAt: now,
    listensAt,
    readyAt,
    hangsAt: after(readyAt, program.hangAfterMillis, chance, DRAWS.hang),
    exitsAt: after(readyAt, program.exitAfterMillis, chance, DRAWS.exit),
    exitCode: program.exitCode,
    starvesAt: starvation(program, context),
    condition: "well",
    // What the processor limit adds to each answer.
    slownessMillis: Math.ceil(program.latencyMillis * (slowdown - 1)),
    workSlowdown: slowdownOf(CORE_MILLI, context.cpuLimitMilli),
    dependencies: null,
    drainsUntil: undefined,
    // A program that is ready at once beats a moment later: only what lies ahead is woken for.
    nextBeatAt: program.heartbeat === undefined ? undefined : Math.max(readyAt, now + 1),
  };
}

function filled(line: string, { ports, version = "" }: ServerProgram): string {
  return line.replace("{port}", String(ports[0]?.port)).replace("{version}", version);
}

const CORE_MILLI = 1000;

function drawn(range: Range, chance: number, draw: number): Millis {
  const width = range.to - range.from + 1;
  return range.from + Math.floor((uint32At(chance, draw) / 0x1_0000_0000) * width);
}

function after(at: Millis, range: Range | undefined, chance: number, draw: number): Millis | undefined {
  return range === undefined ? undefined : at + drawn(range, chance, draw);
}

function starvation(program: ServerProgram, context: Context): Millis | undefined {
  const limit = context.memoryLimitBytes;
  if (limit === undefined) return undefined;
  if (program.memoryBytes > limit) return context.now + STARVING_MILLIS;
  if (program.leakBytesPerSecond <= 0) return undefined;
  return context.now + Math.ceil(((limit - program.memoryBytes) * 1000) / program.leakBytesPerSecond);
}

/** Limits of the container around a server. */
export interface Limits {
  readonly memoryLimitBytes: number | undefined;
  readonly cpuLimitMilli: number | undefined;
}

/** The server under other limits, as an in-place resize gives them: it dies later or sooner, and answers faster or slower. */
export function relimited(before: ServerTask, limits: Limits, now: Millis): ServerTask {
  const server = { ...before, workSlowdown: slowdownOf(CORE_MILLI, limits.cpuLimitMilli) };
  const { program, startedAt } = server;
  const slowdown = slowdownOf(program.cpuMilli, limits.cpuLimitMilli);
  const slownessMillis = Math.ceil(program.latencyMillis * (slowdown - 1));
  const limit = limits.memoryLimitBytes;
  if (limit === undefined) return { ...server, slownessMillis, starvesAt: undefined };
  if (program.memoryBytes > limit) return { ...server, slownessMillis, starvesAt: now + STARVING_MILLIS };
  if (program.leakBytesPerSecond <= 0) return { ...server, slownessMillis, starvesAt: undefined };
  const leaking = Math.ceil(((limit - program.memoryBytes) * 1000) / program.leakBytesPerSecond);
  return { ...server, slownessMillis, starvesAt: Math.max(now + 1, startedAt + leaking) };
}

/** How long a program runs until the kernel kills it, when it needs more memory than it may have from the start. */
const STARVING_MILLIS: Millis = 300;

/** When the server does something by itself that others can notice. */
export function serverNextAt(server: ServerTask, now: Millis): Millis | undefined {
  // A connection that nc has just had is due at once.
  if ((server.output?.text ?? "") !== "" || (server.program.name === "nc" && server.exitsAt === now)) return now;
  const times = [
    server.listensAt,
    server.readyAt,
    server.hangsAt,
    server.exitsAt,
    server.starvesAt,
    server.drainsUntil,
    server.nextBeatAt,
    ...tiringAt(server),
  ];
  let earliest: Millis | undefined;
  for (const at of times) if (at !== undefined && at > now && (earliest === undefined || at < earliest)) earliest = at;
  return earliest;
}

/** When paths begin to fail. */
function tiringAt({ program, startedAt }: ServerTask): readonly Millis[] {
  return Object.values(program.paths).flatMap(({ failsAfterMillis }) =>
    failsAfterMillis === undefined ? [] : [startedAt + failsAfterMillis],
  );
}

export function advanceServer(server: ServerTask, context: Context): Task {
  const { now } = context;
  if (server.output !== undefined && server.output.text !== "") {
    deliver(context, server.output.target, server.output.text);
    return advanceServer({ ...server, output: { ...server.output, text: "" } }, context);
  }
  if (server.starvesAt !== undefined && server.starvesAt <= now) {
    context.hasStarved = true;
    return exited(server.pid, 137, true);
  }
  if (server.drainsUntil !== undefined && server.drainsUntil <= now) return exited(server.pid, server.exitCode);
  if (server.exitsAt !== undefined && server.exitsAt <= now) return exited(server.pid, server.program.exitCode);
  if (server.listensAt === now && isTaken(server.program, context)) return unbound(server.program, server.pid, context);
  return beaten(server, context);
}

function isTaken(program: ServerProgram, context: Context): boolean {
  return takenPort(program, context) !== undefined;
}

function takenPort(program: ServerProgram, context: Context): number | undefined {
  return program.ports.find(({ port, protocol }) => protocol !== "udp" && context.takenPorts().includes(port))?.port;
}

/** Another program of the network namespace listens on the port: bind(2) EADDRINUSE. */
function unbound(program: ServerProgram, pid: number, context: Context): Task {
  if (program.software === "nginx") return stillUnbound(takenPort(program, context) ?? 0, pid, context);
  context.log.push({ at: context.now, stream: "stderr", text: `${program.name}: bind: Address already in use` });
  return exited(pid, 1);
}

/** Touches the heartbeat file while all is well. */
function beaten(server: ServerTask, context: Context): ServerTask {
  const { heartbeat } = server.program;
  if (heartbeat === undefined || server.nextBeatAt === undefined || server.nextBeatAt > context.now) return server;
  if (conditionAt(server, context.now) !== "well") return { ...server, nextBeatAt: undefined };
  const file = { text: "", sizeBytes: 0, modifiedAt: context.now, isDirectory: false };
  context.disk = withFile(context.disk, heartbeat.path, file);
  return { ...server, nextBeatAt: context.now + heartbeat.everyMillis };
}

function conditionAt(server: ServerTask, now: Millis): ServerTask["condition"] {
  if (server.condition !== "well") return server.condition;
  return server.hangsAt !== undefined && server.hangsAt <= now ? "hung" : "well";
}

/** Whether the server listens on the port at that time. */
export function listensOn(server: ServerTask, port: number, now: Millis): boolean {
  return (
    now >= server.listensAt && server.condition !== "closed" && server.program.ports.some((it) => it.port === port)
  );
}

/** Whether the server listens on the port of a request, with its transport protocol. */
export function accepts(server: ServerTask, exchange: Exchange, now: Millis): boolean {
  const isUdp = exchange.kind === "tcp" && exchange.udp !== undefined;
  return (
    listensOn(server, exchange.port, now) &&
    server.program.ports.some(({ port, protocol }) => port === exchange.port && (protocol === "udp") === isUdp)
  );
}

/**
 * What a client gets that asks now: a function of the server's state, the time and the request, and of nothing else. It stays the same
 * until `serverNextAt`, until a fault, and until a dependency changes.
 */
export function answerOf(server: ServerTask, disk: Disk, exchange: Exchange, now: Millis): Answer {
  if (!listensOn(server, exchange.port, now)) return { kind: "refused" };
  const condition = conditionAt(server, now);
  const latencyMillis = server.program.latencyMillis + server.slownessMillis;
  const hasData = exchange.kind !== "tcp" || exchange.body !== undefined || exchange.isDatabaseClient === true;
  if (server.program.frontends !== undefined && hasData && condition === "well") return RELAYED;
  if (exchange.kind === "tcp") return accepted(server.program, disk, exchange);
  if (condition === "hung") return { kind: "silent" };
  const { onlyResponse: body } = server.program;
  // A placeholder passes every probe, but the servers of the catalogue speak TLS only with a certificate.
  const isUnderstood = exchange.kind !== "http" || exchange.isTls !== true || server.program.name === PLACEHOLDER;
  if (body !== undefined && condition === "well" && (isUnderstood || hasCertificate(server.program, exchange.port)))
    return uniformAnswer(server, exchange, body, { condition, now, latencyMillis });
  return protocolAnswer(server, disk, exchange, { condition, now, latencyMillis });
}

/** The server's only response, unless READY_SECONDS or HTTP_PATHS gives another. */
function uniformAnswer(
  server: ServerTask,
  exchange: Exclude<Exchange, { readonly kind: "tcp" }>,
  body: string,
  circumstances: Circumstances,
): Answer {
  if (exchange.kind === "grpc") return grpcAnswer(server, "", circumstances);
  const { paths, otherStatus } = server.program;
  return pathAnswer(server, { status: otherStatus, body, ...paths[exchange.path.split("?")[0] ?? ""] }, circumstances);
}

function protocolAnswer(
  server: ServerTask,
  disk: Disk,
  exchange: Exclude<Exchange, { readonly kind: "tcp" }>,
  { condition, now, latencyMillis }: Circumstances,
): Answer {
  const { protocol, handler } = server.program.ports.find((it) => it.port === exchange.port) ?? {};
  if (server.program.reply !== undefined) return rawResponse(server.program.reply, latencyMillis);
  if (exchange.kind !== protocol) return { kind: "silent" };
  if (exchange.kind === "http" && handler !== undefined) return { kind: "http", status: 404, latencyMillis, handler };
  // What comes back is no TLS, and the client breaks off.
  if (exchange.kind === "http" && exchange.isTls === true && !hasCertificate(server.program, exchange.port))
    return { kind: "accepted", latencyMillis };
  if (exchange.kind === "grpc") return grpcAnswer(server, exchange.service, { condition, now, latencyMillis });
  return httpAnswer(server, disk, exchange, { condition, now, latencyMillis });
}

/** Of the programs of the catalogue those of Kubernetes have one, and webhooks on whatever port. */
function hasCertificate({ paths }: ServerProgram, port: number): boolean {
  return (
    [443, 6443, 10_257, 10_259].includes(port) || Object.values(paths).some((path) => path.admission !== undefined)
  );
}

interface Circumstances {
  readonly condition: ServerTask["condition"];
  readonly now: Millis;
  readonly latencyMillis: Millis;
}

function grpcAnswer(server: ServerTask, service: string, { condition, now, latencyMillis }: Circumstances): Answer {
  if (!server.program.isGrpcHealthServed) return { kind: "grpc", status: "UNIMPLEMENTED", latencyMillis };
  if (service !== "" && server.program.paths[service] === undefined)
    return { kind: "grpc", status: "SERVICE_UNKNOWN", latencyMillis };
  const isServing = condition === "well" && now >= server.readyAt && areDependenciesWell(server);
  return { kind: "grpc", status: isServing ? "SERVING" : "NOT_SERVING", latencyMillis };
}

type HttpExchange = Extract<Exchange, { readonly kind: "http" }>;

function httpAnswer(server: ServerTask, disk: Disk, exchange: HttpExchange, circumstances: Circumstances): Answer {
  const { condition, now, latencyMillis } = circumstances;
  const { path, body } = exchange;
  const plain = path.split("?")[0] ?? path;
  const known = server.program.paths[plain] ?? server.program.paths[server.program.isAnyPath === true ? "/" : ""];
  if (condition === "broken" && known?.isAlwaysWell !== true) return { kind: "http", status: 500, latencyMillis };
  if (known?.admission !== undefined) return reviewed(known, known.admission, { body, latencyMillis });
  if (known !== undefined) return pathAnswer(server, known, { condition, now, latencyMillis });
  return fileAnswer(server, disk, exchange, circumstances);
}

/** What stands in files, or in a configuration. */
function fileAnswer(
  server: ServerTask,
  disk: Disk,
  exchange: HttpExchange,
  { now, latencyMillis }: Circumstances,
): Answer {
  const { path } = exchange;
  const plain = (path.split("?")[0] ?? path).replace(/%([2-7][\dA-F])/gi, (_, code: string) =>
    String.fromCharCode(Number.parseInt(code, 16)),
  );
  const site = siteFor(server.program.sites, exchange);
  if (site !== undefined) {
    const { served: _, realm: _realm, isProxied, ...answer } = answerFor(site, disk, plain, exchange);
    if (isProxied === true) return RELAYED;
    const { location } = answer;
    const here =
      exchange.host === undefined
        ? ""
        : `http://${exchange.host.split(":")[0] ?? ""}${site.port === 80 ? "" : `:${site.port}`}`;
    const whole = location?.startsWith("/") === true ? { ...answer, location: here + location } : answer;
    return { kind: "http", latencyMillis, ...whole };
  }
  const { documentRoot, applicationPath } = server.program;
  const otherStatus =
    applicationPath !== undefined && plain.startsWith(applicationPath) ? 200 : server.program.otherStatus;
  if (documentRoot === undefined)
    return { kind: "http", status: now < server.readyAt ? 503 : otherStatus, latencyMillis };
  return { kind: "http", latencyMillis, ...fromRoot(server.program, disk, documentRoot, { ...exchange, path: plain }) };
}

/** What a webhook of admission answers; a body that is no review is a bad request. */
function reviewed(
  path: HttpPath,
  rule: AdmissionRule,
  asked: { readonly body: string | undefined; readonly latencyMillis: Millis },
): Answer {
  const body = admissionAnswer(rule, asked.body ?? "");
  if (body === undefined) return { kind: "silent" };
  const latencyMillis = asked.latencyMillis + (path.latencyMillis ?? 0);
  return body === ""
    ? { kind: "http", status: 400, latencyMillis }
    : { kind: "http", status: 200, latencyMillis, body };
}

function pathAnswer(server: ServerTask, path: HttpPath, { now, latencyMillis }: Circumstances): Answer {
  const isReady = now >= server.readyAt || path.isAlwaysWell === true;
  const isWell = path.isDependent !== true || areDependenciesWell(server);
  const isTired = path.failsAfterMillis !== undefined && now >= server.startedAt + path.failsAfterMillis;
  const status = isTired ? 500 : isReady && isWell ? path.status : 503;
  const slowest = path.isDependent === true ? dependencyLatency(server) : 0;
  return {
    kind: "http",
    status,
    latencyMillis: latencyMillis + (path.latencyMillis ?? 0) + workOf(server, path) + slowest,
    ...(path.body === undefined || status !== path.status ? {} : { body: path.body }),
    ...(path.location === undefined ? {} : { location: path.location }),
  };
}

function workOf({ workSlowdown }: ServerTask, { workMillis = 0 }: HttpPath): Millis {
  return Math.ceil(workMillis * workSlowdown);
}

function areDependenciesWell(server: ServerTask): boolean {
  return server.program.dependencies.every((name) => {
    const answer = get(server.dependencies, name);
    return answer !== undefined && (answer.kind === "accepted" || (answer.kind === "http" && answer.status < 400));
  });
}

/** A call to a dependency that is gone is given up after this time. A choice of this model: a usual connect timeout of a driver. */
export const DEPENDENCY_TIMEOUT_MILLIS: Millis = 500;

function dependencyLatency(server: ServerTask): Millis {
  let longest: Millis = 0;
  forEach(server.dependencies, (answer) => {
    const took =
      "latencyMillis" in answer ? answer.latencyMillis : answer.kind === "refused" ? 0 : DEPENDENCY_TIMEOUT_MILLIS;
    if (took > longest) longest = took;
  });
  return longest;
}

/** The server after it learned what a dependency answers. */
export function withDependency(server: ServerTask, name: string, answer: Answer): ServerTask {
  return { ...server, dependencies: set(server.dependencies, name, answer) };
}

/** What the server does when a signal comes; PID 1 ignores what it has no handler for. Source: pid_namespaces(7). */
export function signalServer(
  server: ServerTask,
  signal: string,
  rule: { readonly isInit: boolean; readonly now: Millis },
): Task {
  if (signal === "KILL") return exited(server.pid, 137);
  const action = server.program.signals[signal];
  if (action === undefined) return rule.isInit ? server : exited(server.pid, codeOfSignal(signal));
  if (action.kind === "ignore") return server;
  if (conditionAt(server, rule.now) === "hung") return server;
  if (action.drainMillis === 0) return exited(server.pid, action.code);
  return { ...server, drainsUntil: server.drainsUntil ?? rule.now + action.drainMillis, exitCode: action.code };
}
