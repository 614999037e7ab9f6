import "./watch.lazy.css";
import { type ReactNode, useEffect, useId, useRef } from "react";
import { watchText } from "../text/watch.ts";
import { useEscape } from "../../ui/use-escape.ts";

interface Props {
  readonly title: ReactNode;
  readonly isFailure?: boolean;
  /** The button that asked for the run. It gives up the focus and gets it back. A run that starts by itself takes no focus. */
  readonly opener?: HTMLElement | undefined;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

/** What lies over the learner's own cluster, with the way back to it. */
export function ReplayFrame({ title, isFailure = false, opener, onClose, children }: Props): ReactNode {
  const frame = useRef<HTMLElement>(null);
  const titleId = useId();
  const close = (): void => {
    const next = opener?.isConnected === true ? opener : frame.current?.parentElement?.querySelector(".wb-view");
    onClose();
    // It may be hidden until the frame is gone.
    requestAnimationFrame(() => (next as HTMLElement | null | undefined)?.focus({ preventScroll: true }));
  };
  useEscape(frame, close);
  useEffect(() => (opener === undefined ? undefined : frame.current?.focus({ preventScroll: true })), [opener]);
  return (
    <section ref={frame} className="wb-panel wb-watch" tabIndex={-1} aria-labelledby={titleId} data-failure={isFailure}>
      <header className="wb-panel-head">
        <h3 id={titleId}>{title}</h3>
        <button type="button" onClick={close}>
          {watchText.ownCluster()}
        </button>
      </header>
      {children}
    </section>
  );
}
