import { useSyncExternalStore } from "react";
import type { BenchCard } from "../../runtime/protocol/card.ts";
import { workOn } from "../../runtime/storage/lab-versions.ts";
import type { LabWork, Progress } from "../../runtime/storage/progress.ts";
import type { WorkStore } from "./work-store.ts";

export function useStoredProgress(store: WorkStore["progress"]): Progress {
  return useSyncExternalStore(store.subscribe, store.state).progress;
}

export function useSavedWork(store: WorkStore["progress"], card: BenchCard): LabWork | undefined {
  return savedWorkIn(useStoredProgress(store), card);
}

/** Work on another version of the lab may name files that are now gone or read-only. Those are left out. */
export function savedWorkIn(progress: Progress, card: BenchCard): LabWork | undefined {
  const work = workOn(progress, card);
  if (work === undefined) return undefined;
  const isEditable = (path: string): boolean => card.files.some((file) => file.path === path && file.isEditable);
  return { ...work, files: Object.fromEntries(Object.entries(work.files).filter(([path]) => isEditable(path))) };
}
