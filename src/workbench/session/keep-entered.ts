// Stores each line of the first terminal as it is entered, because a page that is closing cannot wait for the worker.
// The stored queue has the lines that were sent to the worker, and then those that wait for them.
import { isLoadFailure } from "../../runtime/protocol/load-failure.ts";
import type { Session, SessionFrame } from "../../runtime/protocol/session.ts";
import type { SentLines } from "../../runtime/storage/autosave.ts";
import type { SavedCommands } from "./saved-commands.ts";

/** A line, and the frame that the page had when it was sent. */
interface SentLine {
  readonly line: string;
  readonly before: SessionFrame | undefined;
}

/** The screen must use the returned session. The autosave takes a line out of the queue once it stores a moment with it. */
export function keepEntered(
  session: Session,
  saved: SavedCommands,
): { readonly session: Session; readonly sent: SentLines } {
  let sent: readonly SentLine[] = [];
  let isStopped = false;
  const waiting = (): readonly string[] => saved.queued().slice(sent.length);
  const save = (next: readonly SentLine[], ahead: readonly string[], run?: readonly string[]): void => {
    sent = next;
    if (!isStopped) saved.save({ queued: [...sent.map(({ line }) => line), ...ahead], ...(run && { run }) });
  };
  session.subscribe(() => {
    const { error } = session.state();
    // A line that has stopped the simulation would do so again on each visit.
    if (error !== undefined && !isLoadFailure(error)) save([], waiting());
  });
  return {
    session: {
      ...session,
      command: (line, edited, terminal) => {
        // An editor's text is stored as its draft.
        const isQueued = edited === undefined && terminal === undefined;
        if (isQueued) save([...sent, { line, before: session.state().frame }], waiting());
        session.command(line, edited, terminal);
      },
      expect: (lines) => {
        session.expect(lines);
        save(sent, lines);
      },
      expected: waiting,
    },
    sent: {
      releaseFor: (frame) => {
        const included = sent.filter((one) => frame === undefined || hasBegun(one, frame));
        return (run) => {
          const later = sent.filter((one) => !included.includes(one));
          if (later.length < sent.length) save(later, waiting(), run);
        };
      },
      isEmpty: () => sent.length === 0,
      forget: () => {
        sent = [];
      },
      stop: () => {
        isStopped = true;
      },
    },
  };
}

function hasBegun({ line, before }: SentLine, { ended, typed }: SessionFrame): boolean {
  return ended > (before?.ended ?? 0) || typed.slice(before?.typed.length).includes(line);
}
