// A JSON Schema as a document: its draft, the targets of its references, and whether its keywords are well formed.
import { goQuote } from "../../../api/go/quote.ts";
import { absolutePath } from "../../../foundations/formats/path.ts";
import { goRegexp } from "../../../foundations/formats/regexp/go-regexp.ts";
import { commandError } from "../../kubectl/failure.ts";
import { at, type Fields, fields, isFields, text, textAt } from "../../kubectl/json.ts";
import { notSimulatedError } from "../context.ts";
import { TYPES } from "./scalars.ts";

export interface SchemaDocument {
  readonly root: unknown;
  /** 4, 6, 7, 2019 or 2020. */
  readonly draft: number;
  /** The target of the reference in a subschema. */
  readonly resolve: (schema: Fields, reference: string) => unknown;
}

const ADDRESS = "file:///values.schema.json";

export function openSchema(root: unknown, unresolved: Set<string>): SchemaDocument {
  const draft = Number(/json-schema\.org\/draft[-/](\d+)/.exec(textAt(root, "$schema"))?.[1] ?? 2020);
  const index: Index = { draft, bases: new Map(), targets: new Map([[ADDRESS, root]]) };
  addToIndex(index, root, { base: ADDRESS, path: "#" });
  const resolve = (schema: Fields, reference: string): unknown => {
    const address = resolveAddress(index.bases.get(schema) ?? ADDRESS, reference);
    const [file = "", fragment = ""] = address.split("#");
    if (!index.targets.has(file)) {
      if (file.startsWith("file://"))
        throw commandError(`failing loading ${goQuote(file)}: open ${file.slice(7)}: no such file or directory`);
      unresolved.add(file);
      return true;
    }
    const isPointer = /^(?:\/|$)/.test(fragment);
    const target = isPointer ? followPointer(index.targets.get(file), fragment) : index.targets.get(address);
    if (target === undefined)
      throw commandError(`${isPointer ? "json-pointer" : "anchor"} in ${goQuote(address)} not found`);
    if (!index.bases.has(target)) addToIndex(index, target, { base: file, path: `#${fragment}` });
    return target;
  };
  return { root, draft, resolve };
}

interface Index {
  readonly draft: number;
  /** The address against which the references of each subschema resolve. */
  readonly bases: Map<unknown, string>;
  /** The subschemas that have an id or an anchor, by address. */
  readonly targets: Map<string, unknown>;
}

const SCHEMA_MAPS = "properties patternProperties definitions $defs dependentSchemas".split(" ");
const SCHEMA_HOLDERS =
  "items prefixItems additionalItems additionalProperties unevaluatedItems unevaluatedProperties propertyNames contains not if then else allOf anyOf oneOf".split(
    " ",
  );

function addToIndex(index: Index, schema: unknown, { base, path }: Readonly<Record<"base" | "path", string>>): void {
  if (typeof schema === "boolean") return;
  if (!isFields(schema)) throw invalidSchemaError(path);
  const invalid = Object.keys(schema).find((keyword) => !isWellFormed(keyword, schema[keyword], index.draft));
  if (invalid !== undefined) throw invalidSchemaError(`${path}/${invalid}`);
  // Before draft 2019, a reference hides the keywords beside it.
  const id = index.draft < 2019 && "$ref" in schema ? "" : textAt(schema, index.draft === 4 ? "id" : "$id");
  const address = resolveAddress(base, id).replace(/#$/, "");
  const [own = base] = address.split("#");
  index.bases.set(schema, own);
  for (const name of [address, ...["$anchor", "$dynamicAnchor"].map((key) => `${own}#${textAt(schema, key)}`)])
    if (!index.targets.has(name)) index.targets.set(name, schema);
  for (const [key, inner] of subschemasOf(schema)) addToIndex(index, inner, { base: own, path: `${path}/${key}` });
}

/** The schemas directly inside one, each with its relative path. */
function subschemasOf(schema: Fields): readonly (readonly [string, unknown])[] {
  return Object.entries(schema).flatMap(([keyword, value]) => {
    if (SCHEMA_HOLDERS.includes(keyword) && !Array.isArray(value)) return [[keyword, value] as const];
    if (!SCHEMA_HOLDERS.includes(keyword) && !SCHEMA_MAPS.includes(keyword)) return [];
    return Object.entries(value ?? {}).map(([key, inner]) => [`${keyword}/${key}`, inner] as const);
  });
}

function invalidSchemaError(path: string): Error {
  return notSimulatedError(
    `Helm's report on an invalid values.schema.json (at ${path})`,
    "correct the schema, or add --skip-schema-validation",
  );
}

/** The rules of the meta-schemas that authors break most often. */
function isWellFormed(keyword: string, value: unknown, draft: number): boolean {
  const isPattern = (pattern: unknown): boolean =>
    typeof pattern === "string" && !("problem" in goRegexp.compile(pattern));
  if (keyword === "type") return [value].flat().every((type) => TYPES.includes(text(type)));
  if (keyword === "pattern") return isPattern(value);
  if (keyword === "patternProperties") return Object.keys(fields(value)).every(isPattern);
  if (keyword === "items") return draft < 2020 || !Array.isArray(value);
  if (/^(?:required|enum|allOf|anyOf|oneOf)$/.test(keyword)) return Array.isArray(value);
  if (/^exclusive(?:Minimum|Maximum)$/.test(keyword)) return typeof value === (draft === 4 ? "boolean" : "number");
  return (
    !/^(?:(?:min|max)(?:Length|Items|Properties)|minimum|maximum|multipleOf)$/.test(keyword) ||
    typeof value === "number"
  );
}

function resolveAddress(base: string, reference: string): string {
  if (/^\w+:/.test(reference)) return reference;
  if (/^(?:#|$)/.test(reference)) return base + reference;
  const [, origin = "", directory = "/"] = /^(\w+:\/\/[^/]*)(.*\/)?/.exec(base) ?? [];
  const [path = "", fragment] = reference.split("#");
  return origin + absolutePath(directory, path) + (fragment === undefined ? "" : `#${fragment}`);
}

function followPointer(root: unknown, pointer: string): unknown {
  return pointer
    .split("/")
    .slice(1)
    .map((step) =>
      step
        .replaceAll(/%([\da-f]{2})/gi, (_, code: string) => String.fromCodePoint(Number.parseInt(code, 16)))
        .replaceAll("~1", "/")
        .replaceAll("~0", "~"),
    )
    .reduce((value: unknown, step) => at(value, Array.isArray(value) ? Number(step) : step), root);
}
