// A shell that reads commands from a terminal or an open pipe. Follows BusyBox 1.36 ash and dash 0.5.12. Not modeled:
// other programs that read typed input, and job control.
import { pushCommand } from "../../../foundations/posix/shell/frames.ts";
import { parseIn } from "../../../foundations/posix/shell/parser.ts";
import type { MutableShell, TypedInput, ShellIdentity } from "../../../foundations/posix/shell/state.ts";
import { isDebian } from "../../applications/images/layer.ts";
import { emit, emitProblem } from "../processes/output.ts";
import type { TaskContext } from "../processes/task.ts";

/** In Debian, `sh` is dash. */
export function shellIdentityOf(name: string, { disk }: TaskContext, interpreter: string = name): ShellIdentity {
  if (interpreter.endsWith("bash")) return { name, dialect: "bash" };
  return { name, dialect: isDebian(disk.layer) && interpreter !== "ash" ? "dash" : "ash" };
}

/** Matches the parse errors of a command that continues on the next line. */
const INCOMPLETE_COMMAND = /end of file|unterminated/i;

/** The input of a shell with that name, before anything was typed. */
export function openInput(name: string, context: TaskContext): TypedInput {
  const shell = context.typing === "pipe" ? {} : { shell: shellIdentityOf(name, context).dialect };
  return { text: "", isOver: false, isWaiting: false, count: 0, ...shell };
}

/** Source: PS1 in Debian's bash.bashrc, and the default prompts of dash and BusyBox ash. */
export function promptOf(
  { workingDirectory }: MutableShell,
  shell: TypedInput["shell"],
  { hostname, user }: TaskContext,
): string {
  const isRoot = (user?.uid ?? 0) === 0;
  const sign = isRoot ? "# " : "$ ";
  const directory = workingDirectory === "/root" ? "~" : workingDirectory;
  if (shell === "bash") return `${isRoot ? "root" : "I have no name!"}@${hostname}:${directory}${sign}`;
  return shell === "dash" ? sign : `${directory} ${sign}`;
}

/** Gives the shell its next command, if one has been typed. True if it must wait; it then shows its prompt, once. */
export function readNextCommand(shell: MutableShell, typed: TypedInput, context: TaskContext): boolean {
  const lines = typed.text.split("\n");
  const completeLines = lines.length - 1;
  for (let count = 1; count <= completeLines; count++) {
    const script = parseIn(shell.shellIdentity.dialect, lines.slice(0, count).join("\n"));
    const isIncomplete = "problem" in script && INCOMPLETE_COMMAND.test(script.problem);
    if (isIncomplete && (count < completeLines || !typed.isOver)) continue;
    shell.typed = { ...typed, text: lines.slice(count).join("\n"), isWaiting: false, count: typed.count + count };
    // Only the container's own terminal writes to its log.
    if (context.typing === undefined && typed.shell !== undefined)
      for (const text of lines.slice(0, count))
        context.log.push({ at: context.now, stream: "stdout", text, isEcho: true });
    if ("problem" in script) {
      emitProblem(context, `sh: ${script.problem}\n`);
      shell.status = 2;
    }
    pushCommand(shell, "problem" in script ? { kind: "list", items: [] } : script);
    return false;
  }
  if (!typed.isOver && !typed.isWaiting && typed.shell !== undefined)
    emit(context, "stdout", completeLines > 0 ? "> " : promptOf(shell, typed.shell, context));
  shell.typed = typed.isOver ? undefined : { ...typed, isWaiting: true };
  return !typed.isOver;
}
