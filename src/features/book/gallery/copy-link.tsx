import type { ReactNode } from "react";
import { exploreText } from "../../../pictures/text/explore.ts";
import { copyToClipboard } from "../../../ui/clipboard.ts";
import { useNotice } from "../../../ui/use-notice.ts";
import { useIsHydrated } from "../../../ui/loading/use-is-hydrated.ts";

/** Copies the page's address, which holds the figure's settings. */
export function CopyLink(): ReactNode {
  const isLive = useIsHydrated();
  const [notice, setNotice] = useNotice();
  const copy = async (): Promise<void> =>
    setNotice((await copyToClipboard(location.href)) ? exploreText.copied() : exploreText.notCopied());
  return (
    <button type="button" aria-live="polite" disabled={!isLive} onClick={() => void copy()}>
      {notice ?? exploreText.copyLink()}
    </button>
  );
}
