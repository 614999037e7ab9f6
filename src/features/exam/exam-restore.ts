// Brings the terminal of a stored attempt back to where the learner left it.
import type { PaperSheet } from "@workbook/labs";
import { type Drafts, trackDraft } from "../../runtime/protocol/draft.ts";
import type { ExamAttempt } from "../../kinds/exam/exam-attempt.ts";
import type { PaperWork } from "../../kinds/exam/protocol.ts";
import type { RemoteSession, startRemote } from "../../runtime/client/remote.ts";
import type { SessionFrame } from "../../runtime/protocol/session.ts";

interface RestoredExam {
  readonly session: RemoteSession;
  readonly drafts: Drafts;
  /** Whether the terminal can be shown with this frame. */
  readonly isRestored: (frame: SessionFrame) => boolean;
}

/** Logs in again, reopens the editor, and enters the commands that the stored clusters lack. */
export function restoreExam(sheet: PaperSheet, stored: ExamAttempt, start: typeof startRemote): RestoredExam {
  const { login, draft, pending } = stored;
  const work: PaperWork = stored.tasks.map(
    ({ moment, commands }, index) =>
      moment && { moment, commands, editing: index + 1 === login ? draft?.editing : undefined },
  );
  const session = start({ lab: sheet.id, files: {}, hostState: work, isGraded: false });
  const host = sheet.tasks.find(({ number }) => number === login)?.host;
  const lines = host === undefined ? [] : [`ssh ${host}`];
  for (const line of lines) session.command(line);
  for (const { line, edited } of pending) session.command(line, edited);
  const count = lines.length + pending.filter(({ edited }) => edited === undefined).length;
  return {
    session,
    drafts: trackDraft(session, draft ?? undefined, 1),
    isRestored: ({ ended, editing, isBusy }) => ended >= count || editing !== undefined || isBusy === true,
  };
}
