// What nginx logs about a signal. Source: nginx.org, Controlling nginx; the error log of nginx 1.22.1.
// Not modeled: upgrading the binary with USR2, and the varying order in which real workers exit.
import { SIGNAL_NUMBERS } from "../../../foundations/posix/signals.ts";
import type { ServerTask, TaskContext } from "../../os/processes/task.ts";
import { visiblePid } from "../../os/processes/new-shells.ts";
import { type ErrorLogEntry, writeErrorLog } from "./error-log.ts";
import { workersOf } from "./processes.ts";

/** What the master, and a worker, say that they will do. */
export const INTENTS: Readonly<Record<string, readonly [master: string, worker: string]>> = {
  HUP: [", reconfiguring", ", ignoring"],
  INT: [", exiting", ", exiting"],
  QUIT: [", shutting down", ", shutting down"],
  TERM: [", exiting", ", exiting"],
  USR1: [", reopening logs", ", reopening logs"],
  USR2: [", changing binary", ", ignoring"],
  WINCH: ["", ""],
};

/** The image's description of the signal decides when nginx exits. */
export function logSignal(server: ServerTask, signal: string, context: TaskContext): void {
  const intent = INTENTS[signal]?.[0];
  if (intent === undefined) return;
  const master = visiblePid(server.pid, context);
  const workers = workersIn(server, context);
  const isStopping = server.drainsUntil !== undefined;
  const all = (pids: readonly number[], text: string): ErrorLogEntry[] => pids.map((pid) => [pid, text]);
  writeErrorLog(server.program, context, [
    [master, received(signal, context) + intent],
    ...all(signal === "QUIT" && !isStopping ? workers : [], "gracefully shutting down"),
    ...all(signal === "USR1" ? [master, ...workers] : [], "reopening logs"),
    ...all(signal === "HUP" && !isStopping ? [master] : [], "reconfiguring"),
  ]);
  if (signal === "USR2")
    context.log.push({ at: context.now, stream: "stderr", text: "workbook: not simulated: upgrading nginx's binary" });
}

export function logShutdown(server: ServerTask, context: TaskContext): void {
  const master = visiblePid(server.pid, context);
  writeErrorLog(server.program, context, [...exitsOf(server, context).slice(0, -1), [master, "exit"]]);
}

export const SIGIO = "signal 29 (SIGIO) received";

export function exitsOf(server: ServerTask, context: TaskContext): readonly ErrorLogEntry[] {
  const master = visiblePid(server.pid, context);
  return workersIn(server, context).flatMap((worker): ErrorLogEntry[] => [...exitOf(worker, master), [master, SIGIO]]);
}

export function exitOf(worker: number, master: number): readonly ErrorLogEntry[] {
  return [
    [worker, "exiting"],
    [worker, "exit"],
    [master, `signal 17 (SIGCHLD) received from ${worker}`],
    [master, `worker process ${worker} exited with code 0`],
  ];
}

export function workersIn({ workers }: ServerTask, { machine }: TaskContext): readonly number[] {
  return workers ?? workersOf(machine?.().cpus ?? 1);
}

export function received(signal: string, { delivery }: TaskContext): string {
  const from = delivery?.sender === undefined ? "" : ` from ${delivery.sender}`;
  return `signal ${SIGNAL_NUMBERS[signal]} (SIG${signal}) received${from}`;
}
