import { type CurrentLab, withWork } from "../../runtime/storage/lab-versions.ts";
import type { LabWork } from "../../runtime/storage/progress.ts";
import { updateProgress } from "../../ui/use-progress.ts";

/** Stores what changed in a lab. */
export function saveLab(lab: CurrentLab, change: Partial<LabWork>): void {
  updateProgress((progress) => withWork(progress, lab, { ...change, savedAt: Date.now() }));
}
