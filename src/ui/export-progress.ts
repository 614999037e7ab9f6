import { BACKUP_MEBIBYTES_MAX, writeBackup } from "../backup/backup-file.ts";
import { collectBackup } from "../backup/collect-backup.ts";
import { noticesText } from "../text/notices.ts";
import { storageText } from "../text/storage.ts";
import { download } from "./download.ts";

/** Downloads all of the learner's work, and says so if the file lacks any. */
export function exportProgress(): void {
  void collectBackup().then(({ backup, unreadable, hasDamagedProgress, isComplete }) => {
    const { text, omitted } = writeBackup(backup);
    download("kube-workbook-progress.json", text);
    if (!isComplete) window.alert(noticesText.exportIncomplete());
    if (unreadable.length > 0) window.alert(storageText.exportUnreadable({ ids: unreadable.join(", ") }));
    if (hasDamagedProgress) window.alert(storageText.exportDamaged());
    if (omitted.length > 0)
      window.alert(noticesText.exportTooLarge({ limit: BACKUP_MEBIBYTES_MAX, clusters: omitted.join(", ") }));
  });
}
