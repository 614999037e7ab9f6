// After sigs.k8s.io/structured-merge-diff/v6 typed/compare.go.
import { isEqual } from "../../api/semantic-equal.ts";
import { type FieldSet, LEAF } from "./field-set.ts";
import { fits, type ListKey, type Shape, stepOfItem } from "./shape.ts";
import { isRecord } from "../../formats/record.ts";

/** Which fields a step from one value to another has added or changed, and which it has taken away. */
export interface Comparison {
  readonly changed: FieldSet | undefined;
  readonly removed: FieldSet | undefined;
}

const NO_CHANGE: Comparison = { changed: undefined, removed: undefined };

/** Compares two values; parts that are the same reference cost nothing. `undefined` is absent, null is there and empty. */
export function compare(before: unknown, after: unknown, shape: Shape): Comparison {
  if (before === after) return NO_CHANGE;
  if (before === undefined) return { changed: wholeOf(after, shape), removed: undefined };
  if (after === undefined) return { changed: undefined, removed: wholeOf(before, shape) };
  if (!fits(before, shape) || !fits(after, shape))
    return isEqual(before, after) ? NO_CHANGE : { changed: LEAF, removed: undefined };
  switch (shape.kind) {
    case "leaf":
      return isEqual(before, after) ? NO_CHANGE : { changed: LEAF, removed: undefined };
    case "record":
      return compareRecords(before, after, shape);
    case "keyed-list":
      return compareLists(before, after, shape);
    case "set":
      return compareRecords(byValue(before), byValue(after), VALUES);
  }
}

/** What is in a record, or in a list whose items are named by their steps. */
interface Members {
  member(key: string): Shape;
  step(key: string): string;
}

function itemsOf(item: Shape): Members {
  return { member: () => item, step: (key) => key };
}

const LEAF_SHAPE: Shape = { kind: "leaf" };
const VALUES: Members = itemsOf(LEAF_SHAPE);

type Json = Readonly<Record<string, unknown>>;

/** Items that stand in their old place are not named at all. */
function compareLists(
  before: unknown,
  after: unknown,
  shape: Extract<Shape, { readonly kind: "keyed-list" }>,
): Comparison {
  const old = (before as readonly unknown[] | null) ?? [];
  const next = (after as readonly unknown[] | null) ?? [];
  const left = byStep(
    old.filter((item, index) => item !== next[index]),
    shape.keys,
  );
  const right = byStep(
    next.filter((item, index) => item !== old[index]),
    shape.keys,
  );
  return compareRecords(left, right, itemsOf(shape.item));
}

/** The items by their keys. Items that share theirs count as one piece, which nobody looks into. */
function byStep(list: unknown, keys: readonly ListKey[]): Json {
  const found: Record<string, unknown> = {};
  for (const item of (list as readonly unknown[] | null) ?? []) {
    const step = stepOfItem(item, keys);
    found[step] = step in found ? [found[step], item] : item;
  }
  return found;
}

function byValue(list: unknown): Json {
  const found: Record<string, unknown> = {};
  for (const item of (list as readonly unknown[] | null) ?? []) found[`v:${JSON.stringify(item)}`] = item;
  return found;
}

function compareRecords(before: unknown, after: unknown, members: Members): Comparison {
  const old = isRecord(before) ? before : {};
  const next = isRecord(after) ? after : {};
  let changed: Record<string, FieldSet> | undefined;
  let removed: Record<string, FieldSet> | undefined;
  for (const key in next) {
    if (next[key] === old[key]) continue;
    const one = compare(old[key], next[key], members.member(key));
    if (one.changed !== undefined) (changed ??= {})[members.step(key)] = one.changed;
    if (one.removed !== undefined) (removed ??= {})[members.step(key)] = one.removed;
  }
  for (const key in old) {
    if (next[key] !== undefined || old[key] === undefined) continue;
    (removed ??= {})[members.step(key)] = wholeOf(old[key], members.member(key));
  }
  return { changed, removed };
}

/** A value with everything in it. */
function wholeOf(value: unknown, shape: Shape): FieldSet {
  if (!fits(value, shape) || value === null) return LEAF;
  switch (shape.kind) {
    case "leaf":
      return LEAF;
    case "record":
      return whole(value as Json, shape);
    case "keyed-list":
      return whole(byStep(value, shape.keys), itemsOf(shape.item));
    case "set":
      return whole(byValue(value), VALUES);
  }
}

function whole(record: Json, members: Members): FieldSet {
  const found: Record<string, FieldSet> = { ".": LEAF };
  let isEmpty = true;
  for (const key in record) {
    if (record[key] === undefined) continue;
    isEmpty = false;
    found[members.step(key)] = wholeOf(record[key], members.member(key));
  }
  return isEmpty ? LEAF : found;
}

/**
 * The fields that a configuration names: leaves and list items, but not the records on the way. A list that merges and is empty names
 * nothing. Source: typed/tofieldset.go.
 */
export function namedBy(value: unknown, shape: Shape): FieldSet | undefined {
  if (!fits(value, shape) || value === null) return LEAF;
  switch (shape.kind) {
    case "leaf":
      return LEAF;
    case "record": {
      const record = value as Json;
      if (Object.keys(record).length === 0) return LEAF;
      // Members that the schema does not name one by one are items of a map.
      return named(record, shape);
    }
    case "keyed-list":
      return named(byStep(value, shape.keys), { ...itemsOf(shape.item), isItem: () => true });
    case "set":
      return named(byValue(value), { ...VALUES, isItem: () => false });
  }
}

interface Naming extends Members {
  /** Whether the member is named itself, and not only what is in it. */
  isItem(key: string): boolean;
}

function named(record: Json, { step, member, isItem }: Naming): FieldSet | undefined {
  const found: Record<string, FieldSet> = {};
  for (const key in record) {
    if (record[key] === undefined) continue;
    const below = namedBy(record[key], member(key));
    if (below !== undefined) found[step(key)] = isItem(key) && below !== LEAF ? { ".": LEAF, ...below } : below;
    else if (isItem(key)) found[step(key)] = LEAF;
  }
  return Object.keys(found).length === 0 ? undefined : found;
}
