// The way of a request or its reply, with arrowheads that show the direction in a still.
import type { ReactNode } from "react";
import { interpolate, type Point } from "../../views/geometry.ts";
import { Dot, INK, leadingPart, Wire } from "./strokes.tsx";

const LANE_OFFSET = 6;

function angleOf(from: Point, to: Point): number {
  return Math.atan2(to.y - from.y, to.x - from.x);
}

/** The parallel line on the left, so that the two directions never overlap. */
function laneOf(points: readonly Point[]): readonly Point[] {
  return points.map((point, index) => {
    const previous = points[index - 1];
    const next = points[index + 1];
    const entry = previous === undefined ? angleOf(point, next ?? point) : angleOf(previous, point);
    const exit = next === undefined ? entry : angleOf(point, next);
    const miter = LANE_OFFSET / Math.max(0.5, 1 + Math.cos(exit - entry));
    return {
      x: point.x + (Math.sin(entry) + Math.sin(exit)) * miter,
      y: point.y - (Math.cos(entry) + Math.cos(exit)) * miter,
    };
  });
}

/** `share` is its position between the two points. */
export function Arrowhead({
  from,
  to,
  share,
}: {
  readonly from: Point;
  readonly to: Point;
  readonly share: number;
}): ReactNode {
  const { x, y } = interpolate(from, to, share);
  const degrees = (angleOf(from, to) * 180) / Math.PI;
  return (
    <path
      d="M-6-6.5 7 0-6 6.5Z"
      fill="currentColor"
      transform={`translate(${x.toFixed(1)} ${y.toFixed(1)}) rotate(${degrees.toFixed(0)})`}
    />
  );
}

interface TrailProps {
  readonly points: readonly Point[];
  readonly share: number;
  readonly isReply?: boolean;
  readonly hasArrows?: boolean;
}

export function Trail({ points, share, isReply = false, hasArrows = true }: TrailProps): ReactNode {
  const lane = laneOf(points);
  const passed = share === 1 ? lane : leadingPart(lane, share).slice(0, -1);
  return (
    <g color={isReply ? INK.good : INK.act}>
      <Wire points={lane} share={share} width={3.5} />
      {passed.map((to, index) => {
        const from = passed[index - 1] ?? to;
        const isLong = Math.abs(to.x - from.x) > 40 || Math.abs(to.y - from.y) > 90;
        return hasArrows && isLong ? <Arrowhead key={index} from={from} to={to} share={0.58} /> : null;
      })}
      <Dot points={lane} share={share} />
    </g>
  );
}
