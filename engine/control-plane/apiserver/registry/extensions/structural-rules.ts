// After kubernetes v1.36 apiextensions-apiserver/pkg/apiserver/schema/{convert,validation,complete}.go.
import type { JSONSchemaProps } from "../../../../api/generated/types.ts";
import { isEqual } from "../../../../api/semantic-equal.ts";
import { goRegexp } from "../../../../foundations/formats/regexp/go-regexp.ts";
import { errorText, type FieldError, forbidden, invalid, required } from "../validation/field-error.ts";
import type { Errors } from "../validation/rules.ts";
import { combinatorSubschemas, propertiesOf, schemaIn } from "./schema-parts.ts";

type Level = "root" | "item" | "field";

const emptyType: Readonly<Record<Level, string>> = {
  root: "must not be empty at the root",
  item: "must not be empty for specified array items",
  field: "must not be empty for specified object fields",
};

const UNSUPPORTED = [
  "id",
  "$schema",
  "$ref",
  "patternProperties",
  "dependencies",
  "additionalItems",
  "definitions",
] as const;

/** Whether the schema can be converted to a structural one. Unsupported keywords are reported separately. */
export function isConvertibleToStructural(schema: JSONSchemaProps): boolean {
  if (UNSUPPORTED.some((key) => schema[key] !== undefined) || Array.isArray(schema.items)) return false;
  const parts = [schemaIn(schema.items), schemaIn(schema.additionalProperties)];
  const below = [...propertiesOf(schema), ...combinatorSubschemas(schema, "", ["allOf", "anyOf", "oneOf", "not"])];
  return (
    parts.every((part) => part === undefined || isConvertibleToStructural(part)) &&
    below.every(([, part]) => isConvertibleToStructural(part))
  );
}

/** Returns the reasons why a schema is not structural, sorted by message. */
export function structuralErrors(schema: JSONSchemaProps, path: string): readonly FieldError[] {
  const errors: Errors = [];
  validateStructure(schema, "root", path, errors);
  validateCompleteness(schema, schema, { path, nestedPath: path, errors });
  return errors
    .map((error) => ({ error, text: errorText(error) }))
    .toSorted((one, other) => (one.text < other.text ? -1 : one.text > other.text ? 1 : 0))
    .map(({ error }) => error);
}

function validateStructure(schema: JSONSchemaProps, level: Level, path: string, errors: Errors): void {
  const items = schemaIn(schema.items);
  const rest = schemaIn(schema.additionalProperties);
  if (schema.type === "array" && items === undefined) errors.push(required(`${path}.items`, "must be specified"));
  if (items !== undefined) validateStructure(items, "item", `${path}.items`, errors);
  for (const [name, part] of propertiesOf(schema))
    validateStructure(part, "field", `${path}.properties[${name}]`, errors);
  if (schema.additionalProperties !== undefined && level === "root")
    errors.push(forbidden(`${path}.additionalProperties`, "must not be used at the root"));
  if (rest !== undefined) validateStructure(rest, "field", `${path}.additionalProperties`, errors);
  validateExtensions(schema, path, errors);
  validateValues(
    schema,
    path,
    { skipsAnyOf: isIntOrString(schema), skipsFirst: isIntOrString(schema.allOf?.[0]) },
    errors,
  );
  validateType(schema, level, path, errors);
  validateMetaFields(schema, level, path, errors);
}

function validateExtensions(schema: JSONSchemaProps, path: string, errors: Errors): void {
  if (schema["x-kubernetes-int-or-string"] !== true) return;
  for (const key of ["x-kubernetes-preserve-unknown-fields", "x-kubernetes-embedded-resource"] as const) {
    if (schema[key] === true)
      errors.push(invalid(`${path}.${key}`, true, "must be false if x-kubernetes-int-or-string is true"));
  }
}

function validateType(schema: JSONSchemaProps, level: Level, path: string, errors: Errors): void {
  const { type = "" } = schema;
  const isTypeOptional =
    schema["x-kubernetes-preserve-unknown-fields"] === true || schema["x-kubernetes-int-or-string"] === true;
  if (schema["x-kubernetes-embedded-resource"] === true) validateEmbedded(schema, path, errors);
  else if (type === "" && !isTypeOptional) errors.push(required(`${path}.type`, emptyType[level]));
  if (level === "root" && type !== "" && type !== "object")
    errors.push(invalid(`${path}.type`, type, "must be object at the root"));
}

function validateEmbedded(schema: JSONSchemaProps, path: string, errors: Errors): void {
  const { type = "" } = schema;
  const embeddedIs = "x-kubernetes-embedded-resource is";
  if (type === "") errors.push(required(`${path}.type`, `must be object if ${embeddedIs} true`));
  else if (type !== "object") errors.push(invalid(`${path}.type`, type, `must be object if ${embeddedIs} true`));
  if (schema.additionalProperties !== undefined)
    errors.push(forbidden(`${path}.additionalProperties`, `must not be used if ${embeddedIs} set`));
  if (schema["x-kubernetes-preserve-unknown-fields"] !== true && propertiesOf(schema).length === 0) {
    const detail = `must not be empty if ${embeddedIs} true without x-kubernetes-preserve-unknown-fields`;
    errors.push(required(`${path}.properties`, detail));
  }
}

/** Restricts the schemas of `kind`, `apiVersion` and `metadata`. */
function validateMetaFields(schema: JSONSchemaProps, level: Level, path: string, errors: Errors): void {
  if (level !== "root" && schema["x-kubernetes-embedded-resource"] !== true) return;
  for (const key of ["kind", "apiVersion"] as const) {
    const part = schema.properties?.[key];
    if (part !== undefined && part.type !== "string")
      errors.push(invalid(`${path}.properties[${key}].type`, part.type ?? "", "must be string"));
  }
  const metadata = schema.properties?.["metadata"];
  if (metadata === undefined) return;
  const at = `${path}.properties[metadata]`;
  if (metadata.type !== "object") errors.push(invalid(`${at}.type`, metadata.type ?? "", "must be object"));
  if (level !== "root" || constrainsOnlyNames(metadata)) return;
  const detail = "must not specify anything other than name and generateName, but metadata is implicitly specified";
  errors.push(forbidden(at, detail));
}

function constrainsOnlyNames({ type: _type, default: _default, properties = {}, ...rest }: JSONSchemaProps): boolean {
  return (
    Object.keys(rest).length === 0 && Object.keys(properties).every((key) => key === "name" || key === "generateName")
  );
}

const INT_OR_STRING = [{ type: "integer" }, { type: "string" }];

function isIntOrString(schema: JSONSchemaProps | undefined): boolean {
  return isEqual(schema?.anyOf, INT_OR_STRING);
}

/** The int-or-string pattern may set `type` under `anyOf`, either directly or in the first entry of `allOf`. */
interface AnyOfExemptions {
  readonly skipsAnyOf: boolean;
  readonly skipsFirst: boolean;
}

const SKIP_NONE: AnyOfExemptions = { skipsAnyOf: false, skipsFirst: false };

function validateValues(
  schema: JSONSchemaProps,
  path: string,
  { skipsAnyOf, skipsFirst }: AnyOfExemptions,
  errors: Errors,
): void {
  const skipped: AnyOfExemptions = { skipsAnyOf: true, skipsFirst: false };
  for (const [at, part] of combinatorSubschemas(schema, path, skipsAnyOf ? [] : ["anyOf"]))
    validateNested(part, at, SKIP_NONE, errors);
  for (const [index, [at, part]] of combinatorSubschemas(schema, path, ["allOf"]).entries())
    validateNested(part, at, skipsFirst && index === 0 ? skipped : SKIP_NONE, errors);
  for (const [at, part] of combinatorSubschemas(schema, path, ["oneOf", "not"]))
    validateNested(part, at, SKIP_NONE, errors);
  const { pattern = "" } = schema;
  if (pattern === "") return;
  const compiled = goRegexp.compile(pattern);
  if (!("problem" in compiled)) return;
  const detail = `must be a valid regular expression, but isn't: error parsing regexp: ${compiled.problem}`;
  errors.push(invalid(`${path}.pattern`, pattern, detail));
}

/** Keywords that are forbidden under allOf, anyOf, oneOf and not, each with the word for its error message. */
const STRUCTURAL_KEYWORDS: readonly (readonly [key: keyof JSONSchemaProps, must: string])[] = [
  ["type", "empty"],
  ["additionalProperties", "undefined"],
  ["default", "undefined"],
  ["title", "empty"],
  ["description", "empty"],
  ["nullable", "false"],
  ["x-kubernetes-preserve-unknown-fields", "false"],
  ["x-kubernetes-embedded-resource", "false"],
  ["x-kubernetes-int-or-string", "false"],
  ["x-kubernetes-list-map-keys", "empty"],
  ["x-kubernetes-list-type", "undefined"],
  ["x-kubernetes-map-type", "undefined"],
  ["x-kubernetes-validations", "empty"],
];

function validateNested(schema: JSONSchemaProps, path: string, skipped: AnyOfExemptions, errors: Errors): void {
  validateValues(schema, path, skipped, errors);
  const items = schemaIn(schema.items);
  if (items !== undefined) validateNested(items, `${path}.items`, SKIP_NONE, errors);
  for (const [name, part] of propertiesOf(schema))
    validateNested(part, `${path}.properties[${name}]`, SKIP_NONE, errors);
  for (const [key, expected] of STRUCTURAL_KEYWORDS) {
    const value = schema[key];
    if (value === undefined || value === "" || (value === false && key !== "additionalProperties")) continue;
    errors.push(forbidden(`${path}.${key}`, `must be ${expected} to be structural`));
  }
  if (schema.properties?.["metadata"] !== undefined)
    errors.push(forbidden(`${path}.properties[metadata]`, "must not be specified in a nested context"));
}

interface CompletenessContext {
  /** The path of the structural schema. */
  readonly path: string;
  /** The path of the subschema that constrains it. */
  readonly nestedPath: string;
  readonly errors: Errors;
}

/** A field that is constrained under allOf, anyOf, oneOf or not must also be declared outside them. */
function validateCompleteness(
  schema: JSONSchemaProps,
  structure: JSONSchemaProps,
  { path, nestedPath, errors }: CompletenessContext,
): void {
  for (const [at, part] of combinatorSubschemas(schema, nestedPath, ["not", "allOf", "anyOf", "oneOf"]))
    validateNestedCompleteness(part, structure, { path, nestedPath: at, errors });
}

function validateNestedCompleteness(
  schema: JSONSchemaProps,
  structure: JSONSchemaProps | undefined,
  context: CompletenessContext,
): void {
  const { path, nestedPath, errors } = context;
  if (structure === undefined) return void errors.push(required(path, `because it is defined in ${nestedPath}`));
  validateCompleteness(schema, structure, context);
  const items = schemaIn(schema.items);
  if (items !== undefined) {
    const below = { path: `${path}.items`, nestedPath: `${nestedPath}.items`, errors };
    validateNestedCompleteness(items, schemaIn(structure.items), below);
  }
  for (const [name, part] of propertiesOf(schema)) {
    const below = { path: `${path}.properties[${name}]`, nestedPath: `${nestedPath}.properties[${name}]`, errors };
    validateNestedCompleteness(part, structure.properties?.[name], below);
  }
}
