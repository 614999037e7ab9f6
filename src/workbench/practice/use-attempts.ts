import { useSyncExternalStore } from "react";
import type { AttemptStore, DamagedAttempt, StoredAttempt } from "../../runtime/storage/attempt-store.ts";

export function useStored<Attempt extends StoredAttempt>(
  store: AttemptStore<Attempt>,
  id: string,
): Attempt | DamagedAttempt | undefined {
  return useSyncExternalStore(store.subscribe, () => store.find(id));
}

/** Latest first. The server has none. */
export function useAttempts<Attempt extends StoredAttempt>(store: AttemptStore<Attempt>): readonly Attempt[] {
  const stamp = (): string =>
    store
      .list()
      .map(({ savedAt }) => savedAt)
      .join();
  return useSyncExternalStore(store.subscribe, stamp, () => "") === "" ? [] : store.list();
}

export function dateOf({ savedAt }: StoredAttempt): string {
  return new Date(savedAt).toLocaleDateString(document.documentElement.lang, { dateStyle: "medium" });
}
