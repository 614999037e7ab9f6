// The text in the editor that `vi`, `nano` or `kubectl edit` has opened. The cluster gets it only when the editor closes.
// It is therefore no input yet, and is stored beside the moment, so that a reload reopens the editor.
import { isRecord } from "./record.ts";
import type { OpenEditor, Session } from "./session.ts";

export interface EditorDraft {
  readonly line: string;
  readonly text: string;
  /** What was written last, as with `:w`. Quitting without saving keeps this. */
  readonly written?: string;
  /** What the editor opened with. `kubectl edit` applies only the difference from it, because the object may have changed since. */
  readonly editing?: OpenEditor;
}

export interface Drafts {
  /** The draft of the editor that is open now. */
  readonly current: () => EditorDraft | undefined;
  readonly set: (texts: { readonly text: string; readonly written: string }) => void;
  readonly subscribe: (listener: () => void) => () => void;
}

/** `restored` belongs to the editor that the session reopens after `linesBefore` other lines. */
export function trackDraft(
  session: Pick<Session, "state">,
  restored: EditorDraft | undefined,
  linesBefore = 0,
): Drafts {
  let latest = { draft: restored, ended: linesBefore };
  const listeners = new Set<() => void>();
  return {
    current: () => {
      const { frame } = session.state();
      if (frame?.editing === undefined || frame.ended !== latest.ended) return undefined;
      // kubectl reopens a refused text with the error above it, which replaces the draft.
      const opened = latest.draft?.editing ?? frame.editing;
      return opened.text === frame.editing.text ? latest.draft : undefined;
    },
    set: (texts) => {
      const { frame } = session.state();
      if (frame?.editing === undefined) return;
      latest = { draft: { ...texts, line: frame.editing.line, editing: frame.editing }, ended: frame.ended };
      for (const listener of listeners) listener();
    },
    subscribe: (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
  };
}

export function isDraft(value: unknown): value is EditorDraft {
  const { line, text, written = "", editing } = isRecord(value) ? value : {};
  const hasTexts = [line, text, written].every((field) => typeof field === "string");
  return hasTexts && (editing === undefined || isEditing(editing));
}

function isEditing(value: unknown): boolean {
  const { line, path, text, first = "", url } = isRecord(value) ? value : {};
  return url === undefined && [line, path, text, first].every((field) => typeof field === "string");
}
