import { type RefObject, useEffect } from "react";
import { isComposing } from "./input-method.ts";

/** Calls `onEscape` when Esc is pressed inside the element. */
export function useEscape(frame: RefObject<HTMLElement | null>, onEscape: () => void): void {
  useEffect(() => {
    const element = frame.current;
    const onKeyDown = (event: KeyboardEvent): void =>
      event.key === "Escape" && !isComposing(event) ? onEscape() : undefined;
    element?.addEventListener("keydown", onKeyDown);
    return () => element?.removeEventListener("keydown", onKeyDown);
  }, [frame, onEscape]);
}
