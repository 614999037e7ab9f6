// Follows kube-openapi v1.36 pkg/validation/validate (schema.go, type.go, object_validator.go, slice_validator.go) and apiextensions-apiserver/pkg/apiserver/validation (validation.go, ratcheting.go).
import { goQuote } from "../../../api/go/quote.ts";
import { isEqual } from "../../../api/semantic-equal.ts";
import {
  type FieldError,
  invalid,
  notSupported,
  required,
  tooMany,
  typeInvalid,
} from "../registry/validation/field-error.ts";
import { validateAlternatives } from "./alternatives.ts";
import { oldMemberOf, oldItemOf, type OldValue } from "./old-value.ts";
import { isFormat } from "./formats.ts";
import { inBody, validateNumber, validateString } from "./scalars.ts";
import { memberSchema, type StructuralSchema } from "./structural.ts";
import { verdictWithErrors, VALID, NIL_PATH, mergeVerdicts, type SchemaVerdict } from "./verdict.ts";
import { isRecord } from "../../../foundations/formats/record.ts";

export interface SchemaValidationOptions {
  /** The value before an update. Errors in unchanged values are ignored, which upstream calls ratcheting. */
  readonly before?: OldValue;
  /** The prefix of error paths, such as `status` when only the status is validated. */
  readonly field?: string;
}

/** Validates a value against an OpenAPI schema, with upstream's error messages. */
export function validateAgainstSchema(
  value: unknown,
  schema: StructuralSchema,
  { before, field = "" }: SchemaValidationOptions = {},
): readonly FieldError[] {
  const { problems } = validateWithRatcheting(value, schema, { path: "", before });
  return problems.map((problem) => ({ ...problem, field: fieldBelow(field, problem.field) }));
}

function fieldBelow(field: string, path: string): string {
  const relative = path.replace(/^\./, "");
  if (field === "") return relative === "" ? NIL_PATH : relative;
  return relative === "" || relative === NIL_PATH ? field : `${field}.${relative}`;
}

interface ValueContext {
  readonly path: string;
  readonly before: OldValue | undefined;
}

function validateWithRatcheting(value: unknown, schema: StructuralSchema, context: ValueContext): SchemaVerdict {
  const verdict = validateValue(value, schema, context);
  if (verdict.problems.length === 0 || context.before === undefined || !isEqual(value, context.before.value))
    return verdict;
  return { problems: [], matchCount: verdict.matchCount };
}

/** Validates a value without ratcheting at this level. */
function validateValue(value: unknown, schema: StructuralSchema, context: ValueContext): SchemaVerdict {
  const { path } = context;
  const format = formatOf(schema);
  if (value === null)
    return mergeVerdicts([validateType(value, schema, { path, format }), validateEnum(value, schema, path)]);
  return mergeVerdicts(
    [
      validateType(value, schema, { path, format }),
      validateAlternatives(schema, path, (part) => validateValue(value, part, context)),
      typeof value === "string" ? validateString(value, schema, { path, format }) : VALID,
      typeof value === "number" ? validateNumber(value, schema, { path, format }) : VALID,
      Array.isArray(value) ? validateList(value, schema, context) : VALID,
      validateEnum(value, schema, path),
      isRecord(value) ? validateRecord(value, schema, context) : VALID,
    ],
    // The number of checks that apply, which ranks failed alternatives.
    4 + (typesOf(schema).length > 0 ? 1 : 0) + (format === "" ? 0 : 1),
  );
}

function formatOf({ format, type }: StructuralSchema): string {
  return format !== undefined && isFormat(format, type) ? format : "";
}

function typeOf(value: unknown): string {
  if (value === null) return "null";
  if (Array.isArray(value)) return "array";
  if (typeof value === "number") return Number.isInteger(value) ? "integer" : "number";
  return typeof value === "object" ? "object" : typeof value;
}

interface TypeContext {
  readonly path: string;
  readonly format: string;
}

const TYPE_MATCHES: SchemaVerdict = { problems: [], matchCount: 1 };

function validateType(value: unknown, schema: StructuralSchema, { path, format }: TypeContext): SchemaVerdict {
  const types = typesOf(schema);
  const found = typeOf(value);
  if (types.length === 0 && format === "") return VALID;
  if (value === null && (types.length === 0 || schema.nullable === true)) return TYPE_MATCHES;
  if (types.includes(found) || (found === "integer" && types.includes("number"))) return TYPE_MATCHES;
  if (value === null || format === "") return wrongType(path, types.join(","), found);
  const isText = typeof value === "string" || Array.isArray(value);
  if (!isText) return wrongType(path, format, formatOfNumber(found));
  // The format check decides about a value with a string format.
  const isNumeric = types.includes("number") || types.includes("integer");
  return isNumeric ? wrongType(path, types.join(","), found) : TYPE_MATCHES;
}

function typesOf(schema: StructuralSchema): readonly string[] {
  if (schema["x-kubernetes-int-or-string"] === true) return ["integer", "string"];
  const { type = "" } = schema;
  return type === "" ? [] : [type];
}

/** What Go calls a number of that type. */
function formatOfNumber(type: string): string {
  if (type === "integer") return "int64";
  return type === "number" ? "float64" : "";
}

function wrongType(path: string, expected: string, found: string): SchemaVerdict {
  return verdictWithErrors(typeInvalid(path, found, `${inBody(path)} must be of type ${expected}: ${goQuote(found)}`));
}

function validateEnum(value: unknown, schema: StructuralSchema, path: string): SchemaVerdict {
  const allowed = schema.enum ?? [];
  // A null in the list is never found. Source: basicCommonValidator.
  if (allowed.length === 0 || (value !== null && allowed.some((option) => isEqual(option, value)))) return VALID;
  const texts = allowed.map((option) => (typeof option === "string" ? option : JSON.stringify(option)));
  return verdictWithErrors(notSupported(path, value, texts));
}

function validateList(
  list: readonly unknown[],
  schema: StructuralSchema,
  { path, before }: ValueContext,
): SchemaVerdict {
  const { items, minItems, maxItems } = schema;
  const problems: FieldError[] = [];
  if (minItems !== undefined && list.length < minItems) {
    problems.push(invalid(path, list.length, `${inBody(path)} should have at least ${String(minItems)} items`));
  }
  if (maxItems !== undefined && list.length > maxItems) problems.push(tooMany(path, list.length, maxItems));
  const verdicts =
    items === undefined
      ? []
      : list.map((item, index) =>
          validateWithRatcheting(item, items, {
            path: `${path}[${String(index)}]`,
            before: oldItemOf(before, schema, item),
          }),
        );
  return mergeVerdicts([...verdicts, verdictWithErrors(...problems)], 1);
}

function validateRecord(
  record: Readonly<Record<string, unknown>>,
  schema: StructuralSchema,
  { path, before }: ValueContext,
): SchemaVerdict {
  const verdicts = Object.entries(record).flatMap(([key, value]) => {
    const fieldSchema = memberSchema(schema, key);
    if (fieldSchema === undefined) return [];
    const isNamed = schema.properties !== undefined && Object.hasOwn(schema.properties, key);
    return [
      validateWithRatcheting(value, fieldSchema, {
        path: path === "" && isNamed ? key : `${path}.${key}`,
        before: oldMemberOf(before, key),
      }),
    ];
  });
  const missing = (schema.required ?? []).filter((key) => !Object.hasOwn(record, key) || record[key] === undefined);
  return mergeVerdicts([
    verdictWithErrors(...sizeProblems(record, schema, path)),
    ...verdicts,
    verdictWithErrors(...missing.map((key) => required(`${path}.${key}`))),
  ]);
}

function sizeProblems(
  record: object,
  { minProperties, maxProperties }: StructuralSchema,
  path: string,
): readonly FieldError[] {
  const count = Object.keys(record).length;
  const problems: FieldError[] = [];
  if (minProperties !== undefined && count < minProperties) {
    problems.push(invalid(path, count, `${inBody(path)} should have at least ${String(minProperties)} properties`));
  }
  if (maxProperties !== undefined && count > maxProperties) problems.push(tooMany(path, count, maxProperties));
  return problems;
}
