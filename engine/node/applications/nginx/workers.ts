// How nginx replaces its workers: all of them at a reload, or one that has ended. Source: as in signals.ts.
import { SIGNAL_NUMBERS } from "../../../foundations/posix/signals.ts";
import { visiblePid } from "../../os/processes/new-shells.ts";
import { recordGapsIn } from "../../os/processes/output.ts";
import type { ServerTask, TaskContext } from "../../os/processes/task.ts";
import { configureNginx } from "./configure.ts";
import { type ErrorLogEntry, writeErrorLog } from "./error-log.ts";
import { exitOf, exitsOf, INTENTS, received, SIGIO, workersIn } from "./signals.ts";

/** Reads the configuration again, and keeps the old one if the new one is invalid. Not modeled: ports that another container has. */
export function reload(server: ServerTask, context: TaskContext): ServerTask {
  const configured = configureNginx(context.servers["nginx"] ?? server.program, context);
  const master = visiblePid(server.pid, context);
  if ("problem" in configured) {
    const { problem, place: position } = configured;
    writeErrorLog(server.program, context, [[master, `${problem} in ${position.path}:${position.line}`, "emerg"]]);
    recordGapsIn(context, `nginx: ${problem}`);
    return server;
  }
  const { program } = configured;
  for (const text of program.logLines.filter((line) => line.startsWith("workbook:"))) {
    context.log.push({ at: context.now, stream: "stderr", text });
    recordGapsIn(context, `nginx: ${text}`);
  }
  const old = workersIn(server, context);
  const workers = old.map((_, index) => Math.max(...old) + 1 + index);
  const starts = ["start worker processes", ...workers.map((pid) => `start worker process ${pid}`)];
  writeErrorLog(program, context, [
    ...['using the "epoll" event method', ...starts].map((text): ErrorLogEntry => [master, text]),
    ...old.map((pid): ErrorLogEntry => [pid, "gracefully shutting down"]),
    ...exitsOf(server, context),
  ]);
  return { ...server, workers, program, pools: {}, names: [] };
}

export function signalWorker(server: ServerTask, signal: string, worker: number, context: TaskContext): ServerTask {
  const workers = workersIn(server, context);
  if (!workers.includes(worker) || ["CHLD", "CONT", "PIPE", "URG"].includes(signal)) return server;
  const intent = INTENTS[signal]?.[1];
  const master = visiblePid(server.pid, context);
  const next = Math.max(...workers) + 1;
  const ends = intent === undefined || ["INT", "QUIT", "TERM"].includes(signal);
  const own = [
    ...(intent === undefined ? [] : [received(signal, context) + intent]),
    ...(signal === "QUIT" ? ["gracefully shutting down"] : []),
    ...(signal === "USR1" ? ["reopening logs"] : []),
  ];
  const end: readonly ErrorLogEntry[] =
    intent === undefined
      ? [
          [master, `signal 17 (SIGCHLD) received from ${worker}`],
          [master, `worker process ${worker} exited on signal ${SIGNAL_NUMBERS[signal]}`, "alert"],
        ]
      : exitOf(worker, master);
  writeErrorLog(server.program, context, [
    ...own.map((text): ErrorLogEntry => [worker, text]),
    ...(ends ? [...end, [master, `start worker process ${next}`] as const, [master, SIGIO] as const] : []),
  ]);
  return ends ? { ...server, workers: [...workers.filter((pid) => pid !== worker), next] } : server;
}
