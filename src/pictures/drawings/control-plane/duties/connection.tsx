import type { ReactNode } from "react";
import { mix } from "../../kit/layout/motion.ts";
import { INK } from "../../kit/shapes/strokes.tsx";

interface Props {
  readonly x: number;
  readonly width: number;
  /** The heights of the side that opens it, of the other side's port, and of the point that it has reached. */
  readonly from: number;
  readonly to: number;
  readonly reached: number;
  readonly share: number;
  readonly ink: string;
}

const HEAD = { length: 20, barb: 8 };

/** A broad, vertical arrow from the side that opens a connection. Its dotted outline shows the rest of the way. */
export function Connection({ x, width, from, to, reached, share, ink }: Props): ReactNode {
  const half = width / 2;
  const arrowTo = (tip: number): string => {
    const neck = tip - Math.sign(to - from) * Math.min(HEAD.length, Math.abs(tip - from));
    return `M${x - half} ${from}V${neck}h${-HEAD.barb}L${x} ${tip}L${x + half + HEAD.barb} ${neck}h${-HEAD.barb}V${from}`;
  };
  const tip = mix(from, reached, share);
  return (
    <g color={ink}>
      {Math.abs(to - tip) > HEAD.length ? (
        <path d={arrowTo(to)} fill="none" stroke={INK.edge} strokeDasharray="1 4" />
      ) : null}
      {tip === from ? null : <path d={arrowTo(tip)} fill="currentColor" fillOpacity={0.22} stroke="currentColor" />}
    </g>
  );
}
