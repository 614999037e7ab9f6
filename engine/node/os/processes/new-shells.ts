import type { ListedProcess, TaskContext } from "./task.ts";

/** The visible processes, including the shells that have started in this step and are not yet in the runtime's state. */
export function withNewShells({ processes, newShells = [], mainPid }: TaskContext): readonly ListedProcess[] {
  const listed = processes();
  const shells = newShells.map((shell) => (shell.pid === 1 ? { ...shell, pid: mainPid?.() ?? 1 } : shell));
  return [...listed, ...shells.filter((shell) => !listed.some(({ pid }) => pid === shell.pid))];
}

/** What pgrep and pidof find. A script would pass its own PID on to kill, which cannot signal a new shell. */
export function withSessionShells(context: TaskContext): readonly ListedProcess[] {
  return withNewShells({ ...context, newShells: context.newShells?.filter(({ isSession }) => isSession) ?? [] });
}
