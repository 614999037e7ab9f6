// Lays out the nodes in a grid, and the Pods in a grid inside each node. Every column count is scored, and the one that
// leaves the most room for each Pod wins.
import { type Box, clamp, type Point, type Size } from "../geometry.ts";

export interface NodeItem {
  readonly key: string;
  readonly pods: readonly string[];
}

/** The center of a Pod in the picture. It has `lines` of text below it, or, while unscheduled, its name beside it. */
export interface PodSlot extends Point {
  readonly radius: number;
  readonly lines: number;
  /** The room for its text. */
  readonly width: number;
  /** The room that every Pod has, so that all names can be shortened alike. */
  readonly commonWidth?: number;
  /** The corners of a line that reaches it from above the nodes, and crosses no other Pod. */
  readonly waypoints?: readonly Point[];
  /** A crowded node has one line from each Service instead of one for each Pod, so `waypoints` end at the node. */
  readonly isCrowded?: boolean;
}

interface Grid {
  readonly columns: number;
  readonly radius: number;
  readonly lines: number;
  readonly rowHeight: number;
  readonly isCrowded: boolean;
  readonly score: number;
}

export const LABEL_LINE_HEIGHT = 14;
const NODES_MAX = 48;
const RADIUS_MAX = 21;
const NODE_WIDTH_MAX = 420;
const CELL_WIDTH_MAX = 136;

/** The height of the strip with a node's name. A very small node has no text. */
export function nameStripHeightOf({ width, height }: Size): number {
  return width >= 64 && height >= 48 ? 22 : 6;
}

function podAreaOf(node: Size): Box {
  const [side, top] = nameStripHeightOf(node) > 6 ? [4, 10] : [2, 2];
  return { x: side, y: top, width: node.width - 2 * side, height: node.height - nameStripHeightOf(node) - top - 2 };
}

export function placeNodes(
  all: readonly NodeItem[],
  area: Box,
): { readonly height: number; readonly boxes: ReadonlyMap<string, Box>; readonly seats: ReadonlyMap<string, PodSlot> } {
  const nodes = all.slice(0, NODES_MAX);
  const maxPods = Math.max(1, ...nodes.map(({ pods }) => pods.length));
  const gap = nodes.length > 12 ? 4 : 10;
  const choices = Array.from({ length: Math.max(1, nodes.length) }, (_, index) => {
    const columns = index + 1;
    const rows = Math.max(1, Math.ceil(nodes.length / (index + 1)));
    const width = Math.min((area.width + gap) / columns - gap, maxPods > 8 ? Infinity : NODE_WIDTH_MAX);
    const size = { width, height: (area.height + gap) / rows - gap };
    const grid = gridFor(maxPods, podAreaOf(size));
    // Favors nodes with room for their name, and above all a single row of nodes.
    const bonus = (nameStripHeightOf(size) > 6 ? 8 : 0) + (width >= 80 ? 4 : 0) + (rows === 1 && width >= 100 ? 30 : 0);
    return { columns, rows, size, grid, score: grid.score + bonus - rows / 10 };
  });
  const { columns, rows, size, grid } = choices.reduce((best, choice) => (choice.score > best.score ? choice : best));
  const needed = Math.ceil(maxPods / grid.columns) * grid.rowHeight + 50;
  const node = { width: size.width, height: Math.min(size.height, Math.max(needed, 140)) };
  const boxes = nodes.map(({ key }, index): readonly [string, Box] => {
    const row = Math.floor(index / columns);
    const indent = (area.width - Math.min(columns, nodes.length - row * columns) * (node.width + gap) + gap) / 2;
    const at = { x: area.x + indent + (index % columns) * (node.width + gap), y: area.y + row * (node.height + gap) };
    return [key, { ...at, ...node }];
  });
  const left = area.x + (area.width - columns * (node.width + gap)) / 2;
  const seats = boxes.flatMap(([, box], index) => {
    // A line to a later row of nodes runs down a gap between the columns, or beside a single column, and then above its node.
    const gapIndex = clamp(Math.round((box.x - left) / (node.width + gap)), 1, Math.max(1, columns - 1));
    const x = Math.min(left + gapIndex * (node.width + gap), area.x + area.width + 2);
    const approach = index < columns ? [] : [area.y, box.y - gap / 2].map((y) => ({ x, y }));
    return placePods(box, nodes[index]?.pods ?? [], { ...grid, rows: Math.ceil(maxPods / grid.columns) }, approach);
  });
  return { height: rows * (node.height + gap) - gap, boxes: new Map(boxes), seats: new Map(seats) };
}

function gridFor(count: number, { width, height }: Size): Grid {
  let best: Grid = { columns: count, radius: 0.5, lines: 0, rowHeight: 1, isCrowded: true, score: -Infinity };
  for (let columns = 1; columns <= count; columns++) {
    const rows = Math.ceil(count / columns);
    const cellWidth = width / columns;
    const cellHeight = height / rows;
    for (const lines of [0, 1, 2]) {
      const text = lines === 0 ? 0 : lines * LABEL_LINE_HEIGHT + 3;
      const radius = Math.min(RADIUS_MAX, cellWidth * 0.46, (cellHeight - text) * 0.43);
      // Indexed by the number of text lines: the minimum cell width here, and the bonus for showing them below.
      if (radius < (lines === 0 ? 0.5 : 9) || cellWidth < ([0, 42, 62][lines] ?? 0)) continue;
      const score = radius + ([0, 13, 20][lines] ?? 0) - Math.min(rows, 3) * 2.5 * Math.min(lines, 1.5);
      const rowHeight = Math.min(cellHeight, 2.6 * radius + text);
      if (score > best.score) best = { columns, radius, lines, rowHeight, score, isCrowded: rows > 1 && count > 4 };
    }
  }
  return best;
}

function placePods(
  node: Box,
  pods: readonly string[],
  grid: Grid & { readonly rows: number },
  approach: readonly Point[],
): readonly (readonly [string, PodSlot])[] {
  const { radius, lines, rowHeight, isCrowded } = grid;
  const inner = podAreaOf(node);
  const columns = Math.min(grid.columns, pods.length);
  const step = Math.min(inner.width / columns, lines === 0 ? 2.8 * radius : CELL_WIDTH_MAX);
  const yOf = (row: number, rows: number): number =>
    node.y +
    inner.y +
    inner.height / 2 +
    (row + 0.5 - rows / 2) * rowHeight -
    (lines === 0 ? 0 : lines * LABEL_LINE_HEIGHT + 3) / 2;
  const left = node.x + (node.width - columns * step) / 2;
  const commonWidth = inner.width / grid.columns - 4;
  const descendTo = (x: number, y: number): readonly Point[] => {
    const last = approach.at(-1);
    if (last !== undefined) return [...approach, { x, y: last.y }, { x, y }];
    const highest = yOf(0, grid.rows) - radius;
    return [...(y > highest + 1 ? [{ x, y: highest }] : []), { x, y }];
  };
  return pods.map((key, index): readonly [string, PodSlot] => {
    const row = Math.floor(index / columns);
    const column = index % columns;
    const x = left + (column + 0.5) * step;
    const y = yOf(row, Math.ceil(pods.length / columns));
    // Below the first row, the line passes the Pods above along the edge of their cells, and arrives from the side.
    const side = column === 0 && columns > 1 ? 1 : -1;
    const waypoints = (): readonly Point[] => {
      if (isCrowded) return descendTo(node.x + node.width / 2, node.y);
      if (row === 0) return descendTo(x, y - radius);
      return [...descendTo(x + (side * step) / 2, y), { x: x + side * radius * 0.87, y }];
    };
    return [
      key,
      { x, y, radius, lines, waypoints: waypoints(), isCrowded, commonWidth, width: lines === 0 ? 0 : step - 4 },
    ];
  });
}
