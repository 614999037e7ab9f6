// After kubernetes v1.36 apiextensions-apiserver/pkg/apiserver/schema/listtype/validation.go: a set holds an item once, a map a key once.
import { duplicate, type FieldError, invalid } from "../registry/field-error.ts";
import type { StructuralSchema } from "./structural.ts";
import { isRecord } from "../../formats/record.ts";

/** Items that a list of their type must not hold twice. */
export function repeatedItems(value: unknown, schema: StructuralSchema, path = ""): readonly FieldError[] {
  if (Array.isArray(value)) return [...repeatedIn(value, schema, path), ...itemsOf(value, schema, path)];
  if (!isRecord(value)) return [];
  const { properties = {}, additionalProperties } = schema;
  return Object.entries(value).flatMap(([key, member]) => {
    const named = Object.hasOwn(properties, key) ? properties[key] : undefined;
    const below = path === "" ? key : `${path}.${key}`;
    return [
      ...(typeof additionalProperties === "object"
        ? repeatedItems(member, additionalProperties, `${path}[${key}]`)
        : []),
      ...(named === undefined ? [] : repeatedItems(member, named, below)),
    ];
  });
}

function itemsOf(list: readonly unknown[], { items }: StructuralSchema, path: string): readonly FieldError[] {
  return items === undefined
    ? []
    : list.flatMap((item, index) => repeatedItems(item, items, `${path}[${String(index)}]`));
}

function repeatedIn(list: readonly unknown[], schema: StructuralSchema, path: string): readonly FieldError[] {
  const type = schema["x-kubernetes-list-type"];
  if (type === "set") return secondOnes(list).map((index) => duplicate(`${path}[${String(index)}]`, list[index]));
  if (type !== "map") return [];
  const strange = list.findIndex((item) => item !== null && !isRecord(item));
  if (strange >= 0) {
    return [invalid(`${path}[${String(strange)}]`, list[strange], "must be an object for an array of list-type map")];
  }
  const keys = list.map((item) => keyOf(item, schema["x-kubernetes-list-map-keys"] ?? []));
  return secondOnes(keys).map((index) => duplicate(`${path}[${String(index)}]`, keys[index]));
}

function keyOf(item: unknown, names: readonly string[]): Readonly<Record<string, unknown>> {
  const record = isRecord(item) ? item : {};
  return Object.fromEntries(
    names.toSorted().flatMap((name) => (record[name] === undefined ? [] : [[name, record[name]]])),
  );
}

/** Where a value stands for the second time; its third place is not told. */
function secondOnes(values: readonly unknown[]): readonly number[] {
  const seen = new Map<string, number>();
  return values.flatMap((value, index) => {
    const text = JSON.stringify(value);
    const times = (seen.get(text) ?? 0) + 1;
    seen.set(text, times);
    return times === 2 ? [index] : [];
  });
}
