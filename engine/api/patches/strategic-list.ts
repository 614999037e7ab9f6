// After kubernetes v1.36 apimachinery/pkg/util/strategicpatch/patch.go: mergeSlice and what orders its result.

import { goPrint, goText } from "../go/quote.ts";
import { added } from "./strategic-addition.ts";
import { isRecord } from "../../formats/record.ts";

type JsonRecord = Readonly<Record<string, unknown>>;

type Problem = { readonly kind: "problem"; readonly code: 400 | 500; readonly message: string };
type ItemResult = { readonly kind: "patched"; readonly value: unknown } | Problem;
export type ListResult = { readonly kind: "patched"; readonly value: readonly unknown[] } | Problem;

/** How a list is merged: by a key of its records, or as a set of plain values when the key is "". */
export interface ListMerge {
  readonly mergeKey: string;
  /** The patch lists what is to be taken out. */
  readonly isDeletion: boolean;
  readonly mergeItem?: (item: JsonRecord, patch: JsonRecord) => ItemResult;
}

export function mergeList(before: readonly unknown[], patch: readonly unknown[], merge: ListMerge): ListResult {
  if (before.length === 0 && patch.length === 0) return patched(before);
  if (new Set([...before, ...patch].map(typeOfItem)).size > 1)
    return failed(500, `list element types are not identical: ${goPrint([before, patch])}`);
  if (!isRecord(before[0] ?? patch[0])) {
    if (merge.isDeletion) return patched(before.filter((item) => !patch.includes(item)));
    return patched(inOrder([...new Set([...before, ...patch])], { order: patch, live: before, mergeKey: "" }));
  }
  if (merge.mergeKey === "") return failed(500, "cannot merge lists without merge key for type struct");
  const special = applySpecialItems(before, patch, merge.mergeKey);
  if (special.kind === "problem") return special;
  const merged = mergeItems(special.before, special.patch, merge);
  if (merged.kind === "problem") return merged;
  const keys = keysOf(merged.value, merge.mergeKey);
  if ("kind" in keys) return keys;
  return patched(inOrder(merged.value, { order: special.patch, live: special.before, mergeKey: merge.mergeKey }));
}

function typeOfItem(item: unknown): string {
  if (Array.isArray(item)) return "list";
  if (typeof item !== "number") return item === null ? "nil" : typeof item;
  return Number.isInteger(item) ? "int64" : "float64";
}

function patched(value: readonly unknown[]): ListResult {
  return { kind: "patched", value };
}

function failed(code: 400 | 500, message: string): Problem {
  return { kind: "problem", code, message };
}

interface Split {
  readonly kind: "split";
  readonly before: readonly unknown[];
  readonly patch: readonly JsonRecord[];
}

/** Carries out `$patch: delete` and `$patch: replace`; what remains of the patch is to be merged. */
function applySpecialItems(before: readonly unknown[], patch: readonly unknown[], mergeKey: string): Split | Problem {
  let kept = before;
  let isReplaced = false;
  const plain: JsonRecord[] = [];
  for (const item of patch) {
    if (!isRecord(item)) continue;
    const directive = item["$patch"];
    if (directive === undefined) plain.push(item);
    else if (directive === "replace") isReplaced = true;
    else if (directive === "delete") {
      const value = item[mergeKey];
      if (value === undefined) return noMergeKey(item, mergeKey);
      kept = kept.filter((other) => (other as JsonRecord)[mergeKey] !== value);
    } else if (directive === "merge") return failed(500, "merging lists cannot yet be specified in the patch");
    else return failed(500, `unknown patch type: ${goText(directive)} in map: ${goPrint(item)}`);
  }
  return isReplaced ? { kind: "split", before: plain, patch: [] } : { kind: "split", before: kept, patch: plain };
}

function noMergeKey(item: JsonRecord, mergeKey: string): Problem {
  return failed(500, `map: ${goPrint(item)} does not contain declared merge key: ${mergeKey}`);
}

function mergeItems(before: readonly unknown[], patch: readonly JsonRecord[], merge: ListMerge): ListResult {
  const { mergeKey } = merge;
  const items = [...before];
  for (const item of patch) {
    const value = item[mergeKey];
    if (value === undefined) return noMergeKey(item, mergeKey);
    const index = items.findIndex((other) => isRecord(other) && other[mergeKey] === value);
    if (index < 0) {
      items.push(item);
      continue;
    }
    const merged = merge.mergeItem?.(items[index] as JsonRecord, item);
    if (merged?.kind === "problem") return merged;
    items[index] = merged?.value ?? item;
  }
  return patched(items);
}

interface Order {
  /** What the patch wants in which order. */
  readonly order: readonly unknown[];
  /** The list before the patch: where the others stood. */
  readonly live: readonly unknown[];
  readonly mergeKey: string;
}

/** The order of the patch wins among what it names; the others keep theirs and stay in front of what followed them. */
function inOrder(items: readonly unknown[], { order, live, mergeKey }: Order): readonly unknown[] {
  if (mergeKey !== "" && isInOrder(items, { order, live, mergeKey })) return items;
  const identity = (item: unknown): unknown => (mergeKey === "" || !isRecord(item) ? item : item[mergeKey]);
  const positions = (list: readonly unknown[]): ReadonlyMap<unknown, number> =>
    new Map(list.map((item, index) => [identity(item), index] as const).toReversed());
  const wanted = positions(order);
  const stood = positions(live);
  const rank = (item: unknown, places: ReadonlyMap<unknown, number>): number => places.get(identity(item)) ?? -1;
  const named = items
    .filter((item) => wanted.has(identity(item)))
    .toSorted((one, other) => rank(one, wanted) - rank(other, wanted));
  const others = items
    .filter((item) => !wanted.has(identity(item)))
    .toSorted((one, other) => rank(one, stood) - rank(other, stood));
  const result: unknown[] = [];
  let next = 0;
  for (const item of named) {
    const place = rank(item, stood);
    for (; next < others.length; next++) {
      const before = rank(others[next], stood);
      if (before < 0 || before >= place) break;
      result.push(others[next]);
    }
    result.push(item);
  }
  return [...result, ...others.slice(next)];
}

/** Whether the items are still those of the list before, and what the patch names comes in its order: most patches change items in their place. */
function isInOrder(items: readonly unknown[], { order, live, mergeKey }: Order): boolean {
  if (items.length !== live.length) return false;
  const keys = new Set<unknown>();
  let next = 0;
  for (const [index, item] of items.entries()) {
    const key = keyOf(item, mergeKey);
    if (key === undefined || key !== keyOf(live[index], mergeKey)) return false;
    keys.add(key);
    if (next < order.length && key === keyOf(order[next], mergeKey)) next += 1;
  }
  return next === order.length && keys.size === items.length;
}

function keyOf(item: unknown, mergeKey: string): unknown {
  return isRecord(item) ? item[mergeKey] : undefined;
}

/** Merges the lists if need be and puts the result in the order of `$setElementOrder`. Source: mergePatchIntoOriginal. */
export function applyElementOrder(
  lists: { readonly before: readonly unknown[] | undefined; readonly patch: readonly unknown[] | undefined },
  order: readonly unknown[],
  merge: ListMerge,
): ListResult | { readonly kind: "patched"; readonly value: undefined } {
  const { before, patch } = lists;
  const misfit = misfitOf(patch ?? [], order, merge.mergeKey);
  if (misfit !== undefined) return misfit;
  if (before === undefined && patch === undefined) return { kind: "patched", value: undefined };
  const merged =
    before !== undefined && patch !== undefined
      ? mergeList(before, patch, merge)
      : patched(before ?? (added(patch) as readonly unknown[]));
  if (merged.kind === "problem") return merged;
  const unplaced = unplacedIn(merged.value, order, merge.mergeKey) ?? emptinessOf(before, patch);
  const live =
    patch === undefined || merge.mergeKey === "" ? (before ?? []) : reused(before ?? [], patch, merge.mergeKey);
  return unplaced ?? patched(inOrder(merged.value, { order, live, mergeKey: merge.mergeKey }));
}

/**
 * The list before the patch as Go finds it afterwards: taking items out moves the others up in the same memory, and what is added then fills the places at the
 * end. So an item that the patch adds can stand behind one that only the server knows. Source: deleteMatchingEntries, mergeSliceWithoutSpecialElements.
 */
function reused(before: readonly unknown[], patch: readonly unknown[], mergeKey: string): readonly unknown[] {
  const records = patch.filter(isRecord);
  if (records.some((item) => item["$patch"] === "replace")) return before;
  const keyIn = (item: unknown): unknown => keyOf(item, mergeKey);
  const gone = new Set(records.filter((item) => item["$patch"] === "delete").map(keyIn));
  const kept = gone.size === 0 ? before : before.filter((item) => !gone.has(keyIn(item)));
  const known = new Set(kept.map(keyIn));
  const fresh = records.filter((item) => item["$patch"] === undefined && !known.has(item[mergeKey]));
  if (kept === before && fresh.length === 0) return before;
  const filled = [...kept, ...fresh].slice(0, before.length);
  return [...filled, ...before.slice(filled.length)];
}

/** What the patch adds or changes must stand in the wanted order, in the same sequence. Source: validatePatchWithSetOrderList. */
function misfitOf(patch: readonly unknown[], order: readonly unknown[], mergeKey: string): Problem | undefined {
  if (order.length === 0 || patch.length === 0) return undefined;
  const stranger = mergeKey === "" ? undefined : patch.find((item) => !isRecord(item));
  if (stranger !== undefined) return wrongArgument({}, stranger);
  const items = patch.filter((item) => !isRecord(item) || item["$patch"] === undefined);
  let next = 0;
  for (const wanted of order) {
    if (next === items.length) return undefined;
    const pair = mergeKey === "" ? [items[next], wanted] : keysOf([items[next], wanted], mergeKey);
    if ("kind" in pair) return pair;
    if (pair[0] === pair[1]) next += 1;
  }
  if (next === items.length) return undefined;
  const message = `The order in patch list:\n${goPrint(patch)}\n doesn't match $setElementOrder list:\n${goPrint(order)}\n`;
  return failed(500, message);
}

/** The values of the merge key, or the first item that has none. */
function keysOf(items: readonly unknown[], mergeKey: string): readonly unknown[] | Problem {
  const keys = items.map((item) => keyOf(item, mergeKey));
  const unnamed = keys.indexOf(undefined);
  if (unnamed < 0) return keys;
  const stranger = items.find((item) => !isRecord(item));
  return stranger === undefined ? noMergeKey(items[unnamed] as JsonRecord, mergeKey) : wrongArgument({}, stranger);
}

/** Source: sliceElementType. */
function emptinessOf(...lists: readonly (readonly unknown[] | undefined)[]): Problem | undefined {
  const isEmpty = lists.every((list) => list === undefined || list.length === 0);
  return isEmpty ? failed(500, "no elements in any of the given slices") : undefined;
}

/** Every item is looked for in the order, up to the first that is no record there. Source: findMapInSliceBasedOnKeyValue, validateMergeKeyInLists. */
function unplacedIn(items: readonly unknown[], order: readonly unknown[], mergeKey: string): Problem | undefined {
  if (mergeKey === "") return undefined;
  const strange = order.findIndex((item) => !isRecord(item));
  const known = strange < 0 ? order : order.slice(0, strange);
  const isFound = (item: unknown): boolean =>
    known.some((other) => (other as JsonRecord)[mergeKey] === (item as JsonRecord)[mergeKey]);
  if (strange >= 0 && !items.every(isFound)) return failed(500, `value for key ${strange} is not a map`);
  const keys = keysOf(order, mergeKey);
  return "kind" in keys ? keys : undefined;
}

/** Source: mergepatch/errors.go ErrBadArgType. */
export function wrongArgument(expected: object, found: unknown): Problem {
  return failed(500, `expected a ${goTypeOf(expected)}, but received a ${goTypeOf(found)}`);
}

function goTypeOf(value: unknown): string {
  if (value === null || value === undefined) return "%!s(<nil>)";
  if (typeof value === "object") return Array.isArray(value) ? "[]interface {}" : "map[string]interface {}";
  if (typeof value === "number") return typeOfItem(value);
  return typeof value === "boolean" ? "bool" : "string";
}
