// The small shapes of the Gates drawing. Each takes its color from the nearest `data-ink`.
import type { ReactNode } from "react";
import { clamp, type Point } from "../../../views/geometry.ts";
import { Laptop, placeAt, Pod } from "../../kit/shapes/shapes.tsx";
import { ICONS } from "../../kit/shapes/symbols.ts";
import { widthOf } from "../../kit/layout/fit.ts";
import "./gates.css";

export type Ink = "good" | "bad" | "wait" | "act" | "quiet" | "plain";

export const NARROW_WIDTH = 520;
/** From the middle of a text to its baseline. */
export const BASELINE = 4.5;
/** Makes the kit's laptop as large as a symbol. */
const LAPTOP_SCALE = 0.37;
const POD_RADIUS = 19;
const TAG = { height: 22, padding: 9 };

export function Icon({
  name,
  scale,
  ...point
}: Point & { readonly name: keyof typeof ICONS | "laptop"; readonly scale: number }): ReactNode {
  if (name === "laptop") return <Laptop {...point} scale={scale * LAPTOP_SCALE} />;
  return <path className="gates-icon" d={ICONS[name]} transform={placeAt(point, scale)} />;
}

interface PodProps extends Point {
  readonly name: string;
  readonly scale?: number;
  /** From 0, a dashed outline, to 1, a running Pod. */
  readonly level?: number;
  readonly isLabeled?: boolean;
}

export function GrowingPod({ scale = 1, level = 1, ...pod }: PodProps): ReactNode {
  return (
    <>
      {level < 1 ? <Pod {...pod} radius={POD_RADIUS * scale} look="dashed" /> : null}
      <Pod {...pod} radius={POD_RADIUS * scale * level} />
    </>
  );
}

export function tagWidth(text: string): number {
  return widthOf(text, "sans", "large") + 2 * TAG.padding;
}

/** The label of a moving request. It stays within a drawing of the given width. */
export function Tag({ x, y, text, within }: Point & { readonly text: string; readonly within: number }): ReactNode {
  const half = tagWidth(text) / 2;
  return (
    <g className="gates-tag" transform={placeAt({ x: clamp(x, half, within - half), y })}>
      <rect x={-half} y={-TAG.height / 2} width={2 * half} height={TAG.height} rx={5} />
      <text y={BASELINE}>{text}</text>
    </g>
  );
}
