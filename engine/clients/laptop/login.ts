// `sudo -i` on the learner's machine, and `exit` from that shell or from a machine that was reached with ssh.
import type { Invocation, ShellMemory } from "../library/command.ts";
import { AS_ROOT, EXIT_COMMAND, isLogin } from "./nested-shell.ts";

export const ROOT_HOME = "/root";

/** Returns the shell state for the next line, if this line only starts or exits a shell. */
export function shellAfter(line: string, before: ShellMemory, { environment }: Invocation): ShellMemory | undefined {
  const fresh = { variables: {}, exported: [], functions: [], status: 0 };
  const modes = before.modes === undefined ? {} : { modes: before.modes };
  if (AS_ROOT.test(line.trim())) {
    const workingDirectory = isLogin(line) ? ROOT_HOME : before.workingDirectory;
    return { ...fresh, ...modes, variables: { HOME: ROOT_HOME, USER: "root" }, workingDirectory, outer: before };
  }
  if (!EXIT_COMMAND.test(line)) return undefined;
  if (before.outer !== undefined) return { ...before.outer, ...modes };
  const { HOSTNAME, HOME = "/" } = environment;
  return HOSTNAME === undefined ? undefined : { ...fresh, ...modes, workingDirectory: HOME };
}
