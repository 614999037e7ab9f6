import { useEffect, useState } from "react";

/**
 * Holds the message about an action, such as "Copied". It lasts until the reader's next action, which may make it untrue.
 * Selecting and copying the message itself does not count.
 */
export function useNotice(): readonly [notice: string | undefined, show: (notice: string) => void] {
  const [notice, setNotice] = useState<string>();
  useEffect(() => {
    if (notice === undefined) return undefined;
    const listeners = new AbortController();
    const clear = (event: Event): void => (isReading(event) ? undefined : setNotice(undefined));
    for (const type of ["click", "keydown", "input", "drop", "popstate"])
      addEventListener(type, clear, { capture: true, signal: listeners.signal });
    return () => listeners.abort();
  }, [notice]);
  return [notice, setNotice];
}

function isReading(event: Event): boolean {
  if (event instanceof KeyboardEvent) return event.ctrlKey || event.metaKey;
  const { target, type } = event;
  const isOnControl = target instanceof Element && target.closest("button, a") !== null;
  return type === "click" && !isOnControl && getSelection()?.isCollapsed === false;
}
