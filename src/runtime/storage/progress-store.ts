import { requestPersistence } from "./persistence.ts";
import { onPageRestored } from "./page-restore.ts";
import { ignoreErrors } from "./ignore-errors.ts";
import { isSameWork, mergeProgress, noProgress, type Progress } from "./progress.ts";
import { readProgress } from "./read-progress.ts";
import { importOldProgress } from "./upgrade/old-progress.ts";
import { storeMakingRoom, type WorkStorage } from "./storage-room.ts";

/** The progress in this browser. Without storage it is kept in memory, and its state reports the error. */
export interface ProgressStore {
  readonly state: () => ProgressState;
  readonly subscribe: (listener: () => void) => () => void;
  update(change: (progress: Progress) => Progress): void;
  clear(): void;
  /** Stored text that could not be read, kept for export. */
  damaged(): string | undefined;
  dropDamaged(): void;
  /** Takes over what another tab has stored or deleted. */
  readonly reread: () => void;
  /** Adds the work in another record's text. Returns false unless all of it is stored, if only as damaged. */
  merge(text: string): boolean;
}

export interface ProgressState {
  readonly progress: Progress;
  readonly storageError: StorageError | undefined;
}

export type StorageError = "denied" | "full" | "damaged";

export const PROGRESS_KEY = "workbook.record";
const DAMAGED_KEY = "workbook.progress.damaged";
const DELETION_KEY = "workbook.deleted";

let store: ProgressStore | undefined;

/** One store for the page, so that all its parts see the same. */
export function progressStore(): ProgressStore {
  store ??= openInBrowser();
  return store;
}

function openInBrowser(): ProgressStore {
  const storage = browserStorage();
  const opened = createProgressStore(storage);
  // If a part of its code cannot be loaded, the next page tries again.
  if (storage !== undefined) void importOldProgress(storage, opened).catch(() => undefined);
  addEventListener("storage", ({ key }) => {
    if ([PROGRESS_KEY, DELETION_KEY, null].includes(key)) opened.reread();
  });
  onPageRestored(opened.reread);
  return opened;
}

/** Undefined if the reader's settings deny it. */
function browserStorage(): WorkStorage | undefined {
  return ignoreErrors(() => localStorage);
}

/**
 * Delete all cannot reach what another tab has in memory or in `sessionStorage`, and that tab may be asleep. So it leaves
 * a new mark, and a tab uses only what it has kept under the present one. It is empty until the first deletion.
 */
export function deletionMark(storage: WorkStorage | undefined = browserStorage()): string {
  return ignoreErrors(() => storage?.getItem(DELETION_KEY)) ?? "";
}

export function createProgressStore(storage: WorkStorage | undefined): ProgressStore {
  let state = load(storage);
  let mark = deletionMark(storage);
  const listeners = new Set<() => void>();
  const change = (next: ProgressState): void => {
    state = next;
    for (const listener of listeners) listener();
  };
  const dropDeleted = (): void => {
    if (mark !== deletionMark(storage)) state = load(storage);
    mark = deletionMark(storage);
  };
  const update: ProgressStore["update"] = (edit) => {
    dropDeleted();
    // Another tab may have stored something meanwhile.
    const latest = mergeProgress(load(storage).progress, state.progress);
    const progress = edit(latest);
    change({ progress, storageError: saveProgress(storage, progress) ?? stickyError(state.storageError) });
    void requestPersistence();
  };
  return {
    state: () => state,
    subscribe: (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    update,
    clear: () => {
      for (const key of [PROGRESS_KEY, DAMAGED_KEY]) ignoreErrors(() => storage?.removeItem(key));
      ignoreErrors(() => storage?.setItem(DELETION_KEY, String(Math.random())));
      change({ progress: noProgress, storageError: storage === undefined ? "denied" : undefined });
    },
    reread: () => {
      dropDeleted();
      const stored = load(storage);
      // Changes that could not be stored exist only here, so another tab's write must not replace them.
      change(isUnsaved(state) ? { ...state, progress: mergeProgress(stored.progress, state.progress) } : stored);
    },
    merge: (text) => {
      const { progress, isDamaged, isSafe } = readSettingDamageAside(storage, text);
      if (isDamaged) state = { ...state, storageError: "damaged" };
      update((own) => mergeProgress(own, progress ?? noProgress));
      return isSafe && !isUnsaved(state);
    },
    damaged: () => ignoreErrors(() => storage?.getItem(DAMAGED_KEY) ?? storage?.getItem(PROGRESS_KEY)) ?? undefined,
    dropDamaged: () => {
      ignoreErrors(() => storage?.removeItem(DAMAGED_KEY));
      change({ ...state, storageError: state.storageError === "damaged" ? undefined : state.storageError });
    },
  };
}

/** Whether the progress lasts only as long as the page. */
export function isUnsaved({ storageError }: ProgressState): boolean {
  return storageError === "full" || storageError === "denied";
}

/** "damaged" survives a successful save, until the learner dismisses it. */
function stickyError(error: StorageError | undefined): StorageError | undefined {
  return error === "damaged" ? error : undefined;
}

function load(storage: WorkStorage | undefined): ProgressState {
  const text = ignoreErrors(() => storage?.getItem(PROGRESS_KEY));
  if (storage === undefined || text === undefined) return { progress: noProgress, storageError: "denied" };
  const read = text === null ? undefined : readSettingDamageAside(storage, text);
  if (read?.isDamaged === true && read.isSafe) {
    if (read.progress === undefined) ignoreErrors(() => storage.removeItem(PROGRESS_KEY));
    else save(storage, PROGRESS_KEY, JSON.stringify(read.progress));
  }
  const isDamaged = read?.isDamaged === true || storage.getItem(DAMAGED_KEY) !== null;
  return { progress: read?.progress ?? noProgress, storageError: isDamaged ? "damaged" : undefined };
}

interface ReadRecord {
  /** Undefined if none of the text is readable. */
  readonly progress: Progress | undefined;
  readonly isDamaged: boolean;
  /** Whether the text may be replaced. A damaged one may only once its copy is stored. */
  readonly isSafe: boolean;
}

function readSettingDamageAside(storage: WorkStorage | undefined, text: string): ReadRecord {
  const read = readProgress(text);
  const isDamaged = read.kind === "damaged" || read.lost.length > 0;
  const isSafe = !isDamaged || save(storage, DAMAGED_KEY, text) === undefined;
  return { progress: read.kind === "read" ? read.progress : undefined, isDamaged, isSafe };
}

/** In full storage, a best work that equals the present work gives up its room. Opening the lab copies it again. */
function saveProgress(storage: WorkStorage | undefined, progress: Progress): StorageError | undefined {
  const store = (text: string): StorageError | undefined => save(storage, PROGRESS_KEY, text);
  const error = store(JSON.stringify(progress));
  const repeated =
    error === "full" ? Object.entries(progress.labs).filter(([, lab]) => lab.best && isSameWork(lab.best, lab)) : [];
  if (repeated.length === 0) return error;
  const thinned = Object.fromEntries(repeated.map(([id, lab]) => [id, { ...lab, best: undefined }]));
  return store(JSON.stringify({ ...progress, labs: { ...progress.labs, ...thinned } }));
}

function save(storage: WorkStorage | undefined, key: string, text: string): StorageError | undefined {
  if (storage === undefined) return "denied";
  try {
    return storeMakingRoom(storage, key, text) ? undefined : "full";
  } catch {
    return "denied";
  }
}
