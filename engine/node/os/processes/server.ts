// A simulated server: its startup, its scheduled failures and its responses.
import { gapIn } from "../../../foundations/kernel/not-simulated.ts";
import { dateText } from "../../../foundations/formats/date-text.ts";
import { tcpResponse } from "./raw-responses.ts";
import { deliver, recordGap } from "./output.ts";
import { codeOfSignal } from "../../../foundations/posix/signals.ts";
import { uint32At } from "../../../foundations/kernel/prng.ts";
import type { Millis } from "../../../foundations/kernel/process.ts";
import { set } from "../../../foundations/kernel/sorted-map.ts";
import type { Answer, Exchange } from "../../../network/stack/exchange.ts";
import { type Disk, withFile } from "../files/file-system.ts";
import { PLACEHOLDER } from "../../applications/images/placeholder.ts";
import { RELAYED } from "../../applications/reverse-proxy/dialect.ts";
import { failNginxBind } from "../../applications/nginx/bind-failure.ts";
import { exitIfAddressForeign } from "./bind-address.ts";
import { refusedServer } from "./seccomp.ts";
import { logProgress, progressOf } from "./start-progress.ts";
import { slowdownOf } from "./throttling.ts";
import { type TaskContext, exited, type ServerProgram, type ServerTask, type Task } from "./task.ts";
import type { ConnectionHandling, Range } from "./server-program.ts";
import { uniformResponse, protocolResponse, hasCertificate } from "./server-responses.ts";

/** The index of each duration in the container's random stream. */
const DRAWS = { listen: 1, ready: 2, hang: 3, exit: 4 } as const;

/** Starts a server. All its random durations are chosen now. */
export function openServer(program: ServerProgram, pid: number, context: TaskContext): Task {
  const { now, chance } = context;
  const refused =
    typeof context.seccomp === "object" ? refusedServer(program, pid, context, context.seccomp) : undefined;
  if (refused !== undefined) return refused;
  const unbound = program.ports[0]?.address === undefined ? undefined : exitIfAddressForeign(program, pid, context);
  if (unbound !== undefined) return unbound;
  const cannotBind = isPortTaken(program, pid, context);
  // The nginx image's entrypoint scripts log before nginx tries to bind.
  if (!cannotBind || program.software === "nginx")
    for (const line of program.logLines)
      context.log.push({ at: now, stream: "stdout", text: fillPlaceholders(line, program, context) });
  // The image's own lines are the same for every user; the others are about this container's configuration.
  // A program that runs to completion is expected to leave a result, so all of its notices count.
  for (const line of program.logLines.filter((logLine) => logLine.includes("not simulated")))
    if (
      program.exitAfterMillis !== undefined ||
      !Object.values(context.servers).some(({ logLines }) => logLines.includes(line))
    )
      recordGap(context, gapIn(line, program.name));
  if (cannotBind) return failToBind(program, pid, context);
  const slowdown = slowdownOf(program.cpuMilli, context.cpuLimitMilli);
  const listensAt = now + Math.ceil(randomMillis(program.listenMillis, chance, DRAWS.listen) * slowdown);
  const readyAt = listensAt + Math.ceil(randomMillis(program.readyMillis, chance, DRAWS.ready) * slowdown);
  return {
    kind: "server",
    pid,
    program,
    startedAt: now,
    listensAt,
    readyAt,
    ...(program.records !== undefined && { progress: progressOf(program, { startedAt: now, listensAt, readyAt }) }),
    hangsAt: randomTimeAfter(readyAt, program.hangAfterMillis, chance, DRAWS.hang),
    exitsAt: randomTimeAfter(readyAt, program.exitAfterMillis, chance, DRAWS.exit),
    exitCode: program.exitCode,
    oomKillDueAt: oomKillTime(program, context),
    condition: "well",
    // The latency that the CPU limit adds to each response.
    slownessMillis: slownessOf(program, context.cpuLimitMilli),
    workSlowdown: slowdownOf(CORE_MILLI, context.cpuLimitMilli),
    dependencies: null,
    drainsUntil: undefined,
    // Timers fire only in the future, so a program that is ready at once has its first heartbeat 1 ms later.
    nextBeatAt: program.heartbeat === undefined ? undefined : Math.max(readyAt, now + 1),
  };
}

function fillPlaceholders(line: string, { ports, version = "" }: ServerProgram, context: TaskContext): string {
  return line
    .replace("{port}", String(ports[0]?.port))
    .replace("{version}", version)
    .replace("{hostname}", context.hostname)
    .replace(/\{(%.*?)\}/, (_, format: string) => dateText(format, context.epochMillis + context.now));
}

const CORE_MILLI = 1000;

function randomMillis(range: Range, seed: number, draw: number): Millis {
  const width = range.to - range.from + 1;
  return range.from + Math.floor((uint32At(seed, draw) / 0x1_0000_0000) * width);
}

function randomTimeAfter(at: Millis, range: Range | undefined, seed: number, draw: number): Millis | undefined {
  return range === undefined ? undefined : at + randomMillis(range, seed, draw);
}

function oomKillTime(program: ServerProgram, context: TaskContext): Millis | undefined {
  const limit = context.memoryLimitBytes;
  if (limit === undefined) return undefined;
  if (program.memoryBytes > limit) return context.now + OOM_KILL_DELAY_MILLIS;
  if (program.leakBytesPerSecond <= 0) return undefined;
  return context.now + Math.ceil(((limit - program.memoryBytes) * 1000) / program.leakBytesPerSecond);
}

/** Limits of the container around a server. */
export interface Limits {
  readonly memoryLimitBytes: number | undefined;
  readonly cpuLimitMilli: number | undefined;
}

/** The time that a CPU limit adds to each response. */
function slownessOf(
  { cpuMilli, latencyMillis, workMillis = 0 }: ServerProgram,
  limitMilli: number | undefined,
): Millis {
  const steady = latencyMillis * (slowdownOf(cpuMilli, limitMilli) - 1);
  return Math.ceil(steady + workMillis * (slowdownOf(CORE_MILLI, limitMilli) - 1));
}

/** Applies the limits of an in-place resize, which change the server's latency and the time of its OOM kill. */
export function resizeServer(before: ServerTask, limits: Limits, now: Millis): ServerTask {
  const server = { ...before, workSlowdown: slowdownOf(CORE_MILLI, limits.cpuLimitMilli) };
  const { program, startedAt } = server;
  const slownessMillis = slownessOf(program, limits.cpuLimitMilli);
  const limit = limits.memoryLimitBytes;
  if (limit === undefined) return { ...server, slownessMillis, oomKillDueAt: undefined };
  if (program.memoryBytes > limit) return { ...server, slownessMillis, oomKillDueAt: now + OOM_KILL_DELAY_MILLIS };
  if (program.leakBytesPerSecond <= 0) return { ...server, slownessMillis, oomKillDueAt: undefined };
  const millisToLimit = Math.ceil(((limit - program.memoryBytes) * 1000) / program.leakBytesPerSecond);
  return { ...server, slownessMillis, oomKillDueAt: Math.max(now + 1, startedAt + millisToLimit) };
}

/** How long a program runs until the kernel kills it, when it needs more memory than it may have from the start. */
export const OOM_KILL_DELAY_MILLIS: Millis = 300;

/** The memory that the server uses for its busy clients. */
export function loadBytesOf({ loads = [] }: ServerTask, now: Millis): number {
  return loads.reduce((sum, { bytes, until }) => (until > now ? sum + bytes : sum), 0);
}

/** Returns the time of the server's next observable change. */
export function serverNextAt(server: ServerTask, now: Millis): Millis | undefined {
  // A connection that nc has just had is due at once.
  if ((server.output?.text ?? "") !== "" || (server.program.name === "nc" && server.exitsAt === now)) return now;
  const times = [
    server.listensAt,
    server.readyAt,
    server.hangsAt,
    server.exitsAt,
    server.oomKillDueAt,
    server.drainsUntil,
    server.nextBeatAt,
    server.progress?.[0]?.at,
    server.round?.dueAt,
    ...pathFailureTimes(server),
  ];
  let earliest: Millis | undefined;
  for (const at of times) if (at !== undefined && at > now && (earliest === undefined || at < earliest)) earliest = at;
  return earliest;
}

function pathFailureTimes({ program, startedAt }: ServerTask): readonly Millis[] {
  return Object.values(program.paths).flatMap(({ failsAfterMillis }) =>
    failsAfterMillis === undefined ? [] : [startedAt + failsAfterMillis],
  );
}

export function advanceServer(server: ServerTask, context: TaskContext): Task {
  const { now } = context;
  if (server.output !== undefined && server.output.text !== "") {
    deliver(context, server.output.target, server.output.text);
    return advanceServer({ ...server, output: { ...server.output, text: "" } }, context);
  }
  if (server.oomKillDueAt !== undefined && server.oomKillDueAt <= now) {
    context.hadOomKill = true;
    return exited(server.pid, 137, true);
  }
  if (server.drainsUntil !== undefined && server.drainsUntil <= now && !waitsForClients(server, context))
    return exited(server.pid, server.exitCode);
  if (server.exitsAt !== undefined && server.exitsAt <= now) return exited(server.pid, server.program.exitCode);
  if (server.listensAt === now && isPortTaken(server.program, server.pid, context))
    return failToBind(server.program, server.pid, context);
  return touchHeartbeatFile(server.progress === undefined ? server : logProgress(server, context), context);
}

function waitsForClients(server: ServerTask, { pooledPorts }: TaskContext): boolean {
  return (
    connectionHandlingOf(server) === "kept" && server.program.ports.some(({ port }) => pooledPorts?.().includes(port))
  );
}

/** Undefined if the server serves kept connections as usual, so that they break at its exit. */
export function connectionHandlingOf({
  drainsUntil,
  connections,
  program,
}: ServerTask): ConnectionHandling | undefined {
  if (drainsUntil === undefined || connections !== undefined) return connections;
  if (program.isDescribed === true) return "kept";
  // These take time to stop only after their signal for a graceful shutdown, which for Apache is WINCH.
  const isWebServer = program.software === "nginx" || program.name === "haproxy" || "WINCH" in program.signals;
  return isWebServer ? "closed" : undefined;
}

function isPortTaken(program: ServerProgram, pid: number, context: TaskContext): boolean {
  // A placeholder's ports are assumptions, which must not make it fail.
  return program.name !== PLACEHOLDER && takenPort(program, pid, context) !== undefined;
}

function takenPort(program: ServerProgram, pid: number, context: TaskContext): number | undefined {
  return program.ports.find(({ port, protocol }) => protocol !== "udp" && context.takenPorts(pid).includes(port))?.port;
}

/** Another program of the network namespace listens on the port: bind(2) EADDRINUSE. */
function failToBind(program: ServerProgram, pid: number, context: TaskContext): Task {
  if (program.software === "nginx") return failNginxBind(takenPort(program, pid, context) ?? 0, pid, context);
  context.log.push({ at: context.now, stream: "stderr", text: `${program.name}: bind: Address already in use` });
  return exited(pid, 1);
}

/** Only a healthy server touches the file. */
function touchHeartbeatFile(server: ServerTask, context: TaskContext): ServerTask {
  const { heartbeat } = server.program;
  if (heartbeat === undefined || server.nextBeatAt === undefined || server.nextBeatAt > context.now) return server;
  if (conditionAt(server, context.now) !== "well") return { ...server, nextBeatAt: undefined };
  const file = { text: "", sizeBytes: 0, modifiedAt: context.now, isDirectory: false };
  context.disk = withFile(context.disk, heartbeat.path, file);
  return { ...server, nextBeatAt: context.now + heartbeat.everyMillis };
}

export function conditionAt(server: ServerTask, now: Millis): ServerTask["condition"] {
  if (server.condition !== "well") return server.condition;
  return server.hangsAt !== undefined && server.hangsAt <= now ? "hung" : "well";
}

/** Whether the server listens on the port at that time. */
export function listensOn(server: ServerTask, port: number, now: Millis): boolean {
  return (
    now >= server.listensAt &&
    server.condition !== "closed" &&
    server.program.ports.some((listener) => listener.port === port)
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
 * Returns the response to a request. It depends only on the server's state, the time and the request,
 * so it stays valid until `serverNextAt`, a fault or a change in a dependency.
 */
export function serverResponse(server: ServerTask, disk: Disk, exchange: Exchange, now: Millis): Answer {
  if (!listensOn(server, exchange.port, now)) return { kind: "refused" };
  const condition = conditionAt(server, now);
  const latencyMillis = server.program.latencyMillis + server.slownessMillis;
  const hasData = exchange.kind !== "tcp" || exchange.body !== undefined || exchange.isDatabaseClient === true;
  if (server.program.frontends !== undefined && hasData && condition === "well") return RELAYED;
  if (exchange.kind === "tcp") return tcpResponse(server.program, disk, exchange);
  if (condition === "hung") return { kind: "silent" };
  const { onlyResponse: body } = server.program;
  // A placeholder passes every probe, but the servers of the catalog speak TLS only with a certificate.
  const isUnderstood = exchange.kind !== "http" || exchange.isTls !== true || server.program.name === PLACEHOLDER;
  if (body !== undefined && condition === "well" && (isUnderstood || hasCertificate(server.program, exchange.port)))
    return uniformResponse(server, exchange, body, { condition, now, latencyMillis });
  return protocolResponse(server, disk, exchange, { condition, now, latencyMillis });
}

/** Records a dependency's latest response. */
export function withDependency(server: ServerTask, name: string, response: Answer): ServerTask {
  return { ...server, dependencies: set(server.dependencies, name, response) };
}

/** Delivers a signal. PID 1 ignores a signal for which it has no handler. Source: pid_namespaces(7). */
export function signalServer(
  server: ServerTask,
  signal: string,
  options: { readonly isInit: boolean; readonly now: Millis },
): Task {
  if (signal === "KILL") return exited(server.pid, 137);
  const action = server.program.signals[signal];
  if (action === undefined) return options.isInit ? server : exited(server.pid, codeOfSignal(signal));
  if (action.kind === "ignore") return server;
  if (conditionAt(server, options.now) === "hung") return server;
  if (action.drainMillis === 0) return exited(server.pid, action.code);
  const drainsUntil = server.drainsUntil ?? options.now + action.drainMillis;
  return {
    ...server,
    drainsUntil,
    exitCode: action.code,
    ...(action.stopsListening && { condition: "closed" }),
    ...(action.connections && { connections: action.connections }),
  };
}
