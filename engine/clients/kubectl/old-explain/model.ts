// kubectl's model of an OpenAPI v2 schema. Follows kube-openapi pkg/util/proto/document.go.
import { fieldsAt, list, sortedKeys, text, textAt, type Fields } from "../../library/json.ts";

/** A server's schemas, and fallback descriptions by definition and field. */
export interface Definitions {
  readonly schemas: Fields;
  readonly descriptions: Fields;
}

export type Model = (
  | { readonly kind: "reference" | "array" | "map"; readonly of: () => Model; readonly to: string }
  | { readonly kind: "object"; readonly fields: () => readonly Field[] }
  | { readonly kind: "primitive"; readonly type: string }
  | { readonly kind: "anything" }
) & { readonly description: string };

export interface Field {
  readonly name: string;
  readonly isRequired: boolean;
  readonly model: Model;
}

/** The model that a definition describes. */
export function modelNamed(definitions: Definitions, name: string): Model {
  const schema = fieldsAt(definitions.schemas, name);
  const description = textAt(schema, "description") || textAt(definitions.descriptions, name, "");
  return modelOf(definitions, { ...schema, description }, name);
}

/** `owner` names the enclosing definition, under which the descriptions of the fields are stored. */
function modelOf(definitions: Definitions, schema: Fields, owner: string): Model {
  const description = textAt(schema, "description");
  const childModel = (name: string): Model => modelOf(definitions, fieldsAt(schema, name), "");
  // Map values without a schema inherit the map's description.
  const values =
    schema["additionalProperties"] === undefined ? (): Model => ({ kind: "anything", description }) : undefined;
  const reference = textAt(schema, "$ref").split("/").at(-1);
  if (reference !== "")
    return { kind: "reference", to: reference, of: () => modelNamed(definitions, reference), description };
  const type = textAt(schema, "type");
  if (schema["properties"] !== undefined)
    return { kind: "object", fields: () => fieldsOf(definitions, schema, owner), description };
  if (type === "object")
    return { kind: "map", to: "", of: values ?? (() => childModel("additionalProperties")), description };
  if (type === "array") return { kind: "array", to: "", of: () => childModel("items"), description };
  return type === "" ? { kind: "anything", description } : { kind: "primitive", type, description };
}

function fieldsOf(definitions: Definitions, schema: Fields, owner: string): readonly Field[] {
  const properties = fieldsAt(schema, "properties");
  const required = list(schema["required"]).map(text);
  return sortedKeys(properties).map((name) => {
    const property = fieldsAt(properties, name);
    const description = textAt(property, "description") || textAt(definitions.descriptions, owner, name);
    return {
      name,
      isRequired: required.includes(name),
      model: modelOf(definitions, { ...property, description }, owner),
    };
  });
}

/** `<[]Object>`, `<map[string]string>`. */
export function typeOf(model: Model): string {
  switch (model.kind) {
    case "reference":
      return typeOf(model.of());
    case "array":
      return `[]${typeOf(model.of())}`;
    case "map":
      return `map[string]${typeOf(model.of())}`;
    case "object":
      return "Object";
    case "primitive":
      return model.type;
    case "anything":
      return "";
  }
}
