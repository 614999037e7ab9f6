// Computes, for each schema, which fields Go omits when empty and which it always serializes.
// Follows kubernetes v1.36 sigs.k8s.io/json and the field tags of k8s.io/api.
import { type Field, type Schema, schemaNamed } from "../../../../api/schema.ts";
import { dropsZero, keepsEmpty, omitsEmpty, zeroOf } from "./go-shape.ts";

/** Describes how to decode the fields of one struct. */
export interface DecodePlan {
  /** `Container`. */
  readonly name: string;
  readonly fields: ReadonlyMap<string, FieldPlan>;
  /** The fields that Go serializes even when unset, with their zero values. */
  readonly always: readonly AlwaysSerializedField[];
}

export interface FieldPlan {
  /** `Container.image`. */
  readonly name: string;
  readonly field: Field;
  /** A zero, empty string, list or map is left out. */
  readonly dropsEmpty: boolean;
  readonly isAlwaysSerialized: boolean;
  /** Go serializes the field as `null` when it is unset. */
  readonly isNullable: boolean;
}

export interface AlwaysSerializedField {
  readonly key: string;
  /** For a struct field, the schema whose empty value Go serializes. Other fields use `zero`. */
  readonly record?: string;
  readonly zero: unknown;
}

const plans = new Map<string, DecodePlan>();

export function findDecodePlan(name: string): DecodePlan | undefined {
  const known = plans.get(name);
  if (known !== undefined) return known;
  const schema = schemaNamed(name);
  if (schema !== undefined) plans.set(name, buildPlan(name, schema));
  return plans.get(name);
}

/** Returns the JSON of a struct whose fields are all unset. */
export function emptyRecord(schemaName: string): object {
  const plan = findDecodePlan(schemaName);
  const empty: Record<string, unknown> = {};
  for (const { key, record, zero } of plan?.always ?? [])
    empty[key] = record === undefined ? zero : emptyRecord(record);
  return empty;
}

function buildPlan(name: string, schema: Schema): DecodePlan {
  const fields = new Map<string, FieldPlan>();
  const always: AlwaysSerializedField[] = [];
  for (const [key, field] of Object.entries(schema.fields)) {
    const whenUnset = findZeroValue(`${name}.${key}`, { key, field, schema });
    if (whenUnset !== undefined) always.push(whenUnset);
    const isAlwaysSerialized = whenUnset !== undefined;
    fields.set(key, {
      name: `${name}.${key}`,
      field,
      isAlwaysSerialized,
      isNullable: whenUnset?.zero === null && whenUnset.record === undefined,
      dropsEmpty: !isAlwaysSerialized && dropsEmpty(`${name}.${key}`, field),
    });
  }
  return { name, fields, always };
}

function dropsEmpty(name: string, field: Field): boolean {
  switch (field.type) {
    case "integer":
    case "number":
    case "boolean":
      return dropsZero(name);
    case "string":
    case "array":
      return !keepsEmpty(name);
    case "map":
      return true;
    default:
      return false;
  }
}

interface SchemaField {
  readonly key: string;
  readonly field: Field;
  readonly schema: Schema;
}

/** Returns the value that Go serializes for an unset field, or undefined if Go omits the field. */
function findZeroValue(name: string, { key, field, schema }: SchemaField): AlwaysSerializedField | undefined {
  if (schema.kind !== undefined && (key === "apiVersion" || key === "kind")) return undefined;
  if (omitsEmpty(name)) return undefined;
  const zero = zeroOf(name);
  if (zero !== undefined) return { key, zero };
  if (field.default !== undefined) return zeroFromSchemaDefault(name, key, field);
  const isRequired = schema.required?.includes(key) === true;
  if (!isRequired) return undefined;
  if (field.type === "int-or-string") return { key, zero: 0 };
  const isNullable = field.type === "object" || field.type === "array" || field.type === "map" || field.type === "time";
  return isNullable ? { key, zero: null } : undefined;
}

function zeroFromSchemaDefault(name: string, key: string, field: Field): AlwaysSerializedField | undefined {
  if (dropsZero(name)) return undefined;
  if (field.type === "object" && field.ref !== undefined) return { key, record: field.ref, zero: null };
  const isZero = field.default === "" || field.default === 0 || field.default === false;
  return isZero ? { key, zero: field.default } : undefined;
}
