// Divides boxes, and places Pods in them.
import type { Box, Point } from "../../../views/geometry.ts";

/** Equal boxes side by side. */
export function columnsOf(box: Box, count: number, gap = 8): readonly Box[] {
  const width = (box.width - gap * (count - 1)) / count;
  return Array.from({ length: count }, (_, index) => ({ ...box, x: box.x + index * (width + gap), width }));
}

/** Equal boxes below each other. */
export function rowsOf(box: Box, count: number, gap = 8): readonly Box[] {
  const height = (box.height - gap * (count - 1)) / count;
  return Array.from({ length: count }, (_, index) => ({ ...box, y: box.y + index * (height + gap), height }));
}

export function around({ x, y }: Point, width: number, height: number): Box {
  return { x: x - width / 2, y: y - height / 2, width, height };
}

/** The box with a margin on each side. */
export function grown({ x, y, width, height }: Box, marginX: number, marginY: number = marginX): Box {
  return { x: x - marginX, y: y - marginY, width: width + 2 * marginX, height: height + 2 * marginY };
}

export interface Seat extends Point {
  readonly radius: number;
  readonly width: number;
}

const SEAT = { radiusMin: 5, legibleRadius: 10, widthMax: 130, sidePadding: 7, rowGapMin: 4, rowGapMax: 18 };

/** Places Pods in the grid that makes them largest. Each needs `above` and `below` for its labels, and shrinks to get `labelWidth`. */
export function seatsIn(
  box: Box,
  count: number,
  room: { readonly above: number; readonly below: number; readonly radiusMax: number; readonly labelWidth?: number },
): readonly Seat[] {
  const { above, below, radiusMax, labelWidth = 0 } = room;
  const grids = Array.from({ length: count }, (_, index) => {
    const columns = index + 1;
    const rows = Math.ceil(count / columns);
    const byWidth = box.width / columns / 2 - SEAT.sidePadding;
    const byHeight = (box.height / rows - above - below - SEAT.rowGapMin) / 2;
    return { columns, rows, radius: Math.min(radiusMax, byWidth, byHeight) };
  });
  const legible = grids.filter(
    ({ columns, radius }) => box.width / columns >= labelWidth && radius >= SEAT.legibleRadius,
  );
  const [grid] = (legible.length > 0 ? legible : grids).toSorted(
    (a, b) => b.radius - a.radius || a.rows - b.rows || a.columns - b.columns,
  );
  if (grid === undefined) return [];
  const { columns, rows } = grid;
  const radius = Math.max(SEAT.radiusMin, grid.radius);
  const width = Math.min(box.width / columns, SEAT.widthMax);
  const height = Math.min(box.height / rows, 2 * radius + above + below + SEAT.rowGapMax);
  return Array.from({ length: count }, (_, index) => {
    const row = Math.floor(index / columns);
    const inRow = Math.min(columns, count - row * columns);
    return {
      x: box.x + box.width / 2 + ((index % columns) - (inRow - 1) / 2) * width,
      y: box.y + box.height / 2 + (row - (rows - 1) / 2) * height + (above - below) / 2,
      radius,
      width,
    };
  });
}
