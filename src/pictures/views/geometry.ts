export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Size {
  readonly width: number;
  readonly height: number;
}

export interface Box extends Point, Size {}

/** A cubic Bézier curve. */
export type Curve = readonly [Point, Point, Point, Point];

export function clamp(value: number, low: number, high: number): number {
  return Math.max(low, Math.min(high, value));
}

export function centerOf({ x, y, width, height }: Box): Point {
  return { x: x + width / 2, y: y + height / 2 };
}

export function interpolate(from: Point, to: Point, fraction: number): Point {
  return { x: from.x + (to.x - from.x) * fraction, y: from.y + (to.y - from.y) * fraction };
}

export function straightCurve(from: Point, to: Point): Curve {
  return [from, interpolate(from, to, 1 / 3), interpolate(from, to, 2 / 3), to];
}

/** A curve that leaves and arrives vertically. */
export function sCurve(from: Point, to: Point): Curve {
  const y = (from.y + to.y) / 2;
  return [from, { x: from.x, y }, { x: to.x, y }, to];
}

const CORNER_RADIUS = 8;

/** Straight lines through the points, with round corners. */
export function roundedPath(points: readonly Point[]): readonly Curve[] {
  const near = (corner: Point, other: Point): Point =>
    interpolate(corner, other, Math.min(0.5, CORNER_RADIUS / Math.hypot(other.x - corner.x, other.y - corner.y)));
  return points.flatMap((to, index): readonly Curve[] => {
    const from = points[index - 1];
    const next = points[index + 1];
    if (from === undefined) return [];
    const start = index === 1 ? from : near(from, to);
    if (next === undefined) return [straightCurve(start, to)];
    return [straightCurve(start, near(to, from)), [near(to, from), to, to, near(to, next)]];
  });
}

export function pathOf(curves: readonly Curve[]): string {
  const text = ({ x, y }: Point): string => `${x.toFixed(1)} ${y.toFixed(1)}`;
  return curves.map(([start, ...rest]) => `M${text(start)}C${rest.map(text).join(" ")}`).join("");
}

/** Returns the point at a fraction of the path's approximate length, using De Casteljau's algorithm. */
export function pointAlong(curves: readonly Curve[], fraction: number): Point {
  const lengths = curves.map(([from, , , to]) => Math.hypot(to.x - from.x, to.y - from.y) + 1);
  let rest = clamp(fraction, 0, 1) * lengths.reduce((sum, length) => sum + length, 0);
  for (const [index, [a, b, c, d]] of curves.entries()) {
    const t = rest / (lengths[index] ?? 1);
    rest -= lengths[index] ?? 0;
    if (t > 1 && index < curves.length - 1) continue;
    const middle = interpolate(b, c, t);
    return interpolate(interpolate(interpolate(a, b, t), middle, t), interpolate(middle, interpolate(c, d, t), t), t);
  }
  return { x: 0, y: 0 };
}

export function translation({ x, y }: Point): { readonly transform: string } {
  return { transform: `translate(${x.toFixed(1)}px, ${y.toFixed(1)}px)` };
}
