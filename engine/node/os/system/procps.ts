// ps, top, pgrep and pkill of procps in a container, where they see only its processes.
import { notSimulated, type ToolResult } from "../../../foundations/posix/tool.ts";
import { userName } from "../files/accounts.ts";
import type { TaskContext, ListedProcess } from "../processes/task.ts";
import { killAll } from "../applets/process-applets.ts";
import { pgrep, pkill } from "./pgrep.ts";
import type { PsProcess } from "./ps-columns.ts";
import { ps } from "./ps.ts";
import { top } from "./top.ts";
import { withNewShells, withSessionShells } from "../processes/new-shells.ts";

export function procps(program: string, words: readonly string[], context: TaskContext): ToolResult {
  const { disk, now, epochMillis, user } = context;
  const machine = context.machine?.();
  if (machine === undefined) return notSimulated(program, "this program here");
  const toRow = ({
    pid,
    command,
    title = command,
    uid = 0,
    parent = 0,
    startedAt = now,
    cpuMilli = 0,
    memoryBytes = 0,
  }: ListedProcess): PsProcess => ({
    pid,
    parent,
    uid,
    startedAt,
    cpuMilli,
    memoryBytes,
    user: userName(disk, uid) ?? String(uid),
    command: title.replaceAll("\n", " "),
    name: command.replace(/ [^]*/, "").replace(/^.*\//, "").slice(0, 15),
  });
  if (program === "pgrep") return pgrep(words, withSessionShells(context).map(toRow));
  if (program === "pkill")
    return pkill(words, context.processes().map(toRow), (found, signal) => killAll(found, signal, context));
  const others = withNewShells(context).map(toRow);
  const self = toRow({ pid: context.nextPid++, command: words.join(" "), uid: user?.uid ?? 0 });
  const snapshot = { now, epochMillis, memoryBytes: machine.memoryBytes, machine };
  return program === "ps" ? ps(words, [...others, self], snapshot, self.user) : top(words, [...others, self], snapshot);
}
