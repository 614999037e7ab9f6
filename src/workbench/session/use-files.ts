import type { FileTexts } from "@workbook/labs";
import { useLayoutEffect, useSyncExternalStore } from "react";
import { createFileSync, type FileSync, type FileSyncOptions } from "../../runtime/client/file-sync.ts";

export function useFiles(sync: FileSync): FileTexts {
  // A layout effect, so that edits from the first frame are written before the terminal runs the commands that were queued there.
  useLayoutEffect(() => sync.connect(), [sync]);
  return useSyncExternalStore(sync.subscribe, sync.files);
}

/** The saved files can be newer than the saved cluster, so they take precedence, unless the cluster came from a link. */
export function syncLabFiles(options: Omit<FileSyncOptions, "start">): FileSync {
  const { initialFiles, isGuest } = options;
  return createFileSync({
    ...options,
    start: (clusterFiles) => ({ ...initialFiles, ...clusterFiles, ...(isGuest ? {} : initialFiles) }),
  });
}
