import { type ReactNode, useEffect, useRef, useState } from "react";
import { workbenchText } from "../text/workbench.ts";

interface Props {
  readonly className: string;
  readonly label: string;
  readonly isHidden?: boolean;
  readonly children: ReactNode;
}

type Side = "below" | "beside";

/** In pixels. Less than this is only the padding after the contents. */
const HIDDEN_MIN = 8;

/** The part of the box's size by which More scrolls. */
const PAGE_SHARE = 0.75;

/** A scrolling box with a More button while it has something out of view, because many browsers hide their scrollbars. */
export function Scroller({ className, label, isHidden = false, children }: Props): ReactNode {
  const box = useRef<HTMLDivElement>(null);
  const [side, setSide] = useState<Side>();
  useEffect(() => (box.current === null ? undefined : watchHiddenSide(box.current, setSide)), []);
  return (
    <>
      <div ref={box} className={className} tabIndex={0} role="group" aria-label={label} hidden={isHidden}>
        {children}
      </div>
      {side === undefined ? null : (
        <div className="lab-more">
          <button type="button" tabIndex={-1} onClick={() => box.current && scrollOn(box.current, side)}>
            {workbenchText.more()} <span aria-hidden="true">{side === "below" ? "↓" : "→"}</span>
          </button>
        </div>
      )}
    </>
  );
}

/** The side on which something is out of view, if any. */
function findHiddenSide(box: HTMLElement): Side | undefined {
  if (box.scrollHeight - box.clientHeight - box.scrollTop >= HIDDEN_MIN) return "below";
  return box.scrollWidth - box.clientWidth - box.scrollLeft >= HIDDEN_MIN ? "beside" : undefined;
}

/** Reports that side whenever the box scrolls, or it or its contents change. Returns the function that stops it. */
function watchHiddenSide(box: HTMLElement, onChange: (side: Side | undefined) => void): () => void {
  const measure = (): void => onChange(findHiddenSide(box));
  const sizes = new ResizeObserver(measure);
  const observeSizes = (): void => {
    sizes.disconnect();
    for (const element of [box, ...Array.from(box.children)]) sizes.observe(element);
  };
  const contents = new MutationObserver(observeSizes);
  contents.observe(box, { childList: true, subtree: true });
  observeSizes();
  box.addEventListener("scroll", measure);
  return () => {
    sizes.disconnect();
    contents.disconnect();
    box.removeEventListener("scroll", measure);
  };
}

/** Scrolls on by most of a page. The box takes the focus, because the button goes away at the end. */
function scrollOn(box: HTMLElement, side: Side): void {
  box.focus({ preventScroll: true });
  box.scrollBy(side === "below" ? { top: box.clientHeight * PAGE_SHARE } : { left: box.clientWidth * PAGE_SHARE });
}
