import { type ReactNode, useState } from "react";
import { exploreText } from "../../../pictures/text/explore.ts";

/** Copies the page's address, which holds the figure's settings. */
export function CopyLink(): ReactNode {
  const [label, setLabel] = useState<"copyLink" | "copied" | "notCopied">("copyLink");
  const copy = async (): Promise<void> => {
    try {
      await navigator.clipboard.writeText(location.href);
      setLabel("copied");
    } catch {
      setLabel("notCopied");
    }
  };
  return (
    <button type="button" aria-live="polite" onClick={() => void copy()} onBlur={() => setLabel("copyLink")}>
      {exploreText[label]()}
    </button>
  );
}
