// What a server that loads records logs about its start.
import type { Millis } from "../../../foundations/kernel/process.ts";
import type { ProgressLine, ServerProgram, ServerTask, TaskContext } from "./task.ts";

const REPORT_EVERY_MILLIS: Millis = 5000;
const REPORTS_MAX = 200;

type Start = Pick<ServerTask, "startedAt" | "listensAt" | "readyAt">;

export function progressOf(program: ServerProgram, { startedAt, listensAt, readyAt }: Start): readonly ProgressLine[] {
  const { name, records = 0, ports, paths } = program;
  const line = (at: Millis, text: string): ProgressLine => ({
    // Timers fire only in the future.
    at: Math.max(at, startedAt + 1),
    text: `${name}: ${text} after ${Math.floor((at - startedAt + 500) / 1000)} s`,
  });
  const loadMillis = listensAt - startedAt;
  const reports = Math.min(REPORTS_MAX, Math.ceil(loadMillis / REPORT_EVERY_MILLIS) - 1);
  const loading = Array.from({ length: reports }, (_, index) => {
    const millis = (index + 1) * REPORT_EVERY_MILLIS;
    return line(startedAt + millis, `loaded ${Math.floor((records * millis) / loadMillis)} of ${records} records`);
  });
  const checkMillis = Object.values(paths).find(({ latencyMillis }) => latencyMillis !== undefined)?.latencyMillis;
  return [
    ...endpointsOf(program).map((text) => ({ at: startedAt + 1, text: `${name}: ${text}` })),
    ...loading,
    line(listensAt, `loaded ${records} records`),
    ...ports.slice(0, 1).map(({ port }) => line(listensAt, `listening on port ${port}`)),
    line(readyAt, "warmed up"),
    ...(checkMillis === undefined ? [] : [{ at: readyAt, text: `${name}: each self-check takes ${checkMillis} ms` }]),
  ];
}

function endpointsOf({ paths, dependencies }: ServerProgram): readonly string[] {
  return Object.entries(paths)
    .filter(([path, { status }]) => path !== "/" && status === 200)
    .map(([path, { isAlwaysWell, isDependent }]) => {
      const needs = [
        "it has warmed up",
        ...(isDependent === true ? dependencies.map((name) => `${name} responds`) : []),
      ];
      return `health endpoint ${path} succeeds if ${isAlwaysWell === true ? "the process responds" : needs.join(" and ")}`;
    });
}

export function logProgress(server: ServerTask, { now, log }: TaskContext): ServerTask {
  const due = server.progress?.filter(({ at }) => at <= now) ?? [];
  if (due.length === 0) return server;
  if (server.condition !== "hung") log.push(...due.map(({ text }) => ({ at: now, stream: "stdout", text }) as const));
  return { ...server, progress: server.progress?.slice(due.length) ?? [] };
}
