// Releases up to 0.10.0 kept the progress and the reader's place under keys of their own.
import { ignoreErrors } from "../ignore-errors.ts";
import type { Progress } from "../progress.ts";

type Texts = Pick<Storage, "getItem" | "setItem" | "removeItem">;

/** What the upgrade needs of the `ProgressStore`, which calls it as it opens. */
interface RecordStore {
  readonly state: () => { readonly storageError: string | undefined };
  update(change: (progress: Progress) => Progress): void;
  merge(text: string): boolean;
}

const PROGRESS_KEY = "workbook.progress";
const PLACE_KEY = "kube-workbook-place";

/** Release 0.11.0 left the old text in place once it had its work. It began that text with this mark, and added this key. */
const IMPORTED_MARK = '{"isUpgraded":true,';
const MERGED_KEY = "workbook.progress.merged";

/** Exists until the record says which pages the imported work has completed. */
const UNFINISHED_KEY = "workbook.progress.upgrading";

/** Moves the old progress into the record before it returns. Only the completed pages follow later, because their rules are large. */
export async function importOldProgress(storage: Texts, store: RecordStore): Promise<void> {
  const text = storage.getItem(PROGRESS_KEY);
  // The record may need their room.
  for (const key of [PROGRESS_KEY, MERGED_KEY]) storage.removeItem(key);
  if (text !== null && !text.startsWith(IMPORTED_MARK)) {
    ignoreErrors(() => storage.setItem(UNFINISHED_KEY, ""));
    if (!store.merge(text)) {
      storage.removeItem(UNFINISHED_KEY);
      storage.setItem(PROGRESS_KEY, text);
    }
  }
  const isUnfinished = (): boolean => storage.getItem(UNFINISHED_KEY) !== null;
  if (!isUnfinished()) return;
  const { withCompletedPages } = await import("./completed-pages.ts");
  // All work may have been deleted meanwhile.
  if (isUnfinished()) store.update((progress) => withCompletedPages({ progress, isUpgraded: true }));
  if (store.state().storageError !== "full") storage.removeItem(UNFINISHED_KEY);
}

/** The old place was `PAGE`, `PAGE#HEADING` or `PAGE##LAB`. */
export function readOldPlace(storage: Texts): unknown {
  const [page, heading, lab] = storage.getItem(PLACE_KEY)?.split("#") ?? [];
  return { page, heading: heading === "" ? undefined : heading, lab, at: 0 };
}

export function deleteOldData(storage: Texts): void {
  for (const key of [PROGRESS_KEY, PLACE_KEY, UNFINISHED_KEY]) storage.removeItem(key);
}
