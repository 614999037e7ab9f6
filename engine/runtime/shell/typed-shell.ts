// After busybox 1.36 ash and dash 0.5.12 in front of a terminal or a pipe that stays open. Not modelled: other programs that read what is typed, job control.
import { parseScript } from "../../posix/shell/parser.ts";
import { emit } from "../processes/output.ts";
import { voiceOf } from "./voice.ts";
import type { TypedInput } from "../processes/shell-state.ts";
import type { Context, ShellTask } from "../processes/task.ts";

/** A command that is not complete yet: more lines belong to it. */
const OPEN_END = /end of file|unterminated/i;

/** The input of a shell with that name, before anything was typed. */
export function openInput(name: string, context: Context): TypedInput {
  const shell = context.typing === "pipe" ? {} : { shell: voiceOf(name, context).dialect };
  return { text: "", isOver: false, isWaiting: false, count: 0, ...shell };
}

/** What it shows when it waits for a command. Source: PS1 of Debian's bash.bashrc; dash and busybox ash as they are. */
function promptOf({ workingDirectory }: ShellTask, shell: TypedInput["shell"], { hostname, user }: Context): string {
  const isRoot = (user?.uid ?? 0) === 0;
  const sign = isRoot ? "# " : "$ ";
  const place = workingDirectory === "/root" ? "~" : workingDirectory;
  if (shell === "bash") return `${isRoot ? "root" : "I have no name!"}@${hostname}:${place}${sign}`;
  return shell === "dash" ? sign : `${place} ${sign}`;
}

/** The shell with its next command, if what was typed has one; else it says that it waits, once. */
export function nextTyped(shell: ShellTask, typed: TypedInput, context: Context): ShellTask {
  const lines = typed.text.split("\n");
  const known = lines.length - 1;
  for (let count = 1; count <= known; count++) {
    const script = parseScript(lines.slice(0, count).join("\n"));
    const isOpen = "problem" in script && OPEN_END.test(script.problem);
    if (isOpen && (count < known || !typed.isOver)) continue;
    const rest = { ...typed, text: lines.slice(count).join("\n"), isWaiting: false, count: typed.count + count };
    if (!("problem" in script))
      return { ...shell, typed: rest, frames: [{ kind: "sequence", items: [script], index: 0 }] };
    emit(context, "stderr", `sh: ${script.problem}\n`);
    return { ...shell, typed: rest, status: 2 };
  }
  if (typed.isOver) return { ...shell, typed: undefined };
  if (!typed.isWaiting && typed.shell !== undefined)
    emit(context, "stdout", known > 0 ? "> " : promptOf(shell, typed.shell, context));
  return { ...shell, typed: { ...typed, isWaiting: true } };
}
