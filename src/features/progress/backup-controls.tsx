import { type ChangeEvent, type ReactNode, useState } from "react";
import { BACKUP_BYTES_MAX, BACKUP_MEBIBYTES_MAX, type OtherCopy } from "../../backup/backup-file.ts";
import { readBackup } from "../../backup/read-backup.ts";
import { deleteAllWork, importBackup, openOtherCopy } from "../../backup/backup.ts";
import { gap } from "../../text/join.ts";
import { progressText } from "./text/progress.ts";
import { exportProgress } from "../../ui/export-progress.ts";
import { OtherCopies } from "./other-copies.tsx";
import { confirmThen } from "../../ui/confirm.ts";
import { useIsHydrated } from "../../ui/loading/use-is-hydrated.ts";

/** Export, import and delete. */
export function BackupControls(): ReactNode {
  const [message, setMessage] = useState("");
  const isHydrated = useIsHydrated();
  const read = ({ target }: ChangeEvent<HTMLInputElement>): void => {
    const file = target.files?.[0];
    target.value = "";
    if (file === undefined) return;
    setMessage("");
    void importFile(file).then(setMessage, (error: unknown) =>
      setMessage(progressText.importFailed({ why: String(error) })),
    );
  };
  const open = async (other: OtherCopy): Promise<void> => {
    setMessage("");
    setMessage((await openOtherCopy(other)) ? progressText.swapped() : progressText.notSwapped());
  };
  const clear = (): void => {
    deleteAllWork();
    setMessage("");
  };
  return (
    <>
      <p className="progress-buttons">
        <button type="button" className="button-quiet" disabled={!isHydrated} onClick={exportProgress}>
          {progressText.exportAll()}
        </button>
        <label className="button-quiet">
          {progressText.importFile()}{" "}
          <input
            type="file"
            accept="application/json,.json"
            className="visually-hidden"
            disabled={!isHydrated}
            onChange={read}
          />
        </label>
        <button
          type="button"
          className="button-quiet"
          disabled={!isHydrated}
          onClick={() => confirmThen(progressText.clearSure(), progressText.clear(), clear)}
        >
          {progressText.clear()}
        </button>
      </p>
      <p role="status">{message}</p>
      <OtherCopies onOpen={(other) => void open(other)} />
    </>
  );
}

async function importFile(file: File): Promise<string> {
  if (/\.zip$/i.test(file.name)) return progressText.importZip();
  if (file.size > BACKUP_BYTES_MAX) return progressText.importTooLarge({ limit: BACKUP_MEBIBYTES_MAX });
  const read = readBackup(await file.text());
  if (read.kind === "damaged") return progressText.importFailed({ why: read.why });
  const { conflicts, skipped, isStored, hasMergedProject, isHistoryThinned } = await importBackup(read.backup);
  const success = conflicts.length === 0 ? progressText.imported() : progressText.importedWithConflicts();
  const notes = skipped.map((title) => progressText.paperSkipped({ title }));
  if (hasMergedProject) notes.push(progressText.projectMerged());
  if (isHistoryThinned) notes.push(progressText.historyThinned());
  return [isStored ? success : progressText.importUnsaved(), ...notes].join(gap());
}
