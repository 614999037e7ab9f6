// After kubernetes v1.36 pkg/apis/resource/validation/validation.go: validateSlice, validateSet, validateMap.
import { duplicate, tooMany } from "../validation/field-error.ts";
import type { Errors } from "../validation/rules.ts";

interface ListRules<Item> {
  readonly path: string;
  readonly errors: Errors;
  readonly max?: number;
  readonly validate: (item: Item, path: string) => void;
  /** Returns the key that must be unique. Without it, items may repeat. */
  readonly keyOf?: (item: Item) => string;
  /** Formats the key for an error. The default is the key itself. */
  readonly keyText?: (item: Item) => unknown;
}

/** Validates a list's length, items and unique keys. A list that is too long gets only that error. */
export function validateList<Item>(list: readonly Item[] | null | undefined, rules: ListRules<Item>): void {
  const { path, errors, max, validate, keyOf, keyText } = rules;
  const items = list ?? [];
  if (max !== undefined && items.length > max) return void errors.push(tooMany(path, items.length, max));
  for (const [index, item] of items.entries()) validate(item, `${path}[${index}]`);
  if (keyOf === undefined) return;
  const seen = new Set<string>();
  for (const [index, item] of items.entries()) {
    const key = keyOf(item);
    if (seen.has(key)) errors.push(duplicate(`${path}[${index}]`, keyText?.(item) ?? key));
    seen.add(key);
  }
}

interface MapRules<Item> {
  readonly path: string;
  readonly errors: Errors;
  readonly max?: number;
  readonly validateKey: (key: string, path: string, errors: Errors) => void;
  readonly validate?: (item: Item, path: string) => void;
}

/** Go walks a map in any order; this model takes the keys sorted. */
export function validateMap<Item>(map: Readonly<Record<string, Item>> | undefined, rules: MapRules<Item>): void {
  const { path, errors, max, validateKey, validate } = rules;
  const entries = Object.entries(map ?? {}).toSorted(([one], [other]) => (one < other ? -1 : 1));
  if (max !== undefined && entries.length > max) return void errors.push(tooMany(path, entries.length, max));
  for (const [key, item] of entries) {
    validateKey(key, path, errors);
    validate?.(item, `${path}[${key}]`);
  }
}
