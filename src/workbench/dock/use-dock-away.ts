import { type RefObject, useEffect, useRef } from "react";
import { changeDock } from "./dock-state.ts";

/** Hides the dock while the returned element is in the middle of the window, and from there on if no commands follow. */
export function useDockAway(isEnabled: boolean): RefObject<HTMLDivElement | null> {
  const element = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const quiz = element.current;
    if (!isEnabled || quiz === null) return undefined;
    const hasCommandsBelow = [...document.querySelectorAll(".commands")].some(
      (block) => quiz.compareDocumentPosition(block) === Node.DOCUMENT_POSITION_FOLLOWING,
    );
    let wasReached = false;
    const observer = new IntersectionObserver(
      (entries) => {
        const isReached = entries.at(-1)?.isIntersecting === true;
        if (isReached !== wasReached) changeDock({ isAtQuiz: isReached });
        wasReached = isReached;
      },
      { rootMargin: `${hasCommandsBelow ? "-49%" : "100000px"} 0px -50%` },
    );
    observer.observe(quiz);
    return () => {
      observer.disconnect();
      if (wasReached) changeDock({ isAtQuiz: false });
    };
  }, [isEnabled]);
  return element;
}
