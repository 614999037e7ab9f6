// RFC 7386, as kubernetes v1.36 applies it to stored objects.
import { ownMember, setOwn } from "../own-member.ts";
import { isEqual } from "../semantic-equal.ts";
import { isRecord } from "../../formats/record.ts";

type Json = Readonly<Record<string, unknown>>;

/** The target with the patch merged in: records are merged, null removes, all else replaces. Unchanged parts are shared. */
export function applyMergePatch(target: unknown, patch: unknown): unknown {
  if (!isRecord(patch)) return isEqual(target, patch) ? target : isRecord(target) ? patch : withoutNulls(patch);
  const base: Json = isRecord(target) ? target : {};
  let merged: Record<string, unknown> | undefined = isRecord(target) ? undefined : {};
  for (const key of Object.keys(patch)) {
    const value = patch[key];
    if (value === null) {
      if (Object.hasOwn(base, key)) delete (merged ??= { ...base })[key];
      continue;
    }
    const before = ownMember(base, key);
    const next = applyMergePatch(before, value);
    if (next !== before || !Object.hasOwn(base, key)) setOwn((merged ??= { ...base }), key, next);
  }
  return merged ?? target;
}

/** What stands in a list loses its nulls too: evanphx/json-patch v4 pruneNils. */
function withoutNulls(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutNulls);
  if (!isRecord(value)) return value;
  const kept = Object.entries(value).filter(([, member]) => member !== null);
  return Object.fromEntries(kept.map(([key, member]) => [key, withoutNulls(member)]));
}

/** The merge patch that turns one value into the other; `{}` when they are equal. Nulls in `to` cannot be said. */
export function createMergePatch(from: unknown, to: unknown): unknown {
  if (!isRecord(from) || !isRecord(to)) return to;
  const patch: Record<string, unknown> = {};
  for (const key of Object.keys(from)) if (!Object.hasOwn(to, key) || to[key] === undefined) setOwn(patch, key, null);
  for (const key of Object.keys(to)) {
    const before = ownMember(from, key);
    if (to[key] === undefined || isEqual(before, to[key])) continue;
    setOwn(patch, key, createMergePatch(before, to[key]));
  }
  return patch;
}
