// One step of one of the shop's processes. The step may be suspended and repeated (engine/node/queries.ts), so what it
// sends to other servers must not depend on `context.now`, or on state that another step can change.
import { dateText } from "../../../foundations/formats/date-text.ts";
import type { Millis } from "../../../foundations/kernel/process.ts";
import type { ServerTask, TaskContext } from "../../os/processes/task.ts";
import { complaintsOf, type Stage } from "../web/complaints.ts";
import type { ShopState } from "./state.ts";

export interface ShopProcess {
  readonly context: TaskContext;
  task: ServerTask;
  shop: ShopState;
  /** The time that other servers have taken to respond, and the CPU time of the step. */
  latencyMillis: Millis;
  workMillis: Millis;
}

export function processOf(task: ServerTask, shop: ShopState, context: TaskContext): ShopProcess {
  return { context, task, shop, latencyMillis: 0, workMillis: 0 };
}

export function taskOf({ task, shop }: ShopProcess): ServerTask {
  return { ...task, shop };
}

export function logLine({ epochMillis, now }: TaskContext, level: string, message: string): string {
  return `${dateText("%Y-%m-%dT%TZ", epochMillis + now)} ${level} ${message}\n`;
}

/** The container's next step delivers the line, because only that knows where the process's output goes. */
export function log(process: ShopProcess, level: "INFO" | "WARN" | "ERROR" | "FATAL", message: string): void {
  const { target = "stdout", text = "" } = process.task.output ?? {};
  process.task = { ...process.task, output: { target, text: text + logLine(process.context, level, message) } };
}

/** Only the model has these optional features, and only incidents turn them on. */
export function complain(process: ShopProcess, stage: Stage): void {
  for (const { level, text } of complaintsOf(process.context, stage)) log(process, level, text);
}

export function setMetric(process: ShopProcess, series: string, value: number): void {
  process.shop = { ...process.shop, metrics: { ...process.shop.metrics, [series]: value } };
}

export function count(process: ShopProcess, series: string): void {
  setMetric(process, series, (process.shop.metrics[series] ?? 0) + 1);
}

/** Ends the process, with a failure if there is a `problem`. */
export function exit(process: ShopProcess, problem?: string): void {
  log(process, problem === undefined ? "INFO" : "FATAL", problem ?? "exiting");
  const exitCode = problem === undefined ? 0 : 1;
  process.task = { ...process.task, condition: "closed", drainsUntil: process.context.now + 1, exitCode };
}

/** The key of the wake that gives the process its next turn: see turn.ts. */
export function turnKey({ context, task }: ShopProcess): string {
  return `tea-shop ${context.client?.container} ${task.pid}`;
}

export function nextTurnIn(process: ShopProcess, millis: Millis): void {
  process.context.client?.orders.push({ kind: "wake", key: turnKey(process), at: process.context.now + millis });
}
