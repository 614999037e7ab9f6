import { type ReactNode, useEffect, useRef, useState } from "react";
import { labText } from "../../../text/lab.ts";
import { CloseDock } from "../../../workbench/dock/dock-frame.tsx";
import { showDock, useDock } from "../../../workbench/dock/dock-state.ts";

/**
 * Shows a figure in the dock's place, so that it is in view when the chapter opens, and leaves a button in the text. It gives way to the
 * cluster once the reader has scrolled past that button or used the cluster. A figure further down takes the dock when the reader gets there.
 * Without a dock beside the text, the figure is in the text.
 */
export function FigureInDock({ children }: { readonly children: ReactNode }): ReactNode {
  const slot = useRef<HTMLDivElement>(null);
  const [isNear, setNear] = useState<boolean>();
  const [choice, setChoice] = useState<boolean>();
  const isInUse = useDock(({ isAwake }) => isAwake);
  useEffect(() => {
    const element = slot.current;
    if (element === null) return undefined;
    // A figure that opens its chapter is also near while it is still below the window.
    const isOpening = !element.matches(".commands ~ *");
    const observer = new IntersectionObserver(
      (entries) => {
        const isReached = entries.at(-1)?.isIntersecting;
        setNear(isReached);
        setChoice(isOpening ? undefined : isReached);
      },
      { rootMargin: `-40px 0px ${isOpening ? "100000px" : "-25%"}` },
    );
    observer.observe(element);
    const listeners = new AbortController();
    const hideOnClusterUse = ({ target }: Event): void =>
      (target as Element).closest(".dock, .commands button") === null ? undefined : setChoice(false);
    for (const type of ["focusin", "click"]) document.addEventListener(type, hideOnClusterUse, listeners);
    return () => {
      listeners.abort();
      observer.disconnect();
    };
  }, []);
  return (
    <div ref={slot} className="figure-slot" data-shown={choice ?? (isNear && !isInUse)} data-pagefind-ignore="">
      <button type="button" className="figure-pointer" onClick={() => setChoice(true)}>
        {labText.showFigure()} <span aria-hidden="true">→</span>
      </button>
      <div className="figure-panel">
        {children}
        <div className="dock-bar">
          <button type="button" className="figure-leave" onClick={() => setChoice(false)}>
            <span aria-hidden="true">$</span> {labText.showTerminal()}
          </button>
          <CloseDock label={labText.closePanel()} onClick={() => showDock(false)} />
        </div>
      </div>
    </div>
  );
}
