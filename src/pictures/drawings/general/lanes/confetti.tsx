import type { ReactNode } from "react";
import type { Point } from "../../../views/geometry.ts";

const COLORS = ["var(--act)", "var(--good)", "var(--wait-line)", "var(--leave)"];
const PIECES = 17;
const FAN_DEGREES = 180;

/** A fan above a point, whose outermost pieces are `radius` away. */
export function Confetti({ x, y, radius }: Point & { readonly radius: number }): ReactNode {
  return Array.from({ length: PIECES }, (_, index) => (
    <path
      key={index}
      d={`M0 ${-radius * (index % 2 === 0 ? 1 : 0.87)}l${(index % 3) * 3 - 3} 5`}
      transform={`translate(${x} ${y}) rotate(${(index / (PIECES - 1) - 0.5) * FAN_DEGREES})`}
      stroke={COLORS[index % COLORS.length]}
      strokeWidth={3.5}
      strokeLinecap="round"
    />
  ));
}
