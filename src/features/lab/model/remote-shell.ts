// The page's commands are written for the laptop, while the learner may be in a shell on a node or in a container.
import type { Session } from "../../../runtime/protocol/session.ts";

const ON_ONE_HOST = /^ssh (\S+) (?:'([^']*)'|([^'";&|$]*))$/;
/** The laptop's programs, and a file in its home directory. */
const FOR_LAPTOP = [/(?:^|; |\bdo |\$\()(?:ssh|kubectl|helm|flux|git) /, /^(?:sh|cat) [\w.-]+(?:\s|$)/];

/** What a "?" offers. The shell must be left first, unless it is on the node that the command is for. */
export function lineToLook(session: Session, command: string): string {
  const prompt = session.state().frame?.prompt;
  if (prompt === undefined) return command;
  const [, host, quoted, bare] = ON_ONE_HOST.exec(command) ?? [];
  const remote = quoted ?? bare;
  return remote !== undefined && prompt.startsWith(`root@${host}#`) ? remote : "exit";
}

/** A step's commands, after `exit` if they are for the laptop and the learner is in another shell. */
export function linesToRun(session: Session, commands: string): string {
  const isRemote = session.state().frame?.prompt !== undefined;
  return isRemote && FOR_LAPTOP.some((pattern) => pattern.test(commands)) ? `exit\n${commands}` : commands;
}
