// Follows kubernetes v1.36 apiextensions-apiserver/pkg/apiserver/schema/listtype/validation.go: a set holds an item once, a map a key once.
import { duplicate, type FieldError, invalid } from "../registry/validation/field-error.ts";
import type { StructuralSchema } from "./structural.ts";
import { isRecord } from "../../../foundations/formats/record.ts";

/** Reports duplicate items in set-type lists and duplicate keys in map-type lists, recursively. */
export function listTypeErrors(value: unknown, schema: StructuralSchema, path = ""): readonly FieldError[] {
  if (Array.isArray(value)) return [...duplicateErrors(value, schema, path), ...nestedErrors(value, schema, path)];
  if (!isRecord(value)) return [];
  const { properties = {}, additionalProperties } = schema;
  return Object.entries(value).flatMap(([key, member]) => {
    const propertySchema = Object.hasOwn(properties, key) ? properties[key] : undefined;
    const memberPath = path === "" ? key : `${path}.${key}`;
    return [
      ...(typeof additionalProperties === "object"
        ? listTypeErrors(member, additionalProperties, `${path}[${key}]`)
        : []),
      ...(propertySchema === undefined ? [] : listTypeErrors(member, propertySchema, memberPath)),
    ];
  });
}

function nestedErrors(list: readonly unknown[], { items }: StructuralSchema, path: string): readonly FieldError[] {
  return items === undefined
    ? []
    : list.flatMap((item, index) => listTypeErrors(item, items, `${path}[${String(index)}]`));
}

function duplicateErrors(list: readonly unknown[], schema: StructuralSchema, path: string): readonly FieldError[] {
  const type = schema["x-kubernetes-list-type"];
  if (type === "set") return duplicateIndexes(list).map((index) => duplicate(`${path}[${String(index)}]`, list[index]));
  if (type !== "map") return [];
  const nonRecordIndex = list.findIndex((item) => item !== null && !isRecord(item));
  if (nonRecordIndex >= 0) {
    return [
      invalid(
        `${path}[${String(nonRecordIndex)}]`,
        list[nonRecordIndex],
        "must be an object for an array of list-type map",
      ),
    ];
  }
  const keys = list.map((item) => keyOf(item, schema["x-kubernetes-list-map-keys"] ?? []));
  return duplicateIndexes(keys).map((index) => duplicate(`${path}[${String(index)}]`, keys[index]));
}

function keyOf(item: unknown, names: readonly string[]): Readonly<Record<string, unknown>> {
  const record = isRecord(item) ? item : {};
  return Object.fromEntries(
    names.toSorted().flatMap((name) => (record[name] === undefined ? [] : [[name, record[name]]])),
  );
}

/** Returns the index of each value's second occurrence. Later ones are not reported. */
function duplicateIndexes(values: readonly unknown[]): readonly number[] {
  const seen = new Map<string, number>();
  return values.flatMap((value, index) => {
    const text = JSON.stringify(value);
    const times = (seen.get(text) ?? 0) + 1;
    seen.set(text, times);
    return times === 2 ? [index] : [];
  });
}
