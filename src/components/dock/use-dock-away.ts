import { type RefObject, useEffect, useRef } from "react";
import { useDock } from "./dock-state.ts";

const DOCK_AWAY = "data-dock-away";

/** Hides a dock that the reader has not used, from where the returned element reaches the middle of the window. */
export function useDockAway(isEnabled: boolean): RefObject<HTMLDivElement | null> {
  const element = useRef<HTMLDivElement>(null);
  const isInUse = useDock(({ isAwake, hasLab }) => isAwake || hasLab);
  useEffect(() => {
    if (!isEnabled || isInUse || element.current === null) return undefined;
    const root = document.documentElement;
    const observer = new IntersectionObserver(
      (entries) => root.toggleAttribute(DOCK_AWAY, entries.at(-1)?.isIntersecting === true),
      { rootMargin: "100000px 0px -50%" },
    );
    observer.observe(element.current);
    return () => {
      observer.disconnect();
      root.removeAttribute(DOCK_AWAY);
    };
  }, [isEnabled, isInUse]);
  return element;
}
