import { useSyncExternalStore } from "react";
import { progressStore } from "../../runtime/storage/progress-store.ts";

/** Changes with each Delete all. As a `key`, it ends the attempts and verdicts whose answers are gone. */
export function useDeletions(): number {
  return useSyncExternalStore(
    (listener) => progressStore().subscribe(listener),
    () => progressStore().deletions(),
    () => 0,
  );
}
