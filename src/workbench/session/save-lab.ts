import { type CurrentLab, withWork } from "../../runtime/storage/lab-versions.ts";
import type { ProgressStore } from "../../runtime/storage/progress-store.ts";
import type { LabWork } from "../../runtime/storage/progress.ts";

export type LabStore = Pick<ProgressStore, "state" | "update">;

/** Stores what changed in a lab. */
export function saveLab(store: LabStore, lab: CurrentLab, change: Partial<LabWork>): void {
  store.update((progress) => withWork(progress, lab, { ...change, savedAt: Date.now() }));
}
