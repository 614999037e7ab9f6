// The points of straight lines, for a wire, a cable or a trail.
import type { Point } from "../../../views/geometry.ts";

export function horizontal(y: number, fromX: number, toX: number): readonly [Point, Point] {
  return [
    { x: fromX, y },
    { x: toX, y },
  ];
}

export function vertical(x: number, fromY: number, toY: number): readonly [Point, Point] {
  return [
    { x, y: fromY },
    { x, y: toY },
  ];
}
