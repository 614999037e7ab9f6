// After kubernetes v1.36 apimachinery/pkg/util/strategicpatch/patch.go: what a strategic merge patch adds.
import { isRecord } from "../../formats/record.ts";
import { setOwn } from "../own-member.ts";

/**
 * What a patch puts where nothing was: without nulls, and without what only directs the merge; undefined when nothing else is left.
 * Source: discardNullValuesFromPatch, removeDirectives.
 */
export function added(value: unknown): unknown {
  if (Array.isArray(value)) {
    const items = value.map(added).filter((item) => item !== undefined);
    return items.length === value.length && items.every((item, index) => item === value[index]) ? value : items;
  }
  if (!isRecord(value)) return value;
  if (Object.hasOwn(value, "$patch")) return undefined;
  const kept: Record<string, unknown> = {};
  let isSame = true;
  for (const key in value) {
    const before = value[key];
    const after = before === null ? undefined : added(before);
    isSame &&= before === after;
    if (after !== undefined) setOwn(kept, key, after);
  }
  return isSame ? value : kept;
}
