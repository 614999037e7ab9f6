// After busybox 1.36 ash and dash 0.5.12 in front of a terminal or a pipe that stays open. Not modelled: other programs that read what is typed, job control.
import { begin } from "../../posix/shell/frames.ts";
import { parseIn } from "../../posix/shell/parser.ts";
import type { Draft, TypedInput, Voice } from "../../posix/shell/state.ts";
import { isDebian } from "../images/layer.ts";
import { emit, emitProblem } from "../processes/output.ts";
import type { Context } from "../processes/task.ts";

/** In Debian, `sh` is dash. */
export function voiceOf(name: string, { disk }: Context, interpreter: string = name): Voice {
  if (interpreter.endsWith("bash")) return { name, dialect: "bash" };
  return { name, dialect: isDebian(disk.layer) && interpreter !== "ash" ? "dash" : "ash" };
}

/** A command that is not complete yet: more lines belong to it. */
const OPEN_END = /end of file|unterminated/i;

/** The input of a shell with that name, before anything was typed. */
export function openInput(name: string, context: Context): TypedInput {
  const shell = context.typing === "pipe" ? {} : { shell: voiceOf(name, context).dialect };
  return { text: "", isOver: false, isWaiting: false, count: 0, ...shell };
}

/** What it shows when it waits for a command. Source: PS1 of Debian's bash.bashrc; dash and busybox ash as they are. */
function promptOf({ workingDirectory }: Draft, shell: TypedInput["shell"], { hostname, user }: Context): string {
  const isRoot = (user?.uid ?? 0) === 0;
  const sign = isRoot ? "# " : "$ ";
  const place = workingDirectory === "/root" ? "~" : workingDirectory;
  if (shell === "bash") return `${isRoot ? "root" : "I have no name!"}@${hostname}:${place}${sign}`;
  return shell === "dash" ? sign : `${place} ${sign}`;
}

/** Gives the shell its next command, if one has been typed. True if it must wait; it then shows its prompt, once. */
export function nextTyped(shell: Draft, typed: TypedInput, context: Context): boolean {
  const lines = typed.text.split("\n");
  const known = lines.length - 1;
  for (let count = 1; count <= known; count++) {
    const script = parseIn(shell.voice.dialect, lines.slice(0, count).join("\n"));
    const isOpen = "problem" in script && OPEN_END.test(script.problem);
    if (isOpen && (count < known || !typed.isOver)) continue;
    shell.typed = { ...typed, text: lines.slice(count).join("\n"), isWaiting: false, count: typed.count + count };
    if ("problem" in script) {
      emitProblem(context, `sh: ${script.problem}\n`);
      shell.status = 2;
    }
    begin(shell, "problem" in script ? { kind: "list", items: [] } : script);
    return false;
  }
  if (!typed.isOver && !typed.isWaiting && typed.shell !== undefined)
    emit(context, "stdout", known > 0 ? "> " : promptOf(shell, typed.shell, context));
  shell.typed = typed.isOver ? undefined : { ...typed, isWaiting: true };
  return !typed.isOver;
}
