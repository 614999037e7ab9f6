import { type RefObject, useEffect, useEffectEvent } from "react";

/** While the element covers the window, the rest of the page is out of reach, and Esc closes it. It stays in its place in the page, so that it can be printed. */
export function useWindow(element: RefObject<HTMLElement | null>, isOpen: boolean, onClose: () => void): void {
  const onKeyDown = useEffectEvent(({ key, target }: KeyboardEvent): void => {
    // In a text field, Esc belongs to the completion or to an input method.
    const isTaken = target instanceof Element && target.closest('dialog, textarea, [type="text"]') !== null;
    if (key === "Escape" && !isTaken) onClose();
  });
  useEffect(() => {
    if (!isOpen || element.current === null) return undefined;
    const covered = listSurroundings(element.current).filter((other) => !other.hasAttribute("inert"));
    for (const other of covered) other.setAttribute("inert", "");
    document.documentElement.toggleAttribute("data-quiz-open", true);
    document.addEventListener("keydown", onKeyDown);
    return () => {
      for (const other of covered) other.removeAttribute("inert");
      document.documentElement.removeAttribute("data-quiz-open");
      document.removeEventListener("keydown", onKeyDown);
    };
  }, [element, isOpen]);
}

function listSurroundings(element: Element): readonly Element[] {
  const parent = element.parentElement;
  if (parent === null || parent === document.body) return [];
  return [...[...parent.children].filter((child) => child !== element), ...listSurroundings(parent)];
}
