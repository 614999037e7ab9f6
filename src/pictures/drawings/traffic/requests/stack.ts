// Places the items of one column as near as possible to the heights that they prefer.
import { clamp } from "../../../views/geometry.ts";

export interface Placed<Item> {
  readonly item: Item;
  readonly y: number;
}

interface Limits {
  /** The range for the middles of the items. */
  readonly top: number;
  readonly bottom: number;
  /** The least distance between two middles, where the range allows it. */
  readonly pitch: number;
}

/** An item aims for the mean of its preferred heights, or for the middle if it has none. */
export function stack<Item>(
  items: readonly Item[],
  preferredOf: (item: Item, index: number) => readonly number[],
  { top, bottom, pitch }: Limits,
): readonly Placed<Item>[] {
  const aims = items.map((item, index) => {
    const preferred = preferredOf(item, index);
    return { item, y: preferred.length > 0 ? sumOf(preferred) / preferred.length : (top + bottom) / 2 };
  });
  const sorted = aims.toSorted((one, other) => one.y - other.y);
  const step = Math.min(pitch, (bottom - top) / Math.max(1, items.length - 1));
  // Where a tightly packed column would have to start, for each item to be at its aim.
  const starts = sorted.map(({ y }, rank) => y - rank * step);
  const lowestStart = bottom - (items.length - 1) * step;
  return aims.map((aim) => {
    const rank = sorted.indexOf(aim);
    const pushedDown = Math.max(...starts.slice(0, rank + 1));
    const pushedUp = Math.min(...starts.slice(rank));
    return { item: aim.item, y: clamp((pushedDown + pushedUp) / 2, top, lowestStart) + rank * step };
  });
}

export function sumOf(numbers: readonly number[]): number {
  return numbers.reduce((sum, number) => sum + number, 0);
}

export function heightsWhere<Item>(
  placed: readonly Placed<Item>[],
  matches: (item: Item) => boolean,
): readonly number[] {
  return placed.filter(({ item }) => matches(item)).map(({ y }) => y);
}
