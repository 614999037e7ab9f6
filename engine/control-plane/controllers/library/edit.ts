import type { KubernetesObject, ObjectMeta } from "../../../api/object.ts";

/** Returns a copy with the given fields replaced. A field whose new value is undefined is removed. */
export function edit<Shape extends object>(
  object: Shape,
  fields: { readonly [Key in keyof Shape]?: Shape[Key] | undefined },
): Shape {
  let next = { ...object } as Record<string, unknown>;
  for (const key in fields) {
    const value = fields[key];
    if (value !== undefined) next[key] = value;
    else if (Object.hasOwn(next, key)) next = without(next, key);
  }
  return next as Shape;
}

/** Copies instead of using `delete`, which would make V8's reads of the object permanently slower. */
function without(record: Record<string, unknown>, name: string): Record<string, unknown> {
  const { [name]: _, ...rest } = record;
  return rest;
}

/** A new object of the given fields; those given as undefined are left out. */
export function make<Shape extends object>(fields: { readonly [Key in keyof Shape]: Shape[Key] | undefined }): Shape {
  return edit({} as Shape, fields);
}

export function editMeta<Kind extends KubernetesObject>(
  object: Kind,
  fields: { readonly [Key in keyof ObjectMeta]?: ObjectMeta[Key] | undefined },
): Kind {
  return { ...object, metadata: edit(object.metadata, fields) };
}

/** Deep equality of JSON values. An undefined field equals a missing one. */
export function isSame(left: unknown, right: unknown): boolean {
  if (left === right) return true;
  if (typeof left !== "object" || typeof right !== "object" || left === null || right === null) return false;
  if (Array.isArray(left) !== Array.isArray(right)) return false;
  return hasSameFields(left as Fields, right as Fields);
}

type Fields = Readonly<Record<string, unknown>>;

function hasSameFields(left: Fields, right: Fields): boolean {
  for (const key of Object.keys(left)) if (!isSame(left[key], right[key])) return false;
  for (const key of Object.keys(right)) if (right[key] !== undefined && left[key] === undefined) return false;
  return true;
}

/** Orders strings by code unit, as Go and etcd do. */
export function compareStrings(left: string, right: string): number {
  if (left === right) return 0;
  return left < right ? -1 : 1;
}
