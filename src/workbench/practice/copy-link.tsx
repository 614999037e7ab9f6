import { type ReactNode, useEffect, useState } from "react";
import { practiceText } from "../text/practice.ts";
import { copyToClipboard } from "../../ui/clipboard.ts";

const CONFIRMATION_MILLIS = 2000;

interface Props {
  readonly label?: string;
  /** Lines to copy above the address. */
  readonly above?: readonly string[];
}

/** Copies the page's address, which names the incident or paper and none of the learner's work. */
export function CopyLink({ label = practiceText.copyLink(), above = [] }: Props): ReactNode {
  const [isCopied, setCopied] = useState(false);
  useEffect(() => {
    const timer = isCopied ? setTimeout(() => setCopied(false), CONFIRMATION_MILLIS) : undefined;
    return () => clearTimeout(timer);
  }, [isCopied]);
  const copy = async (): Promise<void> => {
    const text = [...above, location.href].join("\n");
    if (await copyToClipboard(text)) setCopied(true);
    else window.prompt(practiceText.link(), text);
  };
  return (
    <button type="button" className="button-quiet" aria-live="polite" onClick={() => void copy()}>
      {isCopied ? practiceText.copied() : label}
    </button>
  );
}
