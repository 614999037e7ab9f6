import type { Drafts } from "../protocol/draft.ts";
import type { SavedMoment } from "./moment-store.ts";
import type { LabMoment } from "../protocol/moment.ts";
import type { Session, SessionFrame } from "../protocol/session.ts";

/** How often the history is saved while only the clock advances. */
const SAVE_INTERVAL_MILLIS = 2_000;

export interface Autosave {
  /** Discards pending saves, because their cluster was reset. */
  readonly forget: () => void;
  readonly stop: () => void;
}

/** The lines that were sent to the worker, and are stored in a queue until a stored moment has them. */
export interface SentLines extends Autosave {
  /**
   * Notes which of them a moment has: the one that came with this frame, or else one that is requested now. The returned
   * function takes those out of the queue, and is given all commands of that moment.
   */
  readonly releaseFor: (frame: SessionFrame | undefined) => (commands: readonly string[]) => void;
  readonly isEmpty: () => boolean;
}

interface AutosaveOptions {
  readonly session: Pick<Session, "state" | "subscribe">;
  readonly moment: () => Promise<LabMoment | undefined>;
  readonly transcript: { readonly text: string };
  readonly drafts?: Drafts;
  readonly sent?: SentLines;
  readonly store: (saved: SavedMoment) => void;
  /** Whether the history is the only copy of the files, so that each change to one must be stored. */
  readonly holdsFiles?: boolean;
}

/** Stores a lab's history: at once after each command, so that leaving the page loses nothing, and regularly while time passes. */
export function startAutosave({
  session,
  moment,
  transcript,
  drafts,
  sent,
  store,
  holdsFiles = false,
}: AutosaveOptions): Autosave {
  let savedFingerprint = "";
  let activityFingerprint = "";
  /** Saves are numbered, so that a slow one cannot replace a later one. */
  let started = 0;
  let outdated = 0;
  let files: unknown;
  let fileChanges = 0;
  let latest: Omit<SavedMoment, "draft"> | undefined;
  /** Once there has been a history, an empty one is stored too, because Undo can take back the only command. */
  let hasHistory = false;
  const storeLatest = (): void => {
    const draft = drafts?.current();
    if (latest === undefined) return;
    hasHistory ||= latest.moment.inputs.length > 0 || latest.moment.replaced !== undefined;
    // A queued line is printed when it is entered again, so the stored text ends before it.
    if (sent?.isEmpty() !== false) latest = { ...latest, transcript: transcript.text };
    if (hasHistory || draft !== undefined) store({ ...latest, draft });
  };
  // A draft is stored with the last known moment, because a page that is closing cannot wait for the worker.
  const stopDrafts = drafts?.subscribe(storeLatest);
  const save = async (known?: LabMoment): Promise<void> => {
    const { frame } = session.state();
    const fingerprint = `${frame?.latest} ${frame?.ended} ${transcript.text.length} ${fileChanges}`;
    if (frame === undefined || (fingerprint === savedFingerprint && known === undefined)) return;
    savedFingerprint = fingerprint;
    const number = ++started;
    const { text } = transcript;
    const release = sent?.releaseFor(known && frame);
    const current = await (known ?? moment());
    if (number <= outdated || current === undefined) return;
    outdated = number;
    latest = { moment: current, commands: session.state().frame?.typed ?? [], transcript: text };
    release?.(latest.commands);
    storeLatest();
  };
  const unsubscribe = session.subscribe(() => {
    const { frame } = session.state();
    if (holdsFiles && frame?.files !== files) fileChanges += 1;
    files = frame?.files;
    const fingerprint = `${frame?.ended} ${frame?.typed.length} ${frame?.pace} ${frame?.editing?.line} ${fileChanges}`;
    if (fingerprint === activityFingerprint && frame?.moment === undefined) return;
    activityFingerprint = fingerprint;
    void save(frame?.moment);
  });
  const timer = setInterval(() => void save(), SAVE_INTERVAL_MILLIS);
  return {
    forget: () => {
      outdated = started;
      latest = undefined;
      hasHistory = false;
      sent?.forget();
    },
    stop: () => {
      outdated = started;
      unsubscribe();
      stopDrafts?.();
      sent?.stop();
      clearInterval(timer);
    },
  };
}
