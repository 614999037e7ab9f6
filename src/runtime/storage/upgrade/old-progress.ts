// Releases up to 0.10.0 keep the progress under a key of their own, and discard a text there that they cannot read. So that
// text stays, for a tab that still runs such a release, until its room is needed. Once its work is in the record, it gets a
// mark. That tab's next write drops the mark, and the work is merged again.
import { ignoreErrors } from "../ignore-errors.ts";
import { readProgress } from "../read-progress.ts";

type Texts = Pick<Storage, "getItem" | "setItem" | "removeItem">;

export const OLD_KEY = "workbook.progress";

const MARK = '{"isUpgraded":true,';

/** The old text, unless the record has all of its work. */
export function pendingOldText(storage: Texts): string | undefined {
  const text = storage.getItem(OLD_KEY);
  return text === null || text.startsWith(MARK) ? undefined : text;
}

/** Call it once the record with the work of this text is stored. */
export function markUpgraded(storage: Texts, text: string): void {
  if (storage.getItem(OLD_KEY) !== text) return;
  if (!write(storage, OLD_KEY, MARK + text.slice(text.indexOf("{") + 1))) storage.removeItem(OLD_KEY);
}

/** Returns whether that has freed any room. */
export function dropUpgradedProgress(storage: Texts): boolean {
  const isUpgraded = storage.getItem(OLD_KEY)?.startsWith(MARK) === true;
  if (isUpgraded) storage.removeItem(OLD_KEY);
  return isUpgraded;
}

/**
 * Stores a record that has the work of a pending text: beside it, or else in its room. Returns false, and changes nothing, if
 * no whole text is pending or the record fits neither way.
 */
export function storeOverOld(storage: Texts, key: string, text: string): boolean {
  const old = pendingOldText(storage);
  if (old === undefined) return false;
  if (write(storage, key, text)) return true;
  const read = readProgress(old);
  if (read.kind === "damaged" || read.lost.length > 0) return false;
  storage.removeItem(OLD_KEY);
  const isStored = write(storage, key, text);
  if (!isStored) write(storage, OLD_KEY, old);
  return isStored;
}

function write(storage: Texts, key: string, text: string): boolean {
  return (
    ignoreErrors(() => {
      storage.setItem(key, text);
      return true;
    }) ?? false
  );
}
