// After kubernetes v1.36 apiserver/pkg/cel/common/values.go: how the rules of a schema see a value.
import { base64Bytes } from "../../formats/encoding/base64.ts";
import { setOwn } from "../../api/own-member.ts";
import { isEqual } from "../../api/semantic-equal.ts";
import { cel } from "../cel/cel.ts";
import { celNames } from "../cel/names.ts";
import { memberSchema, type StructuralSchema } from "./structural.ts";
import { isRecord } from "../../formats/record.ts";

/** The value with the types of its schema, and with the names of fields that CEL can write. */
export function typedValue(value: unknown, schema: StructuralSchema | undefined): unknown {
  if (schema === undefined || value === null) return cel.toCel(value);
  if (Array.isArray(value)) return value.map((item: unknown) => typedValue(item, schema.items));
  if (typeof value === "string") return typedText(value, schema.format);
  if (typeof value === "number" && schema.type === "number") return value;
  if (!isRecord(value)) return cel.toCel(value);
  const typed: Record<string, unknown> = {};
  for (const [key, member] of Object.entries(value)) {
    const inside = typedValue(member, memberSchema(schema, key));
    for (const name of typeof schema.additionalProperties === "object" ? [key] : celNames(key))
      setOwn(typed, name, inside);
  }
  return typed;
}

function typedText(text: string, format = ""): unknown {
  switch (format) {
    case "byte":
      return Uint8Array.from(base64Bytes(text));
    case "date":
      return converted("timestamp(text)", `${text}T00:00:00Z`);
    case "date-time":
      return converted("timestamp(text)", text);
    case "duration":
      return converted("duration(text)", text);
    default:
      return text;
  }
}

function converted(expression: string, text: string): unknown {
  const outcome = cel.evaluate(expression, { text });
  return outcome.kind === "value" ? outcome.value : text;
}

/** The old value with sets and maps in the order of the new ones: their order does not count when they are compared. */
export function inOrderOf(value: unknown, old: unknown, schema: StructuralSchema | undefined): unknown {
  if (schema === undefined) return old;
  if (Array.isArray(value) && Array.isArray(old)) {
    const type = schema["x-kubernetes-list-type"] ?? "atomic";
    if (type === "atomic") return old;
    const known = value.flatMap((item: unknown) => old.filter((one: unknown) => isSame(one, item, schema)).slice(0, 1));
    return [...known, ...old.filter((one: unknown) => !known.includes(one))];
  }
  if (!isRecord(value) || !isRecord(old)) return old;
  const ordered: Record<string, unknown> = {};
  for (const [key, member] of Object.entries(old))
    setOwn(ordered, key, inOrderOf(value[key], member, memberSchema(schema, key)));
  return ordered;
}

function isSame(one: unknown, other: unknown, { "x-kubernetes-list-map-keys": keys = [] }: StructuralSchema): boolean {
  if (keys.length === 0 || !isRecord(one) || !isRecord(other)) return isEqual(one, other);
  return keys.every((key) => isEqual(one[key], other[key]));
}
