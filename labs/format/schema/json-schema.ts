import type { LabFieldError, YamlFieldPath } from "../source.ts";
import { labFormatText } from "../text/catalog.ts";

/** The part of JSON Schema that describes the YAML files of a lab. */
export interface Schema {
  /** Any value is allowed without it. */
  readonly type?: TypeName;
  /** Alternatives of different types. */
  readonly anyOf?: readonly Schema[];
  readonly description?: string;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
  readonly additionalProperties?: false | Schema;
  readonly maxProperties?: number;
  /** Exactly one of these fields must be present. */
  readonly oneOf?: readonly { readonly required: readonly [string] }[];
  readonly items?: Schema;
  readonly minItems?: number;
  readonly maxItems?: number;
  readonly enum?: readonly string[];
  readonly pattern?: string;
  /** Shown when the pattern does not match. */
  readonly examples?: readonly string[];
  readonly minimum?: number;
  readonly maximum?: number;
}

type TypeName = "object" | "array" | "string" | "integer" | "number" | "boolean";

const TYPE_NAMES: Readonly<Record<TypeName, string>> = {
  object: labFormatText.aMapping(),
  array: labFormatText.aList(),
  string: labFormatText.aString(),
  integer: labFormatText.aWholeNumber(),
  number: labFormatText.aNumber(),
  boolean: labFormatText.aBoolean(),
};

/** Returns an error for each part of a value that the schema does not allow. */
export function validateSchema(value: unknown, schema: Schema, path: YamlFieldPath = []): readonly LabFieldError[] {
  const errorUnless = (isRight: boolean, expected: string): readonly LabFieldError[] =>
    isRight ? [] : [{ path, message: labFormatText.mismatch({ expected, found: describeValue(value) }) }];
  if (schema.anyOf !== undefined) return validateAlternatives(value, schema.anyOf, path);
  if (schema.type === undefined) return [];
  if (!hasType(value, schema)) return errorUnless(false, TYPE_NAMES[schema.type]);
  if (typeof value === "number") {
    const { minimum = value, maximum = value } = schema;
    return errorUnless(value >= minimum && value <= maximum, labFormatText.aNumberBetween({ minimum, maximum }));
  }
  if (typeof value === "string") {
    if (schema.enum !== undefined)
      return errorUnless(schema.enum.includes(value), labFormatText.oneOf({ values: schema.enum }));
    const example =
      schema.examples === undefined
        ? labFormatText.someText()
        : labFormatText.aValueSuchAs({ examples: joinWithOr(schema.examples) });
    return errorUnless(new RegExp(schema.pattern ?? "").test(value), example);
  }
  if (Array.isArray(value)) return validateList(value, schema, path);
  return typeof value === "object" && value !== null ? validateMapping(Object.entries(value), schema, path) : [];
}

function validateAlternatives(
  value: unknown,
  alternatives: readonly Schema[],
  path: YamlFieldPath,
): readonly LabFieldError[] {
  const matching = alternatives.find((alternative) => hasType(value, alternative));
  if (matching !== undefined) return validateSchema(value, matching, path);
  const names = alternatives.flatMap(({ type }) => (type === undefined ? [] : [TYPE_NAMES[type]]));
  return [{ path, message: labFormatText.mismatch({ expected: joinWithOr(names), found: describeValue(value) }) }];
}

function validateList(list: readonly unknown[], schema: Schema, path: YamlFieldPath): readonly LabFieldError[] {
  const { items, minItems = 0, maxItems = list.length } = schema;
  if (list.length < minItems || list.length > maxItems)
    return [{ path, message: labFormatText.itemCount({ minItems, maxItems, found: list.length }) }];
  return items === undefined ? [] : list.flatMap((item, index) => validateSchema(item, items, [...path, index]));
}

function validateMapping(
  entries: readonly (readonly [string, unknown])[],
  schema: Schema,
  path: YamlFieldPath,
): readonly LabFieldError[] {
  const { properties = {}, required = [], additionalProperties = false, oneOf, maxProperties = Infinity } = schema;
  if (entries.length > maxProperties)
    return [{ path, message: labFormatText.fieldCount({ maxProperties, found: entries.length }) }];
  const has = (name: string): boolean => entries.some(([key]) => key === name);
  const fieldErrors = entries.flatMap(([key, value]) => {
    const fieldSchema = Object.hasOwn(properties, key) ? properties[key] : additionalProperties;
    if (fieldSchema !== undefined && fieldSchema !== false) return validateSchema(value, fieldSchema, [...path, key]);
    return [{ path: [...path, key], message: labFormatText.unknownField({ fields: Object.keys(properties) }) }];
  });
  const missing = required.filter((name) => !has(name)).map((name) => labFormatText.required({ field: name }));
  const choices = oneOf?.flatMap((choice) => choice.required) ?? [];
  if (oneOf !== undefined && choices.filter(has).length !== 1)
    missing.push(labFormatText.exactlyOneField({ fields: choices }));
  return [...fieldErrors, ...missing.map((message) => ({ path, message }))];
}

function hasType(value: unknown, { type }: Schema): boolean {
  if (type === "integer") return Number.isInteger(value);
  return value !== null && type === (Array.isArray(value) ? "array" : typeof value);
}

function joinWithOr([one = "", ...rest]: readonly string[]): string {
  return rest.length === 0 ? one : labFormatText.either({ one, other: joinWithOr(rest) });
}

function describeValue(value: unknown): string {
  if (value === null || value === undefined) return labFormatText.nothing();
  if (typeof value === "object") return Array.isArray(value) ? labFormatText.aList() : labFormatText.aMapping();
  return JSON.stringify(value).slice(0, 80);
}
