import type { BenchCard } from "../../runtime/protocol/card.ts";
import { useProgress } from "../../ui/use-progress.ts";
import { workOn } from "../../runtime/storage/lab-versions.ts";
import type { LabWork } from "../../runtime/storage/progress.ts";

/** The saved work in a lab. Work from an earlier version may name files that are now gone or read-only; those are left out. */
export function useSavedWork(card: BenchCard): LabWork | undefined {
  const { progress } = useProgress();
  const work = workOn(progress, card);
  if (work === undefined) return undefined;
  const isEditable = (path: string): boolean => card.files.some((file) => file.path === path && file.isEditable);
  return { ...work, files: Object.fromEntries(Object.entries(work.files).filter(([path]) => isEditable(path))) };
}
