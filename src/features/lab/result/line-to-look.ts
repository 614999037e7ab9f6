import type { Session } from "../../../runtime/protocol/session.ts";

/** The command of a "?" is for the laptop, so a shell on a node or in a container must be left first. */
export function lineToLook(session: Session, command: string): string {
  return session.state().frame?.prompt === undefined ? command : "exit";
}
