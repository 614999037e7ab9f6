// The shapes that look the same in every drawing. They are painted with attributes, which any CSS rule overrides.
import type { ReactNode } from "react";
import type { Point } from "../../../views/geometry.ts";
import { HEXAGON, HEXAGON_RADIUS } from "./hexagon.ts";
import { useNames } from "./names.ts";

const SURFACE = "var(--surface)";

export function placeAt({ x, y }: Point, scale = 1): string {
  return `translate(${x.toFixed(1)} ${y.toFixed(1)}) scale(${scale.toFixed(3)})`;
}

interface ShapeProps extends Point {
  readonly scale?: number;
  readonly color?: string | undefined;
}

/** An outlined Pod is not running yet, and a dashed one is absent. */
export type PodLook = "solid" | "outline" | "dashed" | "failing";

interface PodProps extends Omit<ShapeProps, "scale"> {
  readonly radius: number;
  /** Gives it the color that this name has in the text. */
  readonly name?: string;
  readonly look?: PodLook;
  /** Leaves the middle free for a label. */
  readonly isLabeled?: boolean;
}

export function Pod({
  radius,
  name = "",
  look = "solid",
  isLabeled = false,
  color = "var(--name-color, var(--act))",
  ...point
}: PodProps): ReactNode {
  const named = useNames();
  if (radius === 0) return null;
  const fills = { solid: color, outline: SURFACE, dashed: SURFACE, failing: "var(--bad-soft)" };
  return (
    <g
      {...named(name)}
      transform={placeAt(point, radius / HEXAGON_RADIUS)}
      stroke={look === "failing" ? "var(--bad)" : color}
      strokeWidth={Math.min(3, 36 / radius)}
    >
      <path
        className="drawing-pod"
        d={HEXAGON}
        fill={fills[look]}
        strokeDasharray={look === "dashed" ? "3 4" : "none"}
      />
      {look === "solid" && !isLabeled ? <circle r={5.5} fill={SURFACE} stroke="none" /> : null}
      {look === "failing" && !isLabeled ? <path d="M-6-6 6 6M6-6-6 6" /> : null}
    </g>
  );
}

interface RequestProps extends Omit<ShapeProps, "scale"> {
  readonly radius?: number;
  readonly isLost?: boolean;
}

/** From this radius on, a rim sets a request off from the line that it travels on. */
const RIM_FROM = 5;

/** A request is a dot, which becomes a red cross where it is lost. Without a color, it inherits its fill. */
export function Request({ x, y, radius = 3.5, color, isLost = false }: RequestProps): ReactNode {
  if (isLost) return <path d={`M${x - 3} ${y - 3}l6 6m0-6-6 6`} stroke="var(--bad)" strokeWidth={2.2} />;
  return (
    <circle
      cx={x.toFixed(1)}
      cy={y.toFixed(1)}
      r={radius}
      fill={color}
      stroke={SURFACE}
      strokeWidth={radius < RIM_FROM ? 0 : 2}
    />
  );
}

/** A client outside the cluster. */
export function Laptop({ scale = 1, color = "currentColor", ...point }: ShapeProps): ReactNode {
  return (
    <g transform={placeAt(point, scale)} stroke={color} strokeWidth={1.8 / scale}>
      <path d="M-16-17H16q3 0 3 3V10l5 7H-24l5-7V-14q0-3 3-3Z" fill={SURFACE} />
      <path d="M-19 10H19M-10-9-5-4-10 1M0 1H7" fill="none" />
    </g>
  );
}

/** The paths of a disk around the origin. `rx` and `ry` are half the width and height of its side. */
export function cylinderPaths(rx: number, ry: number): readonly [outline: string, rim: string] {
  return [
    `M${-rx} ${-ry}a${rx} 8 0 0 1 ${2 * rx} 0V${ry}a${rx} 8 0 0 1 ${-2 * rx} 0Z`,
    `M${-rx} ${-ry}a${rx} 8 0 0 0 ${2 * rx} 0`,
  ];
}

const BADGES = {
  check: { tone: "good", path: "M-4.5 0-1.5 3.5 4.5-3.5" },
  cross: { tone: "bad", path: "M-3.5-3.5l7 7m0-7-7 7" },
  pause: { tone: "wait", path: "M-2.2-3.5v7M2.2-3.5v7" },
  lock: { tone: "wait", path: "M-3.5 0h7v4h-7ZM-3 2h6M-2.5 0v-3a2.5 2.5 0 0 1 5 0v3" },
  restart: { tone: "good", path: "M4 2A4.5 4.5 0 1 1 4-2M4.5-5v3.5H1" },
  power: { tone: "good", path: "M0-5.5V0M-3-3.4a4.5 4.5 0 1 0 6 0" },
  trash: { tone: "act", path: "M-5-3H5M-1.5-5h3M-3.5-3l.7 8h5.6l.7-8" },
};

export function Badge({
  kind,
  scale = 1,
  color,
  ...point
}: ShapeProps & { readonly kind: keyof typeof BADGES }): ReactNode {
  if (scale === 0) return null;
  const { tone, path } = BADGES[kind];
  return (
    <g transform={placeAt(point, scale)} stroke={SURFACE} strokeWidth={1.9}>
      <circle r={10.5} fill={color ?? `var(--${tone})`} />
      <path d={path} fill="none" />
    </g>
  );
}

/** A green check or a red cross. */
export function ResultBadge({ isGood, ...props }: ShapeProps & { readonly isGood: boolean }): ReactNode {
  return <Badge {...props} kind={isGood ? "check" : "cross"} />;
}
