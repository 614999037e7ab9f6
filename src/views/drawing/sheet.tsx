// An SVG in real pixels, and the small shapes that several drawings put on it.
import type { ReactNode } from "react";
import { HEXAGON } from "../cluster/shapes.tsx";
import type { Point } from "../geometry.ts";
import { useSize } from "../use-size.ts";
import "./sheet.css";

const SERVER_WIDTH = 590;
const WIDTH_MAX = 820;
export const NARROW = 480;

interface SheetProps {
  readonly height: number;
  readonly children: (width: number) => ReactNode;
}

/** The figure's `alt` and verdict describe the drawing, and its controls are the keyboard's way to change it. */
export function Sheet({ height, children }: SheetProps): ReactNode {
  const [element, size] = useSize();
  const width = Math.min(size?.width ?? SERVER_WIDTH, WIDTH_MAX);
  return (
    <div ref={element} className="drawing-sheet" style={{ fontSize: width < NARROW ? 12 : 13 }}>
      <svg viewBox={`0 0 ${width} ${height}`} width={width} height={height} aria-hidden="true">
        {children(width)}
      </svg>
    </div>
  );
}

export function placeAt({ x, y }: Point, scale = 1): string {
  return `translate(${x.toFixed(1)} ${y.toFixed(1)}) scale(${scale.toFixed(3)})`;
}

export function PodShape({ at, radius }: { readonly at: Point; readonly radius: number }): ReactNode {
  return (
    <g transform={placeAt(at, radius / 20)}>
      <path className="sheet-solid" d={HEXAGON} />
      <circle r={5.5} fill="var(--surface)" />
    </g>
  );
}

/** A cylinder around the origin. `rx` and `ry` are half the width and height of its side. */
export function DiskShape({ rx, ry }: Readonly<Record<"rx" | "ry", number>>): ReactNode {
  return (
    <>
      <path className="sheet-outline" d={`M${-rx} ${-ry}V${ry}a${rx} 8 0 0 0 ${2 * rx} 0V${-ry}`} />
      <ellipse className="sheet-outline" cy={-ry} rx={rx} ry={8} />
    </>
  );
}

const BADGES = {
  check: { color: "good", path: "M-4.5 0-1.5 3.5 4.5-3.5" },
  cross: { color: "bad", path: "M-3.5-3.5l7 7m0-7-7 7" },
  lock: { color: "wait", path: "M-3.5 0h7v4h-7ZM-3 2h6M-2.5 0v-3a2.5 2.5 0 0 1 5 0v3" },
  trash: { color: "act", path: "M-5-3H5M-1.5-5h3M-3.5-3l.7 8h5.6l.7-8" },
};

interface BadgeProps {
  readonly kind: keyof typeof BADGES;
  readonly at: Point;
  readonly scale?: number;
}

export function Badge({ kind, at, scale = 1 }: BadgeProps): ReactNode {
  return (
    <g transform={placeAt(at, scale)} stroke="var(--surface)" strokeWidth={1.75}>
      <circle r={10.5} fill={`var(--${BADGES[kind].color})`} />
      <path d={BADGES[kind].path} />
    </g>
  );
}
