// After sigs.k8s.io/structured-merge-diff/v6 typed/validate.go and typed/helpers.go.
import { type Field, fieldOf, type Schema, schemaOfField } from "../../api/schema.ts";
import { goPrint, goQuote } from "../../api/go/quote.ts";
import { isRecord } from "../../formats/record.ts";

/** Why a configuration does not have the type that its schema describes, as server-side apply says it; undefined when it has. */
export function typedProblem(config: unknown, schema: Schema): string | undefined {
  const problems: string[] = [];
  visitRecord(config, schema, { path: "", problems });
  if (problems.length < 2) return problems[0];
  return ["errors:", ...problems.map((problem) => `  ${problem}`)].join("\n");
}

interface Place {
  /** `.spec.template.spec.containers[name="web"]`. */
  readonly path: string;
  readonly problems: string[];
}

function say({ path, problems }: Place, message: string): void {
  problems.push(path === "" ? message : `${path}: ${message}`);
}

function visitRecord(value: unknown, schema: Schema, place: Place): void {
  if (value === null || value === undefined) return;
  if (!isRecord(value)) return say(place, `expected map, got &{${goPrint(value)}}`);
  for (const [name, member] of Object.entries(value)) {
    const field = fieldOf(schema, name);
    const at = { ...place, path: `${place.path}.${name}` };
    if (field !== undefined) visit(member, field, at);
    // The rest of the record is not looked at.
    else if (schema.isOpen !== true) return say(at, "field not declared in schema");
  }
}

function visit(value: unknown, field: Field, place: Place): void {
  if (value === null) return;
  switch (field.type) {
    case "object": {
      const schema = schemaOfField(field);
      return schema === undefined ? undefined : visitRecord(value, schema, place);
    }
    case "map":
      return visitMap(value, field, place);
    case "array":
      return visitList(value, field, place);
    case "string":
      return typeof value === "string"
        ? undefined
        : say(place, `expected string, got &value.valueUnstructured{Value:${goPrint(value)}}`);
    case "integer":
    case "number":
      return typeof value === "number"
        ? undefined
        : say(place, `expected numeric (int or float), got ${goTypeOf(value)}`);
    case "boolean":
      return typeof value === "boolean" ? undefined : say(place, `expected boolean, got &{${goPrint(value)}}`);
    default:
      return undefined;
  }
}

/** As `%T` names what JSON is read into. */
function goTypeOf(value: unknown): string {
  if (Array.isArray(value)) return "[]interface {}";
  if (typeof value === "object") return "map[string]interface {}";
  return typeof value === "boolean" ? "bool" : typeof value;
}

function visitMap(value: unknown, field: Field, place: Place): void {
  if (!isRecord(value)) return say(place, `expected map, got &{${goPrint(value)}}`);
  const { items } = field;
  if (items === undefined) return;
  for (const [name, member] of Object.entries(value)) visit(member, items, { ...place, path: `${place.path}.${name}` });
}

function visitList(value: unknown, field: Field, place: Place): void {
  if (!Array.isArray(value)) return say(place, `expected list, got &{${goPrint(value)}}`);
  const { items, listType } = field;
  if (items === undefined) return;
  const seen = new Set<string>();
  for (const [index, item] of value.entries()) {
    const step =
      listType === "map" ? stepByKeys(item, field) : listType === "set" ? `=${JSON.stringify(item)}` : String(index);
    if (step.startsWith("!")) {
      say(place, `element ${index}: ${step.slice(1)}`);
      continue;
    }
    if (seen.has(step)) say(place, `duplicate entries for key [${step}]`);
    seen.add(step);
    visit(item, items, { ...place, path: `${place.path}[${step}]` });
  }
}

/** `containerPort=80,protocol="TCP"`; what begins with `!` says why the item has no place. */
function stepByKeys(item: unknown, field: Field): string {
  if (item === null) return "!associative list with keys may not have a null element";
  if (!isRecord(item)) return "!associative list with keys may not have non-map elements";
  const schema = schemaOfField(field.items);
  const names = field.listMapKeys ?? [];
  const parts = names.toSorted().flatMap((name) => {
    const value = item[name] ?? (schema === undefined ? undefined : fieldOf(schema, name)?.default);
    return value === undefined ? [] : [`${name}=${JSON.stringify(value)}`];
  });
  if (parts.length > 0) return parts.join(",");
  const list = names.map(goQuote).join(" ");
  return `!associative list with keys has an element that omits all key fields [${list}] (and doesn't have default values for any key fields)`;
}
