// Rewords JSON decoding errors as those of upstream's unstructured converter, which reads parsed values instead of
// text.
// Follows kubernetes v1.36 apimachinery/pkg/runtime/converter.go fromUnstructured.
import { fieldOf, schemaNamed } from "../../../api/schema.ts";
import { typeNames } from "../registry/decoding/go-type-names.ts";

/**
 * Captures the JSON type, the number if there is one, the Go struct and field if there are any, and the expected Go
 * type.
 */
const MISMATCH =
  /^json: cannot unmarshal (\w+)(?: (\S+))? into Go (?:value|struct field (\w+)\.(?:\S+\.)?([^.\s]+)) of type (\S+)$/;

/** Returns the converter's message for the mistake that the JSON decoder reported as `problem`. */
export function converterProblem(problem: string): string {
  if (problem.startsWith("illegal base64")) return `error decoding from json: ${problem}`;
  const [, jsonType = "", number, struct = "", field = "", goType = ""] = MISMATCH.exec(problem) ?? [];
  if (goType === "") return problem;
  if (hasCustomDecoder(struct, field)) return problem.replace(/Go struct field \S+/, "Go value");
  return mismatch(kindOf(jsonType, number), goType);
}

function mismatch(found: string, goType: string): string {
  if (goType.startsWith("[]")) return `cannot restore slice from ${found}`;
  if (goType.startsWith("map[") || goType === "v1.ResourceList") return `cannot restore map from ${found}`;
  const kind = NAMED_STRING_TYPES.has(goType) ? "string" : goType;
  if (kind.includes(".")) return `cannot restore struct from: ${found}`;
  // Go can turn these into one another, but JSON should not.
  const isConvertible = /^(int|float)/.test(kind) ? found.endsWith("64") : kind === "string" && found === "int64";
  return isConvertible ? `cannot convert ${found} to ${goType}` : `unrecognized type: ${kind}`;
}

/** Named string types, such as `v1.RestartPolicy`. */
const NAMED_STRING_TYPES: ReadonlySet<string> = new Set(typeNames.values());

/** Times and int-or-string values have their own JSON decoder, which the converter calls. */
function hasCustomDecoder(struct: string, field: string): boolean {
  const schema = schemaNamed(struct);
  const type = schema === undefined ? undefined : fieldOf(schema, field)?.type;
  return type === "int-or-string" || type === "time" || type === "micro-time";
}

const kinds: Readonly<Record<string, string>> = { array: "slice", object: "map" };

function kindOf(jsonType: string, number: string | undefined): string {
  if (jsonType !== "number") return kinds[jsonType] ?? jsonType;
  return number !== undefined && !/^-?\d+$/.test(number) ? "float64" : "int64";
}
