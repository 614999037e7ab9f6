// Lists in `sessionStorage`, which survive a reload but are not exported.
import { deletionMark } from "./progress-store.ts";

/** Empty if the list is damaged, or storage is denied. */
export function readTabList<Entry>(key: string, isIntact: (entry: Entry) => boolean): readonly Entry[] {
  try {
    return (JSON.parse(sessionStorage.getItem(key + deletionMark()) ?? "[]") as readonly Entry[]).filter(isIntact);
  } catch {
    return [];
  }
}

export function writeTabList(key: string, entries: readonly unknown[]): void {
  const marked = key + deletionMark();
  try {
    sessionStorage.removeItem(marked);
    if (entries.length > 0) sessionStorage.setItem(marked, JSON.stringify(entries));
  } catch {
    // Without storage, what the list describes lasts as long as the page.
  }
}
