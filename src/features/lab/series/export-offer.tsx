import { type ReactNode, useEffect, useEffectEvent, useState } from "react";
import { exportProgress } from "../../../ui/export-progress.ts";
import { usePreference } from "../../../ui/use-preference.ts";
import { useProgress } from "../../../ui/use-progress.ts";
import { Notice } from "../../../workbench/notices.tsx";
import { levelText } from "../text/level.ts";

/** After the first series that the learner finishes, offers an export, unless the browser has promised to keep its storage. */
export function ExportOffer({ finale }: { readonly finale: string }): ReactNode {
  const [offer, setOffer] = usePreference("export-offer");
  const [isShown, setShown] = useState(false);
  // Someone's link can show a win that is not the learner's.
  const isDue = useProgress().progress.labs[finale]?.passed === true && offer === undefined;
  const show = useEffectEvent(() => {
    setShown(true);
    setOffer("made");
  });
  useEffect(() => {
    let isCurrent = true;
    if (isDue) void isStorageKept().then((isKept) => (isCurrent && !isKept ? show() : undefined));
    return () => {
      isCurrent = false;
    };
  }, [isDue]);
  return isShown ? <Notice text={levelText.mayBeDeleted()} action={levelText.export()} onAct={exportProgress} /> : null;
}

/** `requestPersistence` would not do, because it has no answer while Firefox is still asking the reader. */
async function isStorageKept(): Promise<boolean> {
  return (await navigator.storage?.persisted?.().catch(() => false)) ?? false;
}
