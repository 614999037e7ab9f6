import { type ChangeEvent, type ReactNode, useState } from "react";
import { BACKUP_BYTES_MAX, BACKUP_MEBIBYTES_MAX } from "../../runtime/storage/backup/backup-file.ts";
import { readBackup } from "../../runtime/storage/backup/read-backup.ts";
import type { MergeChoice } from "../../runtime/storage/backup/backup-merge.ts";
import { deleteAllWork, importBackup, resolveConflict } from "../../runtime/storage/backup/backup.ts";
import { gap } from "../../text/join.ts";
import { progressText } from "./text/progress.ts";
import { exportProgress } from "../../ui/export-progress.ts";
import { ImportConflicts } from "./import-conflicts.tsx";
import { confirmThen } from "../../ui/confirm.ts";

interface Outcome {
  readonly message: string;
  readonly conflicts?: readonly MergeChoice[];
}

/** Export, import and delete. */
export function BackupControls(): ReactNode {
  const [{ message, conflicts = [] }, setOutcome] = useState<Outcome>({ message: "" });
  const read = ({ target }: ChangeEvent<HTMLInputElement>): void => {
    const file = target.files?.[0];
    target.value = "";
    if (file === undefined) return;
    setOutcome({ message: "" });
    void importFile(file).then(setOutcome, (error: unknown) =>
      setOutcome({ message: progressText.importFailed({ why: String(error) }) }),
    );
  };
  const choose = async (choice: MergeChoice): Promise<void> => {
    setOutcome({ message, conflicts: conflicts.map((other) => (other.id === choice.id ? choice : other)) });
    if (!(await resolveConflict(choice))) setOutcome((shown) => ({ ...shown, message: progressText.importUnsaved() }));
  };
  const clear = (): void => {
    deleteAllWork();
    setOutcome({ message: "" });
  };
  return (
    <>
      <p className="progress-buttons">
        <button type="button" className="button-quiet" onClick={exportProgress}>
          {progressText.exportAll()}
        </button>
        <label className="button-quiet">
          {progressText.importFile()}{" "}
          <input type="file" accept="application/json,.json" className="visually-hidden" onChange={read} />
        </label>
        <button
          type="button"
          className="button-quiet"
          onClick={() => confirmThen(progressText.clearSure(), progressText.clear(), clear)}
        >
          {progressText.clear()}
        </button>
      </p>
      <p role="status">{message}</p>
      <ImportConflicts conflicts={conflicts} onChoose={(choice) => void choose(choice)} />
    </>
  );
}

async function importFile(file: File): Promise<Outcome> {
  if (/\.zip$/i.test(file.name)) return { message: progressText.importZip() };
  if (file.size > BACKUP_BYTES_MAX) return { message: progressText.importTooLarge({ limit: BACKUP_MEBIBYTES_MAX }) };
  const read = readBackup(await file.text());
  if (read.kind === "damaged") return { message: progressText.importFailed({ why: read.why }) };
  const { conflicts, skipped, isStored, hasMergedProject, isHistoryThinned } = await importBackup(read.backup);
  const success = conflicts.length === 0 ? progressText.imported() : progressText.importedWithConflicts();
  const notes = skipped.map((title) => progressText.paperSkipped({ title }));
  if (hasMergedProject) notes.push(progressText.projectMerged());
  if (isHistoryThinned) notes.push(progressText.historyThinned());
  return { message: [isStored ? success : progressText.importUnsaved(), ...notes].join(gap()), conflicts };
}
