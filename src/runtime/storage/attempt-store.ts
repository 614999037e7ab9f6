import { requestPersistence } from "./persistence.ts";
import { ignoreErrors } from "./ignore-errors.ts";
import { onPageRestored } from "./page-restore.ts";
import { deletionMark } from "./progress-store.ts";
import { isRecord } from "../protocol/record.ts";
import { storeMakingRoom } from "./storage-room.ts";

export interface StoredAttempt {
  readonly schema: string;
  readonly id: string;
  readonly savedAt: number;
}

/** Stored text that this release cannot read. It stays until the learner removes or replaces it. */
export interface DamagedAttempt {
  readonly damaged: string;
}

/** Attempts of one kind, each under its own key in `localStorage`. Without storage they last as long as the page. */
export interface AttemptStore<Attempt extends StoredAttempt> {
  /** The same value until the attempt changes. */
  readonly find: (id: string) => Attempt | DamagedAttempt | undefined;
  /** The readable ones, latest first. */
  readonly list: () => readonly Attempt[];
  /** The ids of the others. */
  readonly unreadable: () => readonly string[];
  readonly put: (attempt: Attempt) => void;
  /** Like `put`, but keeps the attempt's `savedAt`. */
  readonly restore: (attempt: Attempt) => void;
  /** The attempt in parsed JSON of any release, unless it is damaged. */
  readonly parse: (value: unknown) => Attempt | undefined;
  /** Does nothing unless there is a readable attempt. */
  readonly change: (id: string, edit: (attempt: Attempt) => Attempt) => void;
  readonly remove: (id: string) => void;
  readonly clear: () => void;
  readonly isUnsaved: (id: string) => boolean;
  /** The listener is also called for changes in other tabs. */
  readonly subscribe: (listener: () => void) => () => void;
}

interface Format {
  readonly prefix: string;
  readonly schema: string;
  /** Converts an older form, before `isValid` sees it. */
  readonly upgrade?: (value: Readonly<Record<string, unknown>>) => Readonly<Record<string, unknown>>;
  readonly isValid: (value: Readonly<Record<string, unknown>>) => boolean;
}

interface StoreOptions<Attempt> extends Format {
  /** Combines an attempt that could not be stored with the one that another tab has stored since. */
  readonly merge?: (unsaved: Attempt, stored: Attempt) => Attempt;
  /** Limits the size of each attempt before it is stored. */
  readonly trim?: (attempt: Attempt) => Attempt;
  /** Stores what matters most of an attempt that does not fit. The page keeps all of it, as unsaved. */
  readonly storePart?: (attempt: Attempt) => void;
}

export function createAttemptStore<Attempt extends StoredAttempt>(
  format: StoreOptions<Attempt>,
): AttemptStore<Attempt> {
  const { prefix, merge, trim, storePart } = format;
  const cache = new Map<string, { readonly text: string; readonly value: Attempt | DamagedAttempt }>();
  /** For each attempt that was refused, the text that the storage had instead. */
  const refused = new Map<string, string | undefined>();
  let mark: string | undefined;
  const unsaved = (): typeof refused => {
    if (refused.size > 0 && mark !== deletionMark()) refused.clear();
    return refused;
  };
  const storedText = (id: string): string | undefined =>
    ignoreErrors(() => localStorage.getItem(prefix + id)) ?? undefined;
  const unsavedText = (id: string): string | undefined => {
    const text = storedText(id);
    const own = ifReadable(cache.get(id)?.value);
    const other = text === refused.get(id) ? undefined : ifReadable(read<Attempt>(text ?? "", id, format));
    refused.set(id, text);
    return merge && own && other ? JSON.stringify(merge(own, other)) : cache.get(id)?.text;
  };
  const listeners = new Set<() => void>();
  const notify = (): void => listeners.forEach((listener) => listener());
  const find = (id: string): Attempt | DamagedAttempt | undefined => {
    const text = unsaved().has(id) ? unsavedText(id) : storedText(id);
    if (typeof text !== "string") return undefined;
    if (cache.get(id)?.text !== text) cache.set(id, { text, value: read<Attempt>(text, id, format) });
    return cache.get(id)?.value;
  };
  const ids = (): readonly string[] => [...new Set([...storedIds(prefix), ...unsaved().keys()])];
  const restore = (attempt: Attempt): void => {
    const value = trim?.(attempt) ?? attempt;
    const text = JSON.stringify(value);
    cache.set(value.id, { text, value });
    const fits = ignoreErrors(() => storeMakingRoom(localStorage, prefix + value.id, text));
    if (fits === false) storePart?.(value);
    if (fits === true) unsaved().delete(value.id);
    else unsaved().set(value.id, storedText(value.id));
    mark = deletionMark();
    void requestPersistence();
    notify();
  };
  const put = (attempt: Attempt): void => restore({ ...attempt, savedAt: Date.now() });
  const remove = (id: string): void => {
    refused.delete(id);
    ignoreErrors(() => localStorage.removeItem(prefix + id));
    notify();
  };
  return {
    find,
    put,
    restore,
    remove,
    parse: (value) => parse(value, format),
    list: () =>
      ids()
        .flatMap((id) => ifReadable(find(id)) ?? [])
        .toSorted((a, b) => b.savedAt - a.savedAt),
    unreadable: () => ids().filter((id) => ifReadable(find(id)) === undefined),
    change: (id, edit) => {
      const attempt = ifReadable(find(id));
      if (attempt !== undefined) put(edit(attempt));
    },
    clear: () => ids().forEach(remove),
    isUnsaved: (id) => unsaved().has(id),
    subscribe: (listener) => {
      listeners.add(listener);
      addEventListener("storage", listener);
      const stopListening = onPageRestored(listener);
      return () => {
        stopListening();
        listeners.delete(listener);
        removeEventListener("storage", listener);
      };
    },
  };
}

export function ifReadable<Attempt extends StoredAttempt>(
  found: Attempt | DamagedAttempt | undefined,
): Attempt | undefined {
  return found === undefined || "damaged" in found ? undefined : found;
}

/** Whether a value is a nonnegative number within the range of `Date`. */
export function isAmount(value: unknown): value is number {
  return typeof value === "number" && value >= 0 && value < 8e15;
}

function read<Attempt extends StoredAttempt>(text: string, id: string, format: Format): Attempt | DamagedAttempt {
  const attempt = parse<Attempt>(
    ignoreErrors((): unknown => JSON.parse(text)),
    format,
  );
  return attempt?.id === id ? attempt : { damaged: text };
}

function parse<Attempt extends StoredAttempt>(
  stored: unknown,
  { schema, upgrade, isValid }: Format,
): Attempt | undefined {
  if (!isRecord(stored) || stored["schema"] !== schema) return undefined;
  const value: unknown = upgrade?.(stored) ?? stored;
  const isAttempt = isRecord(value) && typeof value["id"] === "string" && isAmount(value["savedAt"]) && isValid(value);
  return isAttempt ? (value as unknown as Attempt) : undefined;
}

function storedIds(prefix: string): readonly string[] {
  const keys = ignoreErrors(() => Array.from({ length: localStorage.length }, (_, index) => localStorage.key(index)));
  return (keys ?? []).flatMap((key) => (key?.startsWith(prefix) === true ? [key.slice(prefix.length)] : []));
}
