import { requestPersistence } from "./persistence.ts";
import { ignoreErrors } from "./ignore-errors.ts";
import { isSameWork, mergeProgress, noProgress, type Progress } from "./progress.ts";
import { readProgress } from "./read-progress.ts";
import { markUpgraded, OLD_KEY, pendingOldText, storeOverOld } from "./upgrade/old-progress.ts";
import { keepOverwrittenWork, MERGED_KEY, noteMergedWork } from "./upgrade/old-tab-edits.ts";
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
  reread(): void;
  /** Stores the work that was found in an older format, which `state` shows from the start. It loads code only if there is any. */
  upgrade(): Promise<void>;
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
  store ??= syncAcrossTabs(createProgressStore(browserStorage()));
  return store;
}

function syncAcrossTabs(target: ProgressStore): ProgressStore {
  // If its code cannot be loaded, the next page tries again.
  const upgrade = (): void => void target.upgrade().catch(() => undefined);
  addEventListener("storage", ({ key }) => {
    if (![PROGRESS_KEY, OLD_KEY, DELETION_KEY, null].includes(key)) return;
    target.reread();
    upgrade();
  });
  upgrade();
  return target;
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
    change({ progress, storageError: saveMerged(storage, progress) ?? stickyError(state.storageError) });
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
      for (const key of [OLD_KEY, MERGED_KEY, PROGRESS_KEY, DAMAGED_KEY]) ignoreErrors(() => storage?.removeItem(key));
      ignoreErrors(() => storage?.setItem(DELETION_KEY, String(Math.random())));
      change({ progress: noProgress, storageError: storage === undefined ? "denied" : undefined });
    },
    reread: () => {
      dropDeleted();
      const stored = load(storage);
      // Changes that could not be stored exist only here, so another tab's write must not replace them.
      change(isUnsaved(state) ? { ...state, progress: mergeProgress(stored.progress, state.progress) } : stored);
    },
    upgrade: async () => {
      const text = storage && ignoreErrors(() => pendingOldText(storage));
      const read = text === undefined ? undefined : readProgress(text);
      if (storage === undefined || text === undefined || read?.kind !== "read") return;
      const markBefore = deletionMark(storage);
      const { withCompletedPages } = await import("./upgrade/completed-pages.ts");
      if (deletionMark(storage) !== markBefore) return;
      update((progress) => mergeProgress(progress, withCompletedPages(read)));
      if (!isUnsaved(state)) markUpgraded(storage, text);
    },
    damaged: () =>
      ignoreErrors(
        () => storage?.getItem(DAMAGED_KEY) ?? storage?.getItem(PROGRESS_KEY) ?? storage?.getItem(OLD_KEY),
      ) ?? undefined,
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
  const texts = ignoreErrors(() => storage && [storage.getItem(PROGRESS_KEY) ?? undefined, pendingOldText(storage)]);
  if (storage === undefined || texts === undefined) return { progress: noProgress, storageError: "denied" };
  const current = readKey(storage, PROGRESS_KEY, texts[0]);
  const old = readKey(storage, OLD_KEY, texts[1]);
  const isDamaged = current.isDamaged || old.isDamaged || storage.getItem(DAMAGED_KEY) !== null;
  return {
    progress: old.progress === noProgress ? current.progress : mergeProgress(current.progress, old.progress),
    storageError: isDamaged ? "damaged" : undefined,
  };
}

function readKey(
  storage: WorkStorage,
  key: string,
  text: string | undefined,
): { readonly progress: Progress; readonly isDamaged: boolean } {
  if (text === undefined) return { progress: noProgress, isDamaged: false };
  const read = readProgress(text);
  if (read.kind === "read" && read.lost.length === 0) return { progress: read.progress, isDamaged: false };
  // The damaged text is replaced only once a copy of it is safe.
  if (save(storage, DAMAGED_KEY, text) === undefined) {
    if (read.kind === "damaged") ignoreErrors(() => storage.removeItem(key));
    else if (key === PROGRESS_KEY) save(storage, key, JSON.stringify(read.progress));
  }
  return { progress: read.kind === "read" ? read.progress : noProgress, isDamaged: true };
}

/** The progress includes the work of a pending old text, which must not cost the stored record any of its own. */
function saveMerged(storage: WorkStorage | undefined, progress: Progress): StorageError | undefined {
  const old = storage && ignoreErrors(() => pendingOldText(storage));
  if (storage === undefined || old === undefined) return saveProgress(storage, progress);
  const isKept = ignoreErrors(() => keepOverwrittenWork(storage, { record: storage.getItem(PROGRESS_KEY) ?? "", old }));
  const error = isKept === false ? "full" : saveProgress(storage, progress);
  if (error === undefined) noteMergedWork(storage, old);
  return error;
}

/** In full storage, a best work that equals the present work gives up its room. Opening the lab copies it again. */
function saveProgress(storage: WorkStorage | undefined, progress: Progress): StorageError | undefined {
  const store = (text: string): StorageError | undefined =>
    ignoreErrors(() => storage && storeOverOld(storage, PROGRESS_KEY, text)) === true
      ? undefined
      : save(storage, PROGRESS_KEY, text);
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
