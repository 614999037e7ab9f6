// Derives a field's Go type name from its schema. Follows Go 1.26 reflect/type.go.
import { type Field, schemaNamed } from "../../../../api/schema.ts";

/** The Go type of a field as `reflect` names it: `[]v1.Container`, `map[string]string`, `int32`. */
export function goType(field: Field): string {
  switch (field.type) {
    case "integer":
      return field.format ?? "int";
    case "number":
      return "float64";
    case "boolean":
      return "bool";
    case "array":
      return `[]${field.items === undefined ? "interface {}" : goType(field.items)}`;
    case "map":
      return `map[string]${field.items === undefined ? "interface {}" : goType(field.items)}`;
    case "object":
      return qualifiedStructName(field.ref ?? "");
    default:
      return field.format === "byte" ? "[]uint8" : "string";
  }
}

function qualifiedStructName(name: string): string {
  const segments = schemaNamed(name)?.definition.split(".") ?? [];
  return `${segments.at(-2) ?? "v1"}.${segments.at(-1) ?? name}`;
}

/** Returns the struct name without its package, such as `PodSpec`. */
export function goStructName(name: string): string {
  return schemaNamed(name)?.definition.split(".").at(-1) ?? name;
}

/** Returns the element type of a list or map: `v1.Capability` for `[]v1.Capability`. */
export function goElementType(type: string | undefined): string | undefined {
  return type === undefined ? undefined : /^(?:\[\]|map\[[^\]]*\])(.+)$/.exec(type)?.[1];
}
