// Follows sigs.k8s.io/structured-merge-diff/v6 typed/merge.go and typed/remove.go.
import { ownMember, setOwn } from "../../../api/own-member.ts";
import { type FieldSet, isMember } from "./field-set.ts";
import { isMergeable, type ListKey, type MergeShape, stepOfItem } from "./shape.ts";
import { isRecord } from "../../../foundations/formats/record.ts";

type Json = Readonly<Record<string, unknown>>;

/** The live value with a configuration laid over it: records and keyed lists are merged, all else is taken from the configuration. */
export function merge(live: unknown, config: unknown, shape: MergeShape): unknown {
  if (config === undefined || live === config) return live;
  if (live === undefined || live === null || !isMergeable(live, shape) || !isMergeable(config, shape)) return config;
  // Null counts as empty, so it does not remove other managers' fields.
  if (config === null) return Object.keys(live).length === 0 ? config : live;
  switch (shape.kind) {
    case "leaf":
      return config;
    case "record":
      return mergeRecords(live as Json, config as Json, shape);
    case "keyed-list":
      return mergeItems(live as readonly unknown[], config as readonly unknown[], shape);
    case "set":
      return mergeOrders(live as readonly unknown[], config as readonly unknown[]);
  }
}

function mergeRecords(live: Json, config: Json, shape: Extract<MergeShape, { readonly kind: "record" }>): Json {
  let merged: Record<string, unknown> | undefined;
  for (const key in config) {
    const before = ownMember(live, key);
    const next = merge(before, config[key], shape.member(key));
    if (next !== before) setOwn((merged ??= { ...live }), key, next);
  }
  return merged ?? live;
}

function mergeItems(
  live: readonly unknown[],
  config: readonly unknown[],
  shape: Extract<MergeShape, { readonly kind: "keyed-list" }>,
): readonly unknown[] {
  const before = new Map(live.map((item) => [stepOfItem(item, shape.keys), item] as const));
  const configured = new Map(config.map((item) => [stepOfItem(item, shape.keys), item] as const));
  const merged = mergeOrders([...before.keys()], [...configured.keys()]).map((step) =>
    merge(before.get(step), configured.get(step), shape.item),
  );
  const isSame = merged.length === live.length && merged.every((item, index) => item === live[index]);
  return isSame ? live : merged;
}

/**
 * Interleaves two orders. Shared items follow the configuration, and each other item stays ahead of its successor in
 * its own list.
 */
function mergeOrders<Step>(live: readonly Step[], config: readonly Step[]): readonly Step[] {
  const before = new Set(live);
  const configured = new Set(config);
  const shared = config.filter((step) => before.has(step));
  const merged: Step[] = [];
  let next = 0;
  let at = 0;
  for (const step of live) {
    if (!configured.has(step)) merged.push(step);
    if (step !== shared[next]) continue;
    const end = config.indexOf(step, at) + 1;
    merged.push(...config.slice(at, end));
    next = next + 1;
    at = end;
  }
  return [...merged, ...config.slice(at)];
}

/**
 * The fields to remove. With `leavesNull`, an emptied record becomes null, as in built-in kinds. Otherwise it is
 * removed.
 */
export interface FieldRemoval {
  readonly fields: FieldSet;
  readonly leavesNull: boolean;
}

/** The value without the members of a set. */
export function removeFields(value: unknown, removal: FieldRemoval, shape: MergeShape): unknown {
  if (!isMergeable(value, shape) || value === null) return value;
  switch (shape.kind) {
    case "leaf":
      return value;
    case "record":
      return withoutMembers(value as Json, removal, shape);
    case "keyed-list":
      return withoutItems(value as readonly unknown[], removal, shape);
    case "set":
      return (value as readonly unknown[]).filter((item) => removal.fields[`v:${JSON.stringify(item)}`] === undefined);
  }
}

/**
 * Any other member goes as a whole, with the defaults in it that no manager owns. Source: structured-merge-diff,
 * removingWalker.doMap.
 */
const SECTIONS: ReadonlySet<string> = new Set(["metadata", "spec", "status"]);

function withoutMembers(
  record: Json,
  removal: FieldRemoval,
  shape: Extract<MergeShape, { readonly kind: "record" }>,
): Json {
  const result: Record<string, unknown> = {};
  let isSame = true;
  for (const key in record) {
    const children = removal.fields[`f:${key}`];
    if (children === undefined) {
      setOwn(result, key, record[key]);
      continue;
    }
    const isWhole = isMember(children) && !(hasChildren(children) && SECTIONS.has(key));
    const next = isWhole ? undefined : removeFields(record[key], { ...removal, fields: children }, shape.member(key));
    if (next !== record[key]) isSame = false;
    if (next === undefined) continue;
    if (!isEmptied(next, record[key])) setOwn(result, key, next);
    else if (removal.leavesNull) setOwn(result, key, null);
  }
  return isSame ? record : result;
}

function hasChildren(fields: FieldSet): boolean {
  for (const step in fields) if (step !== ".") return true;
  return false;
}

function isEmptied(next: unknown, before: unknown): boolean {
  if (next === before || typeof next !== "object" || next === null) return false;
  return Object.keys(next).length === 0;
}

function withoutItems(
  list: readonly unknown[],
  removal: FieldRemoval,
  shape: Extract<MergeShape, { readonly kind: "keyed-list" }>,
): readonly unknown[] {
  const result: unknown[] = [];
  for (const item of list) {
    const children = removal.fields[stepOfItem(item, shape.keys)];
    if (children === undefined) result.push(item);
    else if (shape.item.kind === "leaf") continue;
    else if (!isMember(children)) result.push(removeFields(item, { ...removal, fields: children }, shape.item));
    else if (!isRemovedEntirely(item, children, shape.keys))
      result.push(removeFields(item, { ...removal, fields: withoutKeys(children, shape.keys) }, shape.item));
  }
  return result;
}

/** An item is removed entirely if the set names it, or if only its keys would remain. */
function isRemovedEntirely(item: unknown, children: FieldSet, keys: readonly ListKey[]): boolean {
  if (!isRecord(item)) return true;
  const names = new Set(keys.map(({ name }) => name));
  return "." in children || Object.keys(item).every((key) => names.has(key) || children[`f:${key}`] !== undefined);
}

function withoutKeys(fields: FieldSet, keys: readonly ListKey[]): FieldSet {
  const result: Record<string, FieldSet> = {};
  const names = new Set(keys.map(({ name }) => `f:${name}`));
  for (const step in fields) if (step !== "." && !names.has(step)) result[step] = fields[step] ?? {};
  return result;
}
