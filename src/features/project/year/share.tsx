import { type ReactNode, useState } from "react";
import { copyToClipboard } from "../../../ui/clipboard.ts";
import { useNotice } from "../../../ui/use-notice.ts";
import type { ToldYear } from "../story/year-story.ts";
import { yearText } from "../text/year.ts";
import { saveImage } from "./save-image.tsx";
import { packYear, YEAR_PREFIX } from "./year-link.ts";

export function Share(year: ToldYear): ReactNode {
  const [notice, setNotice] = useNotice();
  const [isUnsaved, setUnsaved] = useState(false);
  const copy = async (): Promise<void> => {
    history.replaceState(history.state, "", YEAR_PREFIX + (await packYear(year.plan, year.sides)));
    setNotice((await copyToClipboard(location.href)) ? yearText.copied() : yearText.notCopied());
  };
  return (
    <p className="year-actions">
      <button type="button" className="button-quiet" onClick={() => void saveImage(year).catch(() => setUnsaved(true))}>
        {yearText.saveImage()}
      </button>
      <button type="button" className="button-quiet" aria-live="polite" onClick={() => void copy()}>
        {notice ?? yearText.copyLink()}
      </button>
      <small role="status">{isUnsaved ? yearText.notSaved() : yearText.linkHelp()}</small>
    </p>
  );
}
