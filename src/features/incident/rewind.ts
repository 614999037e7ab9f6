import type { Session } from "../../runtime/protocol/session.ts";

/**
 * Discards a command of the postmortem's timeline, counted from 0, and all later ones. It goes by the line and not by the
 * time, because several commands can begin in one millisecond.
 */
export function rewindBefore(session: Session, index: number, note: string): void {
  const { typed = [] } = session.state().frame ?? {};
  // The timeline leaves out each pause, also one that was interrupted.
  const line = typed.flatMap((text, at) => (/^(?:timeout [\d.]+s? )?sleep [\d.]+$/.test(text) ? [] : [at]))[index];
  if (line === undefined) return;
  session.expect([]);
  session.discardFrom(line, note);
}
