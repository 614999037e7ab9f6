import { useSyncExternalStore } from "react";
import type { Progress } from "../runtime/storage/progress.ts";
import { noProgress } from "../runtime/storage/progress.ts";
import { type ProgressState, progressStore } from "../runtime/storage/progress-store.ts";

const onServer: ProgressState = { progress: noProgress, storageError: undefined };

/** The progress stored in this browser. It is empty on the server. */
export function useProgress(): ProgressState {
  return useSyncExternalStore(
    (listener) => progressStore().subscribe(listener),
    () => progressStore().state(),
    () => onServer,
  );
}

export function updateProgress(change: (progress: Progress) => Progress): void {
  progressStore().update(change);
}
