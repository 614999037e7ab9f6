// Validates the YAML of a chapter's `figure` and `explorable` blocks against a JSON Schema.
import { Ajv, type DefinedError, type SchemaObject } from "ajv";

const ajv = new Ajv({ allErrors: true, meta: false, validateSchema: false });

/** One sentence for each mistake, such as `figure.rows[0].label is missing` if the name is `figure`. */
export function schemaProblems(value: unknown, schema: SchemaObject, name: string): readonly string[] {
  const validate = ajv.compile(schema);
  const errors = validate(value) ? [] : (validate.errors as DefinedError[]);
  return [...booleanKeyProblems(value, name), ...errors.map((error) => describeError(error, name))];
}

/** The blocks are YAML 1.1, as manifests are, so a control or a box named `n` would lose its name. */
function booleanKeyProblems(value: unknown, path: string): readonly string[] {
  if (typeof value !== "object" || value === null) return [];
  return Object.entries(value).flatMap(([key, part]) =>
    key === "true" || key === "false"
      ? `${path} has a name that YAML reads as ${key} (avoid y, n, yes, no, on and off)`
      : booleanKeyProblems(part, Array.isArray(value) ? `${path}[${key}]` : `${path}.${key}`),
  );
}

const TYPE_NAMES: Readonly<Record<string, string>> = {
  string: "text (quote a number)",
  array: "a list",
  object: "a mapping",
};

function describeError(error: DefinedError, name: string): string {
  const keys = error.instancePath.split("/").slice(1);
  const path = name + keys.map((key) => (/^\d+$/.test(key) ? `[${key}]` : `.${key.replaceAll("~1", "/")}`)).join("");
  if (error.keyword === "required") return `${path}.${error.params.missingProperty} is missing`;
  if (error.keyword === "enum") return `${path} must be one of ${error.params.allowedValues.join(", ")}`;
  if (error.keyword === "type") return `${path} must be ${TYPE_NAMES[error.params.type] ?? `a ${error.params.type}`}`;
  if (error.keyword === "additionalProperties")
    return `${path} has the unknown field "${error.params.additionalProperty}" (quote a text that contains a comma)`;
  return `${path} ${error.message}`;
}

export const ANY: SchemaObject = {};
export const TEXT: SchemaObject = { type: "string" };
export const NUMBER: SchemaObject = { type: "number" };
export const BOOLEAN: SchemaObject = { type: "boolean" };
export const TONE: SchemaObject = { enum: ["plain", "focus", "good", "bad", "wait", "leave"] };

export function list(items: SchemaObject): SchemaObject {
  return { type: "array", items };
}

export function mapping(required: readonly string[], properties: Readonly<Record<string, SchemaObject>>): SchemaObject {
  return { type: "object", required, properties, additionalProperties: false };
}

/** A mapping whose keys the author chooses. */
export function byName(values: SchemaObject): SchemaObject {
  return { type: "object", additionalProperties: values };
}
