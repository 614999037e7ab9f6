// Replaces Docusaurus's hook, which measures every code block and renders it again in the same task that ends hydration.
import type { useCodeWordWrap as useOriginal } from "@docusaurus/theme-common/internal";
import { startTransition, useEffect, useRef, useState } from "react";

export function useCodeWordWrap(): ReturnType<typeof useOriginal> {
  const codeBlockRef = useRef<HTMLPreElement>(null);
  const [isEnabled, setEnabled] = useState(false);
  const [isCodeScrollable, setScrollable] = useState(false);
  useEffect(() => {
    const block = codeBlockRef.current;
    if (block === null) return undefined;
    const measure = (): void => setScrollable(isEnabled || block.scrollWidth > block.clientWidth);
    const observer = new ResizeObserver(() => startTransition(measure));
    observer.observe(block);
    return () => observer.disconnect();
  }, [isEnabled]);
  const toggle = (): void => {
    const style = codeBlockRef.current?.querySelector("code")?.style;
    style?.setProperty("white-space", isEnabled ? null : "pre-wrap");
    style?.setProperty("overflow-wrap", isEnabled ? null : "anywhere");
    setEnabled(!isEnabled);
  };
  return { codeBlockRef, isEnabled, isCodeScrollable, toggle };
}
