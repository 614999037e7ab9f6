// Decodes a request body into the canonical form of its Go type. Duplicate keys are reported earlier, by the text
// parser.
// Follows kubernetes v1.36 sigs.k8s.io/json and apimachinery/pkg/runtime/serializer/json/json.go.
import { formatQuantity, parseQuantity, type Quantity } from "../../../../api/quantity.ts";
import { setOwn } from "../../../../api/own-member.ts";
import type { Field } from "../../../../api/schema.ts";
import { isInteger } from "./go-number.ts";
import { diagnose } from "./diagnose.ts";
import { base64ErrorOffset } from "../../../../foundations/formats/encoding/base64.ts";
import { emptyRecord, type FieldPlan, type DecodePlan, findDecodePlan } from "./decode-plan.ts";
import { readMicroTime, readTime } from "../time-text.ts";
import { isRecord } from "../../../../foundations/formats/record.ts";

/**
 * `value` is the object as Go would serialize it: empty fields are omitted, mandatory ones are present, and quantities
 * and times are canonical. It is the input itself if nothing changed.
 */
export type BodyDecodeResult =
  | { readonly kind: "decoded"; readonly value: object; readonly unknown: readonly string[] }
  | { readonly kind: "failed"; readonly message: string };

/**
 * Decodes a body with the named schema. Parts that it shares with `previous`, an already decoded object, are skipped.
 * Unknown fields are dropped, and listed in `unknown` (`unknown field "spec.foo"`) in the body's order. A type mismatch
 * fails with Go's message. This pass only detects errors, and the slower `diagnose` describes them.
 */
export function decode(body: unknown, schemaName: string, previous?: object): BodyDecodeResult {
  const plan = findDecodePlan(schemaName);
  if (plan === undefined) return { kind: "failed", message: `no kind is registered for the type v1.${schemaName}` };
  const state: State = { hasErrors: false };
  const value = readRecord(body, plan, state, previous);
  if (!state.hasErrors) return { kind: "decoded", value: value as object, unknown: [] };
  const { failure, unknown } = diagnose(body, plan);
  if (failure !== undefined) return { kind: "failed", message: failure };
  return { kind: "decoded", value: value as object, unknown };
}

interface State {
  hasErrors: boolean;
}

type Fields = Readonly<Record<string, unknown>>;

function readRecord(value: unknown, plan: DecodePlan, state: State, previous: unknown): unknown {
  if (value === previous && previous !== undefined) return value;
  if (!isRecord(value)) return flagUnlessValid(value, false, state);
  const old = isRecord(previous) ? previous : undefined;
  let copy: Record<string, unknown> | undefined;
  for (const key in value) {
    const fieldPlan = plan.fields.get(key);
    if (fieldPlan === undefined) state.hasErrors = true;
    const before = value[key];
    const after = fieldPlan === undefined ? undefined : readField(before, fieldPlan, state, old?.[key]);
    if (after === before && after !== undefined) continue;
    copy ??= { ...value };
    if (after === undefined) copy = without(copy, key);
    else copy[key] = after;
  }
  return withMandatoryFields(value, copy, plan);
}

/** Copies instead of using `delete`, which would make the object permanently slow in V8. */
function without(record: Fields, name: string): Record<string, unknown> {
  const { [name]: _, ...rest } = record;
  return rest;
}

function withMandatoryFields(value: Fields, changed: Record<string, unknown> | undefined, plan: DecodePlan): unknown {
  let copy = changed;
  for (const { key, record, zero } of plan.always) {
    if ((copy ?? value)[key] !== undefined) continue;
    copy ??= { ...value };
    copy[key] = record === undefined ? zero : emptyRecord(record);
  }
  return copy ?? value;
}

/** Returns undefined to omit the field. */
function readField(value: unknown, fieldPlan: FieldPlan, state: State, previous: unknown): unknown {
  if (value === null || value === undefined) return fieldPlan.isNullable ? value : undefined;
  const read = readValue(value, fieldPlan.field, state, previous);
  return fieldPlan.dropsEmpty && isEmpty(read) ? undefined : read;
}

function isEmpty(value: unknown): boolean {
  if (value === "" || value === 0 || value === false) return true;
  if (typeof value !== "object" || value === null) return false;
  if (Array.isArray(value)) return value.length === 0;
  for (const _ in value) return false;
  return true;
}

function readValue(value: unknown, field: Field, state: State, previous: unknown): unknown {
  switch (field.type) {
    case "string":
      return readText(value, field, state);
    case "integer":
      return flagUnlessValid(value, isInteger(value, field.format), state);
    case "number":
      return flagUnlessValid(value, typeof value === "number", state);
    case "boolean":
      return flagUnlessValid(value, typeof value === "boolean", state);
    case "object":
      return readObject(value, field, state, previous);
    case "array":
      return readList(value, field, state, previous);
    case "map":
      return readMap(value, field, state, previous);
    default:
      return readScalar(value, field, state);
  }
}

function readScalar(value: unknown, field: Field, state: State): unknown {
  switch (field.type) {
    case "quantity":
      return readQuantity(value, state);
    case "int-or-string":
      return flagUnlessValid(value, typeof value === "string" || isInteger(value, "int32"), state);
    case "time":
      return readBy(readTime, value, state);
    case "micro-time":
      return readBy(readMicroTime, value, state);
    default:
      return value;
  }
}

function flagUnlessValid(value: unknown, isValid: boolean, state: State): unknown {
  if (!isValid) state.hasErrors = true;
  return value;
}

function readText(value: unknown, field: Field, state: State): unknown {
  if (typeof value !== "string") return flagUnlessValid(value, false, state);
  if (field.format !== "byte") return value;
  // Line breaks in base64 are ignored and dropped.
  return flagUnlessValid(value.replaceAll(/[\r\n]/g, ""), base64ErrorOffset(value) === undefined, state);
}

function readQuantity(value: unknown, state: State): unknown {
  if (typeof value !== "string" && typeof value !== "number") return flagUnlessValid(value, false, state);
  const text = String(value).trim();
  const quantity: Quantity | string = parseQuantity(text);
  if (typeof quantity === "string") return flagUnlessValid(value, false, state);
  return formatQuantity(quantity);
}

function readBy(read: (text: string) => string | undefined, value: unknown, state: State): unknown {
  const text = typeof value === "string" ? read(value) : undefined;
  return text === undefined ? flagUnlessValid(value, false, state) : text;
}

function readObject(value: unknown, field: Field, state: State, previous: unknown): unknown {
  const plan = field.ref === undefined ? undefined : findDecodePlan(field.ref);
  return plan === undefined ? value : readRecord(value, plan, state, previous);
}

function readList(value: unknown, field: Field, state: State, previous: unknown): unknown {
  if (value === previous && previous !== undefined) return value;
  if (!Array.isArray(value)) return flagUnlessValid(value, false, state);
  const { items } = field;
  if (items === undefined) return value;
  const old: readonly unknown[] | undefined = Array.isArray(previous) ? previous : undefined;
  let copy: unknown[] | undefined;
  for (let index = 0; index < value.length; index++) {
    const before: unknown = value[index];
    const after = before === null ? zeroElement(items) : readValue(before, items, state, old?.[index]);
    if (after === before) continue;
    copy ??= [...(value as readonly unknown[])];
    copy[index] = after;
  }
  return copy ?? value;
}

function readMap(value: unknown, field: Field, state: State, previous: unknown): unknown {
  if (value === previous && previous !== undefined) return value;
  if (!isRecord(value)) return flagUnlessValid(value, false, state);
  const { items } = field;
  if (items === undefined) return value;
  let copy: Record<string, unknown> | undefined;
  for (const key in value) {
    const before = value[key];
    const after = before === null ? zeroElement(items) : readValue(before, items, state, undefined);
    if (after === before) continue;
    copy ??= { ...value };
    setOwn(copy, key, after);
  }
  return copy ?? value;
}

/** The zero value that Go uses for a null in a list or map. */
function zeroElement(items: Field): unknown {
  switch (items.type) {
    case "string":
      return "";
    case "integer":
    case "number":
    case "int-or-string":
      return 0;
    case "quantity":
      return "0";
    case "boolean":
      return false;
    case "object":
      return items.ref === undefined ? {} : emptyRecord(items.ref);
    default:
      return null;
  }
}
