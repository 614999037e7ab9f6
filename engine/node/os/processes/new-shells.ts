import type { ListedProcess, TaskContext } from "./task.ts";

/** The visible processes, including the shells that have started in this step and are not yet in the runtime's state. */
export function withNewShells(context: TaskContext): readonly ListedProcess[] {
  const { processes, newShells = [] } = context;
  const listed = processes();
  const shells = newShells.map((shell) => ({ ...shell, pid: visiblePid(shell.pid, context) }));
  return [...listed, ...shells.filter((shell) => !listed.some(({ pid }) => pid === shell.pid))];
}

/** What pgrep and pidof find. A script would pass its own PID on to kill, which cannot signal a new shell. */
export function withSessionShells(context: TaskContext): readonly ListedProcess[] {
  return withNewShells({ ...context, newShells: context.newShells?.filter(({ isSession }) => isSession) ?? [] });
}

/** A container's main task is always number 1, but has another PID in a shared namespace. */
export function visiblePid(pid: number, { mainPid }: TaskContext): number {
  return pid === 1 ? (mainPid?.() ?? 1) : pid;
}
