// How a server starts: its entrypoint script, its flags and its PID file.
import { optionsOf } from "../../../foundations/posix/options.ts";
import { parseIpv4 } from "../../../network/stack/address.ts";
import { entryProblem, errorNumber } from "../files/permissions.ts";
import { settingOf } from "../../applications/nginx/configure.ts";
import { emit, emitProblem } from "./output.ts";
import { piDigits } from "./pi.ts";
import type { FlagRole } from "./server-program.ts";
import { type TaskContext, exited, type ListenedPort, type ServerProgram, type Task, withContext } from "./task.ts";

type Change = (value: string, program: ServerProgram) => Partial<ServerProgram> | undefined;

const UNITS: Readonly<Record<string, number>> = { K: 1024, M: 1_048_576, G: 1_073_741_824 };

function ifNumber(text: string, change: (value: number) => Partial<ServerProgram>): Partial<ServerProgram> | undefined {
  return /^\d+$/.test(text) ? change(Number(text)) : undefined;
}

/** `[ADDRESS:]PORT`. Only httpd takes any address, because each program has its own words for one that it cannot bind. */
function listenOn(value: string, { name, ports }: ServerProgram): Partial<ServerProgram> | undefined {
  const [, address = "", number = ""] = /^(?:(.*):)?(\d+)$/.exec(value) ?? [];
  const listen = (binding: Partial<ListenedPort>): Partial<ServerProgram> | undefined =>
    ifNumber(number, (port) => ({ ports: [{ port, protocol: ports[0]?.protocol ?? "http", ...binding }] }));
  // BusyBox resolves no name here, not even `localhost` or an empty one, so it fails when it binds.
  if (name === "httpd" && /^(?![\d[]).*:/.test(value)) return listen({ address });
  if (["", "0.0.0.0", "[::]"].includes(address)) return listen({});
  if (["127.0.0.1", "localhost"].includes(address)) return listen({ isLoopback: true });
  return name === "httpd" && parseIpv4(address) !== undefined ? listen({ address }) : undefined;
}

/** How each kind of flag changes the program. Returns undefined for an invalid value. */
const CHANGES: Readonly<Record<FlagRole, Change>> = {
  port: listenOn,
  root: (documentRoot) => ({ documentRoot }),
  text: (text) => ({ onlyResponse: `${text}\n` }),
  status: (value) => ifNumber(value, (otherStatus) => ({ otherStatus })),
  memory: (value) => {
    const [, count = "", unit = ""] = /^(\d+)([KMG]?)i?$/i.exec(value) ?? [];
    return ifNumber(count, (number) => ({ memoryBytes: number * (UNITS[unit.toUpperCase()] ?? 1) }));
  },
  // A fraction is this simulation's way to ask for a part of a core.
  cpus: (value) => {
    if (!/^\d+(?:\.\d+)?$/.test(value)) return undefined;
    return Number(value) === 0 ? {} : { cpuMilli: Number(value) * 1000 };
  },
  seconds: (value) =>
    ifNumber(value.replace(/s$/, ""), (seconds) => ({
      exitAfterMillis: { from: seconds * 1000, to: seconds * 1000 },
      exitCode: 0,
    })),
  // Only BusyBox's httpd has a flag for its access log.
  log: () => ({ software: "busybox" }),
  value: () => ({}),
  switch: () => ({}),
};

const DEFAULT_FLAGS: Readonly<Record<string, FlagRole>> = { p: "port", port: "port" };

/** `-fvp 80` as `-f -v -p 80`, if each letter is a flag and the whole word is not. */
function splitShortFlags(args: readonly string[], flags: ReadonlyMap<string, FlagRole>): readonly string[] {
  return args.flatMap((word) => {
    const letters = /^-[a-z]{2,}$/i.test(word) && !flags.has(word.slice(1)) ? [...word.slice(1)] : [];
    return letters.length > 0 && letters.every((letter) => flags.has(letter))
      ? letters.map((letter) => `-${letter}`)
      : [word];
  });
}

/** The program as its flags configure it, with a log line for the arguments that have no effect here. */
export function withArguments(server: ServerProgram, rawArgs: readonly string[]): ServerProgram {
  if (server.name === "perl") return withPerlScript(server, rawArgs);
  const flags = new Map(Object.entries(server.flags ?? DEFAULT_FLAGS));
  const args = [...splitShortFlags(rawArgs, flags)];
  const ignored: string[] = [];
  let program = server;
  for (let word = args.shift(); word !== undefined; word = args.shift()) {
    const [, name = "", attached] = /^--?([^=]+)(?:=(.*))?$/s.exec(word) ?? [];
    const role = flags.get(name);
    const next =
      role === undefined || ["switch", "log"].includes(role) || attached !== undefined ? [] : args.splice(0, 1);
    const change = role === undefined ? undefined : CHANGES[role](attached ?? next[0] ?? "", program);
    if (change === undefined) ignored.push(word, ...next);
    else program = { ...program, ...change };
  }
  if (server.name === "stress" && flags.has("vm")) program = withWorkers(program, rawArgs);
  if (ignored.length === 0) return program;
  const notice = `workbook: not simulated: these arguments have no effect: ${ignored.join(" ")}`;
  return { ...program, logLines: [notice, ...program.logLines] };
}

/** Each `--vm` worker of stress takes `--vm-bytes`, or 256 MiB. */
function withWorkers(program: ServerProgram, args: readonly string[]): ServerProgram {
  const { value } = optionsOf(["stress", ...args], { letters: "c:m:b:", long: { cpu: "c", vm: "m", "vm-bytes": "b" } });
  const workers = Number(value("m") ?? 0) || 0;
  const bytesPerWorker = value("b") === undefined ? 256 * 2 ** 20 : program.memoryBytes;
  const logLines = [`stress: info: [1] dispatching hogs: ${value("c") ?? 0} cpu, 0 io, ${workers} vm, 0 hdd`];
  return { ...program, logLines, ...(workers === 0 ? {} : { memoryBytes: workers * bytesPerWorker }) };
}

/** The one script that is simulated is the example Job of the Kubernetes documentation. */
function withPerlScript(server: ServerProgram, args: readonly string[]): ServerProgram {
  const [, count] = /^print bpi\((\d{1,4})\);?$/.exec(args.at(-1) ?? "") ?? [];
  return count !== undefined && Number(count) > 1 && args.includes("-Mbignum=bpi")
    ? { ...server, logLines: [piDigits(Number(count))] }
    : server;
}

/** Runs an entrypoint script: the command in its arguments replaces it. Source: the docker-entrypoint.sh scripts of docker-library. */
export function runEntrypoint(
  { name, entrypointFor = "" }: ServerProgram,
  args: readonly string[],
  pid: number,
  context: TaskContext,
): Task {
  const words = entrypointFor !== "" && /^-|\.conf$/.test(args[0] ?? "") ? [entrypointFor, ...args] : args;
  const launched =
    words.length === 0
      ? exited(pid, 0)
      : withContext(context, { isEntered: true }, (inner) => inner.tools.launch(words, pid, inner));
  if (!("problem" in launched)) return launched;
  emit(context, "stderr", `${name}: exec: ${words[0] ?? ""}: ${launched.problem}\n`);
  return exited(pid, launched.code);
}

/** A main process that forks into the background ends its container. Undefined if the server keeps running. */
export function exitIfDaemonized(
  { name, foregroundFlag, flags = {} }: ServerProgram,
  args: readonly string[],
  pid: number,
  context: TaskContext,
): Task | undefined {
  if (foregroundFlag === undefined) return undefined;
  const hasForegroundFlag = splitShortFlags(args, new Map(Object.entries(flags))).some((word) =>
    word.includes(foregroundFlag),
  );
  if (hasForegroundFlag || (name === "nginx" && settingOf(context.disk, "daemon") === "off")) return undefined;
  if (pid === 1) return exited(pid, 0);
  const notice = `${name} cannot move to the background, so the commands after it do not run; end its line with &`;
  emitProblem(context, `workbook: not simulated: ${notice}\n`);
  return undefined;
}

export function exitIfPidFileUnwritable(
  { pidFile }: ServerProgram,
  pid: number,
  context: TaskContext,
): Task | undefined {
  const problem = pidFile && entryProblem(context.disk, pidFile.path);
  if (pidFile === undefined || problem === undefined) return undefined;
  emitProblem(context, `(${errorNumber(problem)})${problem}: ${pidFile.error}\n`);
  return exited(pid, 1);
}
