import type { Session } from "../../../runtime/protocol/session.ts";

/** The command of a "?" is for the laptop, so a shell on a node or in a container must be left first. */
export function lineToLook(session: Session, command: string): string {
  return session.state().frame?.prompt === undefined ? command : "exit";
}

/** A step's commands, after `exit` if they are for the laptop and the learner is in another shell. */
export function linesToRun(session: Session, commands: string): string {
  const isRemote = session.state().frame?.prompt !== undefined;
  return isRemote && /^(?:ssh|kubectl) /.test(commands) ? `exit\n${commands}` : commands;
}
