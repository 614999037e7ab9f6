import type { ReactNode } from "react";
import type { Point } from "../../../views/geometry.ts";
import { ease, mix } from "../layout/motion.ts";
import { placeAt, Request } from "./shapes.tsx";
import { Cable, INK, leadingPart, Wire } from "./strokes.tsx";

const STEPS = 14;

/** A line that leaves and arrives horizontally. It is straight until `bendX`. */
export function curveOf(from: Point, to: Point, bendX: number = from.x): readonly Point[] {
  const bend = Array.from({ length: STEPS + 1 }, (_, step) => ({
    x: mix(bendX, to.x, step / STEPS),
    y: mix(from.y, to.y, ease(step / STEPS)),
  }));
  return [from, ...bend];
}

interface FlowProps {
  readonly points: readonly Point[];
  /** How far requests have come. */
  readonly share: number;
  readonly ink?: string;
  readonly width?: number;
  readonly roadWidth?: number;
}

/** A road, and the requests that use it. */
export function Flow({ points, share, ink = INK.act, width = 2.5, roadWidth = 12 }: FlowProps): ReactNode {
  const head = leadingPart(points, share).at(-1);
  return (
    <g strokeLinecap="butt">
      <Cable points={points} ink="var(--line)" width={roadWidth} />
      <Wire points={points} ink={ink} width={width} share={share} />
      {head === undefined || share === 0 || share === 1 ? null : <Request {...head} radius={6} color={ink} />}
    </g>
  );
}

export function FlowHead({
  ink,
  scale = 1,
  ...point
}: Point & { readonly ink: string; readonly scale?: number }): ReactNode {
  return <path d="M-10-6 0 0-10 6Z" transform={placeAt(point, scale)} fill={ink} />;
}

const PERSON = "M0-13a5.5 5.5 0 1 0 .01 0ZM-11 13a11 10 0 0 1 22 0Z";

export function Person({ scale = 1, ...point }: Point & { readonly scale?: number }): ReactNode {
  return <path d={PERSON} transform={placeAt(point, scale)} fill="currentColor" stroke={INK.paper} strokeWidth={1.5} />;
}
