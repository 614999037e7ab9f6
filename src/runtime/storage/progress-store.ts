import { requestPersistence } from "./persistence.ts";
import { ignoreErrors } from "./ignore-errors.ts";
import { isSameWork, mergeProgress, noProgress, type Progress, readProgress } from "./progress.ts";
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
}

export interface ProgressState {
  readonly progress: Progress;
  readonly storageError: StorageError | undefined;
}

export type StorageError = "denied" | "full" | "damaged";

const KEY = "workbook.progress";
const DAMAGED_KEY = "workbook.progress.damaged";

let store: ProgressStore | undefined;

/** One store for the page, so that all its parts see the same. */
export function progressStore(): ProgressStore {
  store ??= syncAcrossTabs(createProgressStore(browserStorage()));
  return store;
}

/** A store that starts empty, and lasts as long as the page. */
export function createMemoryStore(): Pick<ProgressStore, "state" | "subscribe" | "update"> {
  let state: ProgressState = { progress: noProgress, storageError: undefined };
  const listeners = new Set<() => void>();
  return {
    state: () => state,
    subscribe: (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    update: (edit) => {
      state = { ...state, progress: edit(state.progress) };
      for (const listener of listeners) listener();
    },
  };
}

function syncAcrossTabs(target: ProgressStore): ProgressStore {
  globalThis.addEventListener("storage", ({ key }) => (key === KEY || key === null ? target.reread() : undefined));
  return target;
}

function browserStorage(): WorkStorage | undefined {
  try {
    return globalThis.localStorage;
  } catch {
    return undefined; // Denied by the reader's settings.
  }
}

export function createProgressStore(storage: WorkStorage | undefined): ProgressStore {
  let state = load(storage);
  const listeners = new Set<() => void>();
  const change = (next: ProgressState): void => {
    state = next;
    for (const listener of listeners) listener();
  };
  const update: ProgressStore["update"] = (edit) => {
    // Another tab may have stored something meanwhile.
    const latest = mergeProgress(load(storage).progress, state.progress);
    const progress = edit(latest);
    change({ progress, storageError: saveProgress(storage, progress) ?? stickyError(state.storageError) });
    requestPersistence();
  };
  return {
    state: () => state,
    subscribe: (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    update,
    clear: () => {
      ignoreErrors(() => storage?.removeItem(KEY));
      change({ progress: noProgress, storageError: storage === undefined ? "denied" : undefined });
    },
    reread: () => {
      const stored = load(storage);
      // Changes that could not be stored exist only here, so another tab's write must not replace them.
      const isUnsaved = state.storageError === "full" || state.storageError === "denied";
      change(isUnsaved ? { ...state, progress: mergeProgress(stored.progress, state.progress) } : stored);
    },
    damaged: () => ignoreErrors(() => storage?.getItem(DAMAGED_KEY) ?? storage?.getItem(KEY)) ?? undefined,
    dropDamaged: () => {
      ignoreErrors(() => storage?.removeItem(DAMAGED_KEY));
      change({ ...state, storageError: state.storageError === "damaged" ? undefined : state.storageError });
    },
  };
}

/** "damaged" survives a successful save, until the learner dismisses it. */
function stickyError(error: StorageError | undefined): StorageError | undefined {
  return error === "damaged" ? error : undefined;
}

function load(storage: WorkStorage | undefined): ProgressState {
  if (storage === undefined) return { progress: noProgress, storageError: "denied" };
  let text: string | null;
  try {
    text = storage.getItem(KEY);
  } catch {
    return { progress: noProgress, storageError: "denied" };
  }
  const isDamaged = (ignoreErrors(() => storage.getItem(DAMAGED_KEY)) ?? null) !== null;
  if (text === null) return { progress: noProgress, storageError: isDamaged ? "damaged" : undefined };
  const read = readProgress(text);
  if (read.kind === "read" && read.lost.length === 0)
    return { progress: read.progress, storageError: isDamaged ? "damaged" : undefined };
  // The damaged text is replaced only once a copy of it is safe.
  if (save(storage, DAMAGED_KEY, text) === undefined) {
    if (read.kind === "damaged") ignoreErrors(() => storage.removeItem(KEY));
    else save(storage, KEY, JSON.stringify(read.progress));
  }
  return { progress: read.kind === "read" ? read.progress : noProgress, storageError: "damaged" };
}

/** In full storage, a best work that equals the present work gives up its room. Opening the lab copies it again. */
function saveProgress(storage: WorkStorage | undefined, progress: Progress): StorageError | undefined {
  const error = save(storage, KEY, JSON.stringify(progress));
  const repeated =
    error === "full" ? Object.entries(progress.labs).filter(([, lab]) => lab.best && isSameWork(lab.best, lab)) : [];
  if (repeated.length === 0) return error;
  const thinned = Object.fromEntries(repeated.map(([id, lab]) => [id, { ...lab, best: undefined }]));
  return save(storage, KEY, JSON.stringify({ ...progress, labs: { ...progress.labs, ...thinned } }));
}

function save(storage: WorkStorage | undefined, key: string, text: string): StorageError | undefined {
  if (storage === undefined) return "denied";
  try {
    return storeMakingRoom(storage, key, text) ? undefined : "full";
  } catch {
    return "denied";
  }
}
