// Lists in `sessionStorage`, which survive a reload but are not exported.

/** Empty if the list is damaged, or storage is denied. */
export function readTabList<Entry>(key: string, isIntact: (entry: Entry) => boolean): readonly Entry[] {
  try {
    return (JSON.parse(sessionStorage.getItem(key) ?? "[]") as readonly Entry[]).filter(isIntact);
  } catch {
    return [];
  }
}

export function writeTabList(key: string, entries: readonly unknown[]): void {
  try {
    sessionStorage.removeItem(key);
    if (entries.length > 0) sessionStorage.setItem(key, JSON.stringify(entries));
  } catch {
    // Without storage, what the list describes lasts as long as the page.
  }
}
