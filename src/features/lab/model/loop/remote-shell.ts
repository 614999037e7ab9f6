// Adapts a command that a button offers to the shell that the learner is in. Such commands are written for the
// simulated laptop, on which the terminal begins. But the learner may have opened a shell on a node or in a container.
import type { Session } from "../../../../runtime/protocol/session.ts";

/** Matches `ssh HOST 'COMMAND'`, and `ssh HOST COMMAND` if the laptop's shell would not interpret any of it. */
const SSH_COMMAND = /^ssh (?<host>\S+) (?:'(?<quoted>[^']*)'|(?<unquoted>[^'";&|$]*))$/;
/** One of the laptop's programs: at the start, or after `;`, `do` or `$(`. */
const RUNS_LAPTOP_PROGRAM = /(?:^|; |\bdo |\$\()(?:ssh|kubectl|helm|flux|git) /;
/** `sh` or `cat` with a file name that has no directory, which is one of the lab's files on the laptop. */
const READS_LAPTOP_FILE = /^(?:sh|cat) [\w.-]+(?:\s|$)/;

/**
 * A "?" in the picture offers a command that looks up what it hides. This returns the line to leave at the prompt: the
 * command itself on the laptop, the command without `ssh HOST` if the learner is on that host already, or else `exit`.
 */
export function lineToLook(session: Session, command: string): string {
  const prompt = remotePromptOf(session);
  if (prompt === undefined) return command;
  const { host, quoted, unquoted } = SSH_COMMAND.exec(command)?.groups ?? {};
  const commandOnHost = quoted ?? unquoted;
  const isOnThatHost = commandOnHost !== undefined && prompt.startsWith(`root@${host}#`);
  return isOnThatHost ? commandOnHost : "exit";
}

/** Returns a step's commands, after `exit` if they are for the laptop and the learner is in a remote shell. */
export function linesToRun(session: Session, commands: string): string {
  const isForLaptop = RUNS_LAPTOP_PROGRAM.test(commands) || READS_LAPTOP_FILE.test(commands);
  return isForLaptop && remotePromptOf(session) !== undefined ? `exit\n${commands}` : commands;
}

/** The prompt of the shell on a node or in a container. Undefined while the learner is on the laptop. */
function remotePromptOf(session: Session): string | undefined {
  return session.state().frame?.prompt;
}
