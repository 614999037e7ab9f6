// A group's English units, each with the state of its translation.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Source } from "../../translations/sources.ts";
import { type Entry, readStore, type Store, writeStore } from "../../translations/store.ts";
import { unitsOf } from "../../translations/translate-source.ts";
import { hashOf, type Unit } from "../../translations/unit.ts";

export interface Item {
  readonly unit: Unit;
  readonly path: string;
  readonly hash: string;
  readonly state: "translated" | "stale" | "outdated" | "missing";
  /** Unless the unit is translated, any text in it translates an earlier English. */
  readonly entry: Entry | undefined;
}

export interface Group {
  readonly root: string;
  readonly language: string;
  readonly name: string;
  readonly store: Store;
  readonly items: readonly Item[];
}

export function readGroup(root: string, language: string, name: string, sources: readonly Source[]): Group {
  const store = readStore(root, language, name);
  const units = sources.flatMap((source) =>
    unitsOf(root, source)
      .filter(({ borrowedFrom }) => borrowedFrom === undefined)
      .map((unit) => ({ unit, path: source.path, hash: hashOf(unit) })),
  );
  const inUse = new Set<string | undefined>(units.map(({ hash }) => hash));
  const marked = new Map([...store.entries.values()].map((entry) => [entry.stale, entry]));
  const items = units.map((item): Item => {
    const current = store.find(item.unit.key, item.hash);
    if (current !== undefined) return { ...item, state: "translated", entry: current };
    if (marked.has(item.hash)) return { ...item, state: "stale", entry: marked.get(item.hash) };
    const earlier = store.entries.get(item.unit.key);
    const isOutdated = earlier?.source !== undefined && !inUse.has(earlier.source);
    return { ...item, state: isOutdated ? "outdated" : "missing", entry: isOutdated ? earlier : undefined };
  });
  return { root, language, name, store, items };
}

/** Writes the entries in reading order under their present keys, which drops those whose English is gone. */
export function saveGroup({ root, store, items }: Group, entryOf: (item: Item) => Entry | undefined): void {
  const entries = items.flatMap((item) => {
    const entry = entryOf(item);
    if (entry === undefined) return [];
    const { stale, ...unmarked } = entry;
    return [[item.unit.key, stale === item.hash ? entry : unmarked] as const];
  });
  if (store.exists || entries.length > 0) writeStore(root, store.path, new Map(entries));
}

/** The first of each set of items that have the same English and the same translation. */
export function distinct(items: readonly Item[]): readonly Item[] {
  const sets = Map.groupBy(items, ({ hash, state, entry }) => (state === "translated" ? hash + entry?.text : hash));
  return [...sets.values()].flatMap((same) => same.slice(0, 1));
}

/** The file and line at which a unit's English begins. Quoting and wrapping can hide all but its first words. */
export function sourceLocationOf(root: string, { path, unit }: Item): string {
  const text = readFileSync(join(root, path), "utf8");
  const [line] = unit.english.split("\n");
  const at = [200, 60, 30, 15].map((length) => text.indexOf(line.slice(0, length))).find((found) => found >= 0);
  return `${path}:${text.slice(0, at ?? 0).split("\n").length}`;
}
