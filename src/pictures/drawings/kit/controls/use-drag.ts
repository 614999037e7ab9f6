import { type DOMAttributes, type RefCallback, useState } from "react";
import type { Point } from "../../../views/geometry.ts";

/** Each callback gets the distance from where the pointer went down. */
interface Callbacks {
  /** Set if it moves only sideways. A finger that swipes up or down on it then scrolls the page. */
  readonly isSideways?: boolean;
  readonly onStart?: () => void;
  readonly onMove?: (shift: Point) => void;
  readonly onDrop?: (shift: Point) => void;
}

interface Dragging {
  /** Undefined while the element is not held. */
  readonly shift: Point | undefined;
  readonly handlers: DOMAttributes<SVGGElement> & { readonly ref: RefCallback<SVGGElement> };
}

interface Held {
  readonly origin: Point;
  readonly shift: Point;
  /** A lab's pane may magnify the drawing. */
  readonly zoom: number;
}

function shiftOf({ origin, zoom }: Held, x: number, y: number): Point {
  return { x: (x - origin.x) / zoom, y: (y - origin.y) / zoom };
}

/** Lets a mouse, a pen or a finger drag a part of a drawing. */
export function useDrag({ isSideways = false, onStart, onMove, onDrop }: Callbacks): Dragging {
  const [held, setHeld] = useState<Held>();
  return {
    shift: held?.shift,
    handlers: {
      ref: isSideways ? preventSidewaysScrolling : preventScrolling,
      onPointerDown: ({ currentTarget, pointerId, button, clientX, clientY }) => {
        if (button !== 0) return;
        currentTarget.setPointerCapture(pointerId);
        const zoom = zoomOf(currentTarget.ownerSVGElement);
        setHeld({ origin: { x: clientX, y: clientY }, shift: { x: 0, y: 0 }, zoom });
        onStart?.();
      },
      onPointerMove: ({ clientX, clientY }) => {
        if (held === undefined) return;
        const shift = shiftOf(held, clientX, clientY);
        setHeld({ ...held, shift });
        onMove?.(shift);
      },
      onPointerUp: ({ clientX, clientY }) => {
        if (held !== undefined) onDrop?.(shiftOf(held, clientX, clientY));
        setHeld(undefined);
      },
      onLostPointerCapture: () => setHeld(undefined),
    },
  };
}

/** Safari leaves an HTML ancestor's `scale` out of `getScreenCTM` (WebKit bug 209220). A limited height can leave margins, so the smaller ratio counts. */
function zoomOf(svg: SVGSVGElement | null): number {
  if (svg === null) return 1;
  const { width, height } = svg.getBoundingClientRect();
  return Math.min(width / svg.viewBox.baseVal.width, height / svg.viewBox.baseVal.height);
}

/** Browsers apply `touch-action` only to a whole SVG, and React's touch listeners are passive. */
function preventScrolling(element: SVGGElement | null): () => void {
  const prevent = (event: Event): void => event.preventDefault();
  element?.addEventListener("touchmove", prevent, { passive: false });
  return () => element?.removeEventListener("touchmove", prevent);
}

/** The first move of a touch decides whether it drags or scrolls. */
function preventSidewaysScrolling(element: SVGGElement | null): () => void {
  const listeners = new AbortController();
  const options = { passive: false, signal: listeners.signal };
  let start: Touch | undefined;
  let isDrag: boolean | undefined;
  const onStart = ({ touches }: TouchEvent): void => {
    start = touches[0];
    isDrag = undefined;
  };
  const onMove = (event: TouchEvent): void => {
    const now = event.touches[0];
    if (start === undefined || now === undefined) return;
    isDrag ??= Math.abs(now.clientX - start.clientX) >= Math.abs(now.clientY - start.clientY);
    if (isDrag) event.preventDefault();
  };
  element?.addEventListener("touchstart", onStart, options);
  element?.addEventListener("touchmove", onMove, options);
  return () => listeners.abort();
}
