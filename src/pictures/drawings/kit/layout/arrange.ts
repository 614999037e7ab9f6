// Gives each item of a list its place.
import type { Box } from "../../../views/geometry.ts";
import { columnsOf, rowsOf } from "./seats.ts";

export interface Arranged<Item, Place = Box> {
  readonly item: Item;
  readonly place: Place;
}

/** Pairs items and places in order. */
export function arrange<Item, Place>(
  items: readonly Item[],
  places: readonly Place[],
): readonly Arranged<Item, Place>[] {
  return items.flatMap((item, index) => {
    const place = places[index];
    return place === undefined ? [] : [{ item, place }];
  });
}

export function inColumns<Item>(items: readonly Item[], box: Box, gap?: number): readonly Arranged<Item>[] {
  return arrange(items, columnsOf(box, items.length, gap));
}

export function inRows<Item>(items: readonly Item[], box: Box, gap?: number): readonly Arranged<Item>[] {
  return arrange(items, rowsOf(box, items.length, gap));
}

/** The first item begins at 0, and each other one where the one before it ends. */
export function endToEnd<Item>(
  items: readonly Item[],
  lengthOf: (item: Item) => number,
): readonly { readonly item: Item; readonly from: number; readonly to: number }[] {
  let to = 0;
  return items.map((item) => {
    const from = to;
    to += lengthOf(item);
    return { item, from, to };
  });
}

/** The distance of one of `count` evenly spaced items from the middle of their row. */
export function offsetInRow(index: number, count: number, pitch: number): number {
  return (index - (count - 1) / 2) * pitch;
}
