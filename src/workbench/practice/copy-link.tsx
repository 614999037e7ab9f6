import type { ReactNode } from "react";
import { practiceText } from "../text/practice.ts";
import { copyToClipboard } from "../../ui/clipboard.ts";
import { useNotice } from "../../ui/use-notice.ts";

interface Props {
  readonly label?: string;
  /** Lines to copy above the address. */
  readonly above?: readonly string[];
}

/** Copies the page's address, which names the incident or paper and none of the learner's work. */
export function CopyLink({ label = practiceText.copyLink(), above = [] }: Props): ReactNode {
  const [notice, setNotice] = useNotice();
  const copy = async (): Promise<void> => {
    const text = [...above, location.href].join("\n");
    if (await copyToClipboard(text)) setNotice(practiceText.copied());
    else window.prompt(practiceText.link(), text);
  };
  return (
    <button type="button" className="button-quiet" aria-live="polite" onClick={() => void copy()}>
      {notice ?? label}
    </button>
  );
}
