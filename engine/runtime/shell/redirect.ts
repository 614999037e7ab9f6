import type { Redirect } from "../../posix/shell/syntax.ts";
import { absolutePath, fileAt, isDirectory } from "../files/file-system.ts";
import { emit, openTarget } from "../processes/output.ts";
import { joinedIn } from "./expand.ts";
import { notOpened } from "./voice.ts";
import type { Context, Routes, ShellTask } from "../processes/task.ts";

/** Where outputs go and what input there is, after a command's redirections. */
export interface Redirected {
  readonly routes: Routes;
  /** Absent where the input was not redirected. */
  readonly input: string | undefined;
}

/** Carries redirections out from left to right; one that fails is said, and the command does not run. */
export function redirect(
  shell: ShellTask,
  redirects: readonly Redirect[],
  context: Context,
): Redirected | { readonly problem: string } {
  let { routes } = shell;
  let input: string | undefined;
  for (const one of redirects) {
    const name = joinedIn(shell, context, one.target);
    const opened = one.operator === "<" || one.operator === "<<" ? inputOf(shell, { one, name }, context) : undefined;
    if (typeof opened === "string") input = opened;
    const output = opened === undefined ? outputOf(shell, { one, name, routes }, context) : undefined;
    if (output !== undefined && !("problem" in output)) routes = output;
    const problem = typeof opened === "object" ? opened : output;
    if (problem !== undefined && "problem" in problem) {
      emit(context, "stderr", notOpened(shell, problem.problem));
      return problem;
    }
  }
  return { routes, input };
}

interface Named {
  readonly one: Redirect;
  readonly name: string;
}

/** Source of the words: busybox ash, "can't open %s: no such file". */
function inputOf(shell: ShellTask, { one, name }: Named, context: Context): string | { readonly problem: string } {
  if (one.operator === "<<") return name;
  const path = absolutePath(shell.workingDirectory, name);
  if (path === "/dev/null") return "";
  const file = fileAt(context.disk, path);
  if (file !== undefined && !file.isDirectory) return file.text;
  return isDirectory(context.disk, path) ? "" : { problem: `can't open ${name}: no such file` };
}

function outputOf(
  shell: ShellTask,
  { one, name, routes }: Named & { readonly routes: Routes },
  context: Context,
): Routes | { readonly problem: string } {
  const stream = one.descriptor === 2 ? "stderr" : "stdout";
  if (one.operator === ">&") {
    if (name !== "1" && name !== "2") return { problem: `not modelled: >&${name}` };
    return { ...routes, [stream]: name === "2" ? routes.stderr : routes.stdout };
  }
  if (one.descriptor > 2) return { problem: `not modelled: descriptor ${one.descriptor}` };
  const { workingDirectory } = shell;
  const target = openTarget(context, { name, isAdded: one.operator === ">>", workingDirectory });
  return typeof target === "object" && "problem" in target ? target : { ...routes, [stream]: target };
}
