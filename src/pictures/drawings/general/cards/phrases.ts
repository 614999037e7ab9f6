import { separator } from "../../../../text/join.ts";
import type { CardsOptions } from "./reader.ts";

type Phrases = Pick<CardsOptions, "phrases" | "shown">;

const PLACEHOLDER = /\{(\w+)\}/g;

/** The translation of a column that a figure's own script prints. Any other column is a program's output, and stays as it is. */
export function translateColumn(column: string, { phrases = [], shown = [] }: Phrases): string {
  for (const [index, translation] of shown.entries()) {
    const pattern = (phrases[index] ?? "").replace(/[.*+?^$()|[\]\\]/g, "\\$&").replace(PLACEHOLDER, "(?<$1>.+)");
    const found = new RegExp(`^${pattern}$`).exec(column);
    if (found !== null) return translation.replace(PLACEHOLDER, (whole, name: string) => found.groups?.[name] ?? whole);
  }
  return column;
}

/** A card's note is a list of columns. */
export function translateNote(note: string, phrases: Phrases): string {
  return note
    .split(", ")
    .map((column) => translateColumn(column, phrases))
    .join(separator("comma"));
}
