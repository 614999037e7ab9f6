// After kubernetes v1.36 apiextensions-apiserver/pkg/apis/apiextensions/validation/validation.go.
import type { JSONSchemaProps } from "../../../../api/generated/types.ts";
import { goJson } from "../../../../api/go/quote.ts";
import { validateAgainstSchema } from "../../custom/check.ts";
import { prune, type StructuralSchema } from "../../custom/structural.ts";
import { type FieldError, forbidden, invalid, notSupported, printed } from "../validation/field-error.ts";
import type { Errors } from "../validation/rules.ts";
import { compileSchemaRules, validateSchemaRules } from "./cel-rules.ts";
import { validateListType, validateMapType } from "./list-type-rules.ts";
import { fieldsOf, printSchema } from "./print-schema.ts";
import { countBelow, type RuleCostTotal, totalErrors } from "./rule-cost.ts";
import { combinatorSubschemas, propertiesOf, schemaIn } from "./schema-parts.ts";
import { isConvertibleToStructural, structuralErrors } from "./structural-rules.ts";

const TYPES: readonly string[] = ["array", "boolean", "integer", "number", "object", "string"];

/** Validates that an `openAPIV3Schema` uses only supported keywords and is structural. */
export function validateSchema(schema: JSONSchemaProps, path: string, hasStatus: boolean): readonly FieldError[] {
  const errors: Errors = [];
  if (hasStatus) validateRoot(schema, path, errors);
  if (schema.nullable === true) errors.push(forbidden(`${path}.nullable`, "nullable cannot be true at the root"));
  const shape = isConvertibleToStructural(schema) ? shapeErrors(schema, path) : undefined;
  errors.push(...(shape ?? []));
  const tally: RuleCostTotal = { sum: 0, expensive: [] };
  const hasRules = shape?.length === 0;
  const context = { isRoot: true, hasRules, isMeta: false, noDefault: "", uncorrelated: "", count: 1, tally };
  const { schemaErrors, ruleErrors } = validateProps(schema, path, context);
  return [...errors, ...schemaErrors, ...ruleErrors, ...totalErrors(tally, path)];
}

function shapeErrors(schema: JSONSchemaProps, path: string): readonly FieldError[] {
  const structural = structuralErrors(schema, path);
  return structural.length > 0 ? structural : defaultErrors(schema, path);
}

/** A default must satisfy its own schema. Source: pkg/apiserver/schema/defaulting/validation.go. */
function defaultErrors(schema: JSONSchemaProps, path: string): readonly FieldError[] {
  const items = schemaIn(schema.items);
  return [
    ...ownDefaultErrors(schema, `${path}.default`),
    ...(items === undefined ? [] : defaultErrors(items, `${path}.items`)),
    ...propertiesOf(schema).flatMap(([name, part]) => defaultErrors(part, `${path}.properties[${name}]`)),
  ];
}

function ownDefaultErrors(schema: JSONSchemaProps, field: string): readonly FieldError[] {
  const value: unknown = schema.default;
  if (value === undefined || value === null) return [];
  const structural = schema as StructuralSchema;
  const isPruned = prune(value, structural, { path: "", unknown: [] }) === value;
  const unknown = isPruned ? [] : [invalid(field, value, "must not have unknown fields")];
  return [...unknown, ...validateAgainstSchema(value, structural, { field })];
}

/** Source: allowedFieldsAtRootSchema. */
const ALLOWED_ROOT_FIELDS: readonly string[] =
  "Description Type Format Title Maximum ExclusiveMaximum Minimum ExclusiveMinimum MaxLength MinLength Pattern MaxItems MinItems UniqueItems MultipleOf Required Items Properties ExternalDocs Example XPreserveUnknownFields XValidations".split(
    " ",
  );

/** The status subresource is validated only against `properties.status`, so no other root keyword may constrain it. */
function validateRoot(schema: JSONSchemaProps, path: string, errors: Errors): void {
  const { type = "" } = schema;
  for (const field of fieldsOf(schema)) {
    if (field === "Type" && type !== "object") {
      const detail =
        'only "object" is allowed as the type at the root of the schema if the status subresource is enabled';
      return void errors.push(invalid(`${path}.type`, type, detail));
    }
    if (ALLOWED_ROOT_FIELDS.includes(field)) continue;
    const detail = `only [${ALLOWED_ROOT_FIELDS.join(" ")}] fields are allowed at the root of the schema if the status subresource is enabled`;
    return void errors.push(invalid(path, printed(goJson(printSchema(schema))), detail));
  }
}

interface Context {
  readonly isRoot: boolean;
  /** Whether to compile CEL rules: only in a structural schema, and not under allOf, anyOf, oneOf or not. */
  readonly hasRules: boolean;
  /** In the metadata, kind or apiVersion of an object. */
  readonly isMeta: boolean;
  /** The reason why a default is forbidden here, or "" if it is allowed. */
  readonly noDefault: string;
  /** The outermost path whose children cannot be matched with their old values, or "" if there is none. */
  readonly uncorrelated: string;
  /** The most values that can have this schema, or undefined if unbounded. */
  readonly count: number | undefined;
  readonly tally: RuleCostTotal;
}

interface SchemaErrors {
  readonly schemaErrors: Errors;
  readonly ruleErrors: Errors;
}

const META: ReadonlySet<string> = new Set(["metadata", "kind", "apiVersion"]);

function validateProps(schema: JSONSchemaProps, path: string, context: Context): SchemaErrors {
  const schemaErrors: Errors = [];
  const ruleErrors: Errors = [];
  const count = countBelow(schema, context.count);
  const validateChild = (part: JSONSchemaProps | undefined, at: string, change: Partial<Context>): void => {
    if (part === undefined) return;
    const childErrors = validateProps(part, at, { ...context, isRoot: false, count, ...change });
    schemaErrors.push(...childErrors.schemaErrors);
    ruleErrors.push(...childErrors.ruleErrors);
  };
  validateUnsupported(schema, path, context, schemaErrors);
  const noDefault = context.isMeta ? "inside additionalProperties applying to object metadata" : context.noDefault;
  validateChild(schemaIn(schema.additionalProperties), `${path}.additionalProperties`, { noDefault });
  for (const [name, part] of propertiesOf(schema)) {
    validateChild(part, `${path}.properties[${name}]`, propertyContext(schema, { name, path }, context));
  }
  for (const [at, part] of combinatorSubschemas(schema, path, ["not", "allOf", "oneOf", "anyOf"]))
    validateChild(part, at, { hasRules: false });
  const isMap = schema["x-kubernetes-list-type"] === "map";
  validateChild(schemaIn(schema.items), `${path}.items`, isMap ? {} : { uncorrelated: context.uncorrelated || path });
  if (schema["x-kubernetes-preserve-unknown-fields"] === false) {
    schemaErrors.push(invalid(`${path}.x-kubernetes-preserve-unknown-fields`, false, "must be true or undefined"));
  }
  validateMapType(schema, path, schemaErrors);
  validateListType(schema, path, schemaErrors);
  validateSchemaRules(schema, path, schemaErrors);
  if (schemaErrors.length === 0 && context.hasRules)
    compileSchemaRules(schema, { path, ...context, errors: ruleErrors });
  return { schemaErrors, ruleErrors };
}

function propertyContext(
  schema: JSONSchemaProps,
  { name, path }: { readonly name: string; readonly path: string },
  { isRoot, uncorrelated }: Context,
): Partial<Context> {
  const isAtomic = schema["x-kubernetes-map-type"] === "atomic";
  const isMeta = (isRoot || schema["x-kubernetes-embedded-resource"] === true) && META.has(name);
  return {
    ...(isAtomic ? { uncorrelated: uncorrelated || path } : {}),
    ...(isMeta ? { isMeta } : {}),
    ...(isMeta && isRoot ? { noDefault: `in top-level ${name}` } : {}),
  };
}

const UNSUPPORTED = ["id", "additionalItems", "patternProperties", "definitions", "dependencies", "$ref"] as const;

function validateUnsupported(schema: JSONSchemaProps, path: string, context: Context, errors: Errors): void {
  const { type = "" } = schema;
  if (type !== "" && !TYPES.includes(type)) errors.push(notSupported(`${path}.type`, type, TYPES));
  if (schema.default !== undefined && context.noDefault !== "")
    errors.push(forbidden(`${path}.default`, `must not be set ${context.noDefault}`));
  for (const key of UNSUPPORTED)
    if (schema[key] !== undefined) errors.push(forbidden(`${path}.${key}`, `${key} is not supported`));
  if (type === "null")
    errors.push(forbidden(`${path}.type`, "type cannot be set to null, use nullable as an alternative"));
  if (Array.isArray(schema.items))
    errors.push(forbidden(`${path}.items`, "items must be a schema object and not an array"));
  if (context.isMeta && schema["x-kubernetes-embedded-resource"] === true)
    errors.push(forbidden(`${path}.x-kubernetes-embedded-resource`, "must not be used inside of resource meta"));
  if (schema.uniqueItems === true) {
    const detail = "uniqueItems cannot be set to true since the runtime complexity becomes quadratic";
    errors.push(forbidden(`${path}.uniqueItems`, detail));
  }
  const rest = schema.additionalProperties;
  if (rest !== undefined && rest !== true && propertiesOf(schema).length > 0)
    errors.push(forbidden(`${path}.additionalProperties`, "additionalProperties and properties are mutual exclusive"));
}
