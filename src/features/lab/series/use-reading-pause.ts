import { type RefObject, useLayoutEffect, useRef } from "react";
import { consoleByInput } from "../../../workbench/terminal/consoles.ts";
import { reveal } from "../widgets/reveal.ts";

const PAUSE_MILLIS = 800;

/**
 * Keeps an early, held or repeated Enter from skipping the lesson that a won level shows. Returns a ref for its panel,
 * which takes the focus, and passes it on to the link to the next level once no key has been pressed for a moment.
 * A command that is being typed keeps the focus, and one that is begun afterwards gets it back.
 */
export function useReadingPause(): RefObject<HTMLDivElement | null> {
  const ref = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const panel = ref.current;
    const focused = document.activeElement as HTMLElement | null;
    const terminal = focused === null ? undefined : consoleByInput.get(focused);
    let timer: ReturnType<typeof setTimeout> | undefined;
    const focusNextLink = (): void => {
      if (document.activeElement === panel) panel?.querySelector<HTMLElement>(".level-next")?.focus();
    };
    const restartPause = (): void => {
      clearTimeout(timer);
      timer = setTimeout(focusNextLink, PAUSE_MILLIS);
    };
    const onKey = (event: KeyboardEvent): void => {
      restartPause();
      if (terminal === undefined || !isCharacter(event)) return;
      event.preventDefault();
      focused?.focus();
      terminal.press(event.key);
    };
    if (terminal?.isTyping() !== true) panel?.focus({ preventScroll: true });
    reveal(panel);
    restartPause();
    panel?.addEventListener("keydown", onKey);
    return () => {
      clearTimeout(timer);
      panel?.removeEventListener("keydown", onKey);
    };
  }, []);
  return ref;
}

/** A space is none, because it presses a button. */
function isCharacter({ key, ctrlKey, metaKey, altKey }: KeyboardEvent): boolean {
  return /^\S$/u.test(key) && !ctrlKey && !metaKey && !altKey;
}
