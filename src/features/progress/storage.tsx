import { type ReactNode, useEffect, useState } from "react";
import { momentStore } from "../../runtime/storage/moment-store.ts";
import { type ProgressState, progressStore, type StorageError } from "../../runtime/storage/progress-store.ts";
import { progressText } from "./text/progress.ts";
import { download } from "../../ui/download.ts";
import { BackupControls } from "./backup-controls.tsx";
import { cacheWholeBook } from "./offline-cache.ts";
import { useIsHydrated } from "../../ui/loading/use-is-hydrated.ts";

/** Says where the reader's work is stored, and offers backups and offline use. */
export function Backups(): ReactNode {
  // Opening the store upgrades the moments in this tab, whose commands the export needs.
  useEffect(() => void momentStore().migrated, []);
  return (
    <section id="backups" className="progress-backups">
      <h2>{progressText.backups()}</h2>
      <p>{progressText.where()}</p>
      <p>{progressText.safari()}</p>
      <BackupControls />
      <OfflineCopy />
    </section>
  );
}

export function StorageWarning({ state }: { readonly state: ProgressState }): ReactNode {
  if (state.storageError === undefined) return null;
  const store = progressStore();
  const messages: Readonly<Record<StorageError, string>> = {
    denied: progressText.denied(),
    full: progressText.full(),
    damaged: progressText.damaged(),
  };
  return (
    <div className="warning" role="alert">
      <p>{messages[state.storageError]}</p>
      {state.storageError === "damaged" ? (
        <p className="progress-buttons">
          <button
            type="button"
            className="button-quiet"
            onClick={() => download("progress-damaged.txt", store.damaged() ?? "", "text/plain")}
          >
            {progressText.exportDamaged()}
          </button>
          <button type="button" className="button-quiet" onClick={() => store.dropDamaged()}>
            {progressText.dropDamaged()}
          </button>
        </p>
      ) : null}
    </div>
  );
}

/** The whole site, kept by the service worker: chapters, labs and search then work without a network. */
function OfflineCopy(): ReactNode {
  const [state, setState] = useState<"open" | "loading" | "kept" | "failed">("open");
  const [share, setShare] = useState(0);
  const isLive = useIsHydrated();
  if (isLive && !("serviceWorker" in navigator)) return null;
  const cacheBook = async (): Promise<void> => {
    setState("loading");
    setState((await cacheWholeBook(setShare)) ? "kept" : "failed");
  };
  const messages = {
    open: "",
    loading: progressText.keeping({ percent: Math.floor(100 * share) }),
    kept: progressText.isKept(),
    failed: progressText.notKept(),
  };
  return (
    <p className="progress-buttons">
      <button
        type="button"
        className="button-quiet"
        disabled={!isLive || state === "loading"}
        onClick={() => void cacheBook()}
      >
        {progressText.keepOffline()}
      </button>
      <span role="status">{messages[state]}</span>
    </p>
  );
}
