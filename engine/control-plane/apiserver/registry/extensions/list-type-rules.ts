// After kubernetes v1.36 apiextensions-apiserver/pkg/apis/apiextensions/validation/validation.go: how lists and maps are merged.
import type { JSONSchemaProps } from "../../../../api/generated/types.ts";
import { type FieldError, forbidden, invalid, notSupported, required } from "../validation/field-error.ts";
import type { Errors } from "../validation/rules.ts";
import { schemaIn } from "./schema-parts.ts";

export function validateMapType(schema: JSONSchemaProps, path: string, errors: Errors): void {
  const type = schema["x-kubernetes-map-type"];
  if (type === undefined) return;
  if (schema.type !== "object")
    errors.push(wrongTypeError(schema, path, "must be object if x-kubernetes-map-type is specified"));
  if (type !== "atomic" && type !== "granular")
    errors.push(notSupported(`${path}.x-kubernetes-map-type`, type, ["atomic", "granular"]));
}

function wrongTypeError({ type = "" }: JSONSchemaProps, path: string, detail: string): FieldError {
  return type === "" ? required(`${path}.type`, detail) : invalid(`${path}.type`, type, detail);
}

export function validateListType(schema: JSONSchemaProps, path: string, errors: Errors): void {
  const { "x-kubernetes-list-type": type, "x-kubernetes-list-map-keys": keys = [] } = schema;
  const listTypePath = `${path}.x-kubernetes-list-type`;
  if (type !== undefined && schema.type !== "array")
    errors.push(wrongTypeError(schema, path, "must be array if x-kubernetes-list-type is specified"));
  else if (type === "set") validateSetItems(schemaIn(schema.items), path, errors);
  if (type !== undefined && !["atomic", "set", "map"].includes(type))
    errors.push(notSupported(listTypePath, type, ["atomic", "set", "map"]));
  const needsMap = "must be map if x-kubernetes-list-map-keys is non-empty";
  if (keys.length > 0 && type === undefined) errors.push(required(listTypePath, needsMap));
  else if (keys.length > 0 && type !== "map") errors.push(invalid(listTypePath, type, needsMap));
  if (type === "map") validateKeys(schema, path, errors);
  if (type === "map" || type === "set") validateItems(schema, type, path, errors);
}

/** The items of a set are compared as wholes. */
function validateSetItems(items: JSONSchemaProps | undefined, path: string, errors: Errors): void {
  const detail = "must be atomic as item of a list with x-kubernetes-list-type=set";
  const { "x-kubernetes-list-type": listType, "x-kubernetes-map-type": mapType } = items ?? {};
  if (items?.type === "array" && listType !== undefined && listType !== "atomic")
    errors.push(invalid(`${path}.items.x-kubernetes-list-type`, listType, detail));
  // Upstream shows the type of the list also where the type of the map is wrong.
  if (items?.type === "object" && mapType !== "atomic")
    errors.push(invalid(`${path}.items.x-kubernetes-map-type`, listType ?? null, detail));
}

function validateKeys(schema: JSONSchemaProps, path: string, errors: Errors): void {
  const keys = schema["x-kubernetes-list-map-keys"] ?? [];
  const keysPath = `${path}.x-kubernetes-list-map-keys`;
  if (keys.length === 0) errors.push(required(keysPath, "must not be empty if x-kubernetes-list-type is map"));
  const items = schemaIn(schema.items);
  if (items === undefined)
    return void errors.push(required(`${path}.items`, "must have a schema if x-kubernetes-list-type is map"));
  if (items.type !== "object") {
    const detail = "must be object if parent array's x-kubernetes-list-type is map";
    return void errors.push(invalid(`${path}.items.type`, items.type ?? "", detail));
  }
  for (const [index, key] of keys.entries()) {
    const property = items.properties?.[key];
    if (property === undefined) errors.push(invalid(keysPath, keys, "entries must all be names of item properties"));
    else if (property.type === "array" || property.type === "object") {
      // Upstream shows the type of the items here.
      const detail = "must be a scalar type if parent array's x-kubernetes-list-type is map";
      errors.push(invalid(`${path}.items.properties[${key}].type`, "object", detail));
    }
    if (keys.indexOf(key) < index) errors.push(invalid(keysPath, keys, "must not contain duplicate entries"));
  }
}

function validateItems(schema: JSONSchemaProps, type: "map" | "set", path: string, errors: Errors): void {
  const items = schemaIn(schema.items);
  if (items === undefined) return;
  if (items.nullable === true)
    errors.push(forbidden(`${path}.items.nullable`, `cannot be nullable when x-kubernetes-list-type is ${type}`));
  if (type === "set") return;
  const detailPrefix = "this property is in x-kubernetes-list-map-keys, so it";
  for (const key of schema["x-kubernetes-list-map-keys"] ?? []) {
    const property = items.properties?.[key];
    if (property === undefined) continue;
    const at = `${path}.items.properties[${key}]`;
    if (items.required?.includes(key) !== true && property.default === undefined)
      errors.push(required(`${at}.default`, `${detailPrefix} must have a default or be a required property`));
    if (property.nullable === true) errors.push(forbidden(`${at}.nullable`, `${detailPrefix} cannot be nullable`));
  }
}
