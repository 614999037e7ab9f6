// Models a round trip through etcd. Protobuf cannot represent an empty list, so one is read back as null.
import { schemas } from "../../../../api/generated/schemas.ts";
import type { Field } from "../../../../api/schema.ts";
import { storesEmptyAsNull } from "./go-shape.ts";

/**
 * The fields of a struct to visit. A field without a schema is an affected list. A field with a schema contains such
 * lists.
 */
type FieldsToVisit = readonly (readonly [key: string, schema: string | undefined])[];

const fieldsBySchema: ReadonlyMap<string, FieldsToVisit> = findFieldsToVisit();

/** Returns the object as etcd would return it. The reference is unchanged if there are no empty lists. */
export function withoutEmpties(object: object, schemaName: string): object {
  const fields = fieldsBySchema.get(schemaName);
  return fields === undefined ? object : nullEmptyLists(object as Json, fields);
}

type Json = Readonly<Record<string, unknown>>;

function nullEmptyLists(record: Json, fields: FieldsToVisit): Json {
  let copy: Record<string, unknown> | undefined;
  for (const [key, schema] of fields) {
    const before = record[key];
    if (typeof before !== "object" || before === null) continue;
    let after: object | null = before;
    if (schema !== undefined) after = visitNested(before, schema);
    else if (Array.isArray(before) && before.length === 0) after = null;
    if (after !== before) (copy ??= { ...record })[key] = after;
  }
  return copy ?? record;
}

function visitNested(value: object, schemaName: string): object {
  if (!Array.isArray(value)) return withoutEmpties(value, schemaName);
  let copy: unknown[] | undefined;
  for (const [index, item] of (value as readonly unknown[]).entries()) {
    const after = typeof item === "object" && item !== null ? withoutEmpties(item, schemaName) : item;
    if (after !== item) (copy ??= [...(value as readonly unknown[])])[index] = after;
  }
  return copy ?? value;
}

/**
 * Finds the schemas that contain an affected list at any depth. Each pass adds the parents of the schemas found so far.
 */
function findFieldsToVisit(): ReadonlyMap<string, FieldsToVisit> {
  const affectedSchemas = new Map<string, FieldsToVisit>();
  let previousSize = -1;
  while (previousSize !== affectedSchemas.size) {
    previousSize = affectedSchemas.size;
    for (const [name, schema] of Object.entries(schemas)) {
      const fields = Object.entries(schema.fields).flatMap(([key, field]) =>
        entriesForField(`${name}.${key}`, key, field, affectedSchemas),
      );
      if (fields.length > 0) affectedSchemas.set(name, fields);
    }
  }
  return affectedSchemas;
}

function entriesForField(
  name: string,
  key: string,
  field: Field,
  affectedSchemas: ReadonlyMap<string, FieldsToVisit>,
): FieldsToVisit {
  if (storesEmptyAsNull(name)) return [[key, undefined]];
  const ref = field.type === "array" ? field.items?.ref : field.ref;
  return ref !== undefined && affectedSchemas.has(ref) ? [[key, ref]] : [];
}
