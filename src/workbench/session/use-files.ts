import type { FileTexts } from "@workbook/labs";
import { useLayoutEffect, useSyncExternalStore } from "react";
import { createFileSync, type FileSync, type FileSyncOptions } from "../../runtime/client/file-sync.ts";
import type { Session } from "../../runtime/protocol/session.ts";

export function useFiles(sync: FileSync): FileTexts {
  // A layout effect, so that edits from the first frame are written before the terminal runs the commands that were queued there.
  useLayoutEffect(() => sync.connect(), [sync]);
  return useSyncExternalStore(sync.subscribe, sync.files);
}

/** The `saved` files can be newer than the saved cluster, so they take precedence over its files. */
export function syncLabFiles(session: FileSyncOptions["session"], { given = {}, saved = {} }: LabFiles = {}): FileSync {
  return createFileSync({
    session,
    initialFiles: { ...given, ...saved },
    keptPaths: Object.keys(given),
    start: (clusterFiles) => ({ ...given, ...clusterFiles, ...saved }),
  });
}

/** A playground's history has the only copy of its files, so each edit goes there at once. `write` would wait for a pause. */
export function syncPlaygroundFiles({ state, subscribe, addFiles }: Session): FileSync {
  return syncLabFiles({ state, subscribe, write: (path, text) => addFiles({ [path]: text }, { isSaved: true }) });
}

interface LabFiles {
  /** The files that the lab starts with. */
  readonly given?: FileTexts;
  readonly saved?: FileTexts | undefined;
}
