import { logApacheSignal } from "./apache-log.ts";
import type { Millis } from "../../../foundations/kernel/process.ts";
import { launch } from "./launch.ts";
import { logShutdown, logSignal } from "../../applications/nginx/signals.ts";
import { reload, signalWorker } from "../../applications/nginx/workers.ts";
import { stopShop } from "../../applications/tea-shop/start.ts";
import { applications } from "../../applications/web/index.ts";
import { advanceServer, conditionAt, serverNextAt, signalServer } from "./server.ts";
import { advanceCapture } from "../shell/capture-task.ts";
import { advanceJob } from "../shell/node-jobs.ts";
import { advanceRemote } from "../shell/remote.ts";
import { advanceShell, shellNextAt } from "../shell/shell.ts";
import { receiveSignal } from "../../../foundations/posix/shell/receive-signal.ts";
import { codeOfSignal } from "../../../foundations/posix/signals.ts";
import {
  type TaskContext,
  exited,
  type ServerTask,
  type ShellTask,
  type Task,
  type TaskOperations,
  type WaitTask,
} from "./task.ts";

/** The task operations that a context provides to the shell. */
export const TOOLS: TaskOperations = { advance, signal, launch, nextAt };

/** The next time after `now` at which the task changes by itself; undefined when it never does. */
export function nextAt(task: Task, now: Millis): Millis | undefined {
  switch (task.kind) {
    case "shell":
      return shellNextAt(task, (child) => nextAt(child, now));
    case "server":
      return serverNextAt(task, now);
    case "wait": {
      const childAt = task.client?.child && nextAt(task.client.child.task, now);
      return childAt === undefined ? task.until : Math.min(childAt, task.until ?? childAt);
    }
    case "hog":
      return task.killedAt;
    case "exited":
      return undefined;
  }
}

/** Runs the task up to `context.now`. */
export function advance(task: Task, context: TaskContext): Task {
  switch (task.kind) {
    case "shell":
      return advanceShell(task, context);
    case "server": {
      const next = advanceServer(task, context);
      if (
        task.program.software === "nginx" &&
        task.drainsUntil !== undefined &&
        next.kind === "exited" &&
        next.code === 0
      )
        logShutdown(task, context);
      const isRoundDue = next.kind === "server" && next.round !== undefined && next.round.dueAt <= context.now;
      return isRoundDue ? applications.runStorefrontRound(next, context) : next;
    }
    case "wait":
      return advanceWait(task, context);
    case "hog":
      if (task.killedAt === undefined || task.killedAt > context.now) return task;
      context.hadOomKill = true;
      context.log.push({ at: context.now, stream: "stderr", text: "Killed" });
      return exited(task.pid, 137, true);
    case "exited":
      return task;
  }
}

function advanceWait(task: WaitTask, context: TaskContext): Task {
  if (task.remote !== undefined) return advanceRemote(task, context);
  if (task.isJob === true) return advanceJob(task, context);
  if (task.capture !== undefined) return advanceCapture(task, context);
  return task.until !== undefined && task.until <= context.now ? exited(task.pid, task.exitCode) : task;
}

/** Sends a signal to a task. PID 1 of a namespace gets only what it has a handler for, and KILL from outside. Source: pid_namespaces(7). */
export function signal(task: Task, name: string, context: TaskContext, isInit: boolean): Task {
  if (task.kind === "server" && task.program.software === "nginx") return signalNginx(task, name, context, isInit);
  if (task.kind === "exited" || isIgnored(task, name) || context.delivery?.worker !== undefined) return task;
  if (name === "KILL") return exited(task.pid, 137);
  if (task.kind === "server") return signalOtherServer(task, name, context, isInit);
  if (task.kind === "shell") return signalShell(task, name, context, isInit);
  return isInit ? task : exited(task.pid, codeOfSignal(name));
}

function signalOtherServer(server: ServerTask, name: string, context: TaskContext, isInit: boolean): Task {
  if (server.shop !== undefined && ["TERM", "INT"].includes(name)) return stopShop(server, name, context);
  if (server.program.software === "apache" && server.program.name === "httpd") logApacheSignal(server, name, context);
  return signalServer(server, name, { isInit, now: context.now });
}

function signalNginx(server: ServerTask, name: string, context: TaskContext, isInit: boolean): Task {
  const { now, delivery: { worker } = {} } = context;
  if (worker !== undefined) return signalWorker(server, name, worker, context);
  if (isIgnored(server, name)) return server;
  if (name === "HUP" || conditionAt(server, now) !== "hung") logSignal(server, name, context);
  if (name === "HUP" && server.drainsUntil === undefined) return reload(server, context);
  const next = signalServer(server, name, { isInit, now });
  if (next.kind === "exited" && next.code === 0) logShutdown(server, context);
  return next;
}

/** The default action for these signals is to ignore them, but WINCH is Apache's stop signal. */
function isIgnored(task: Task, name: string): boolean {
  return (
    ["CHLD", "CONT", "URG"].includes(name) ||
    (name === "WINCH" && (task.kind !== "server" || task.program.signals[name] === undefined))
  );
}

function signalShell(shell: ShellTask, name: string, context: TaskContext, isInit: boolean): Task {
  const bounded = shell.child === undefined ? shell : { ...shell, child: untilIterationEnds(shell.child, context) };
  const after = receiveSignal(bounded, name, isInit);
  if (after === bounded) return shell;
  if (after.kind === "exited") return exited(after.pid, after.code);
  return after.child === undefined ? advanceShell(after, context) : after;
}

/** One wait stands for all iterations of an idle loop. */
function untilIterationEnds(task: Task, { now }: TaskContext): Task {
  if (task.kind !== "wait" || task.periodMillis === undefined) return task;
  const rounds = Math.floor((now - task.since) / task.periodMillis) + 1;
  return { ...task, until: task.since + rounds * task.periodMillis };
}
