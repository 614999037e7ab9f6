// A JSON Schema as a document: its draft and the targets of its references.
import { goQuote } from "../../../api/go/quote.ts";
import { absolutePath } from "../../../foundations/formats/path.ts";
import { commandError } from "../../library/failure.ts";
import { at, type Fields, isFields, textAt } from "../../library/json.ts";
import { notSimulatedError } from "../context.ts";

export interface SchemaDocument {
  readonly root: unknown;
  /** 4, 6, 7, 2019 or 2020. */
  readonly draft: number;
  /** The target of the reference in a subschema. */
  readonly resolve: (schema: Fields, reference: string) => unknown;
}

export const ADDRESS = "file:///values.schema.json";

export function openSchema(root: unknown, unresolved: Set<string>): SchemaDocument {
  const draft = Number(/json-schema\.org\/draft[-/](\d+)/.exec(textAt(root, "$schema"))?.[1] ?? 2020);
  const index: Index = { draft, bases: new Map(), targets: new Map([[ADDRESS, root]]) };
  addToIndex(index, root, { base: ADDRESS, depth: 0 });
  const resolve = (schema: Fields, reference: string): unknown => {
    const address = resolveAddress(index.bases.get(schema) ?? ADDRESS, reference);
    const [file, fragment = ""] = address.split("#");
    if (!index.targets.has(file)) {
      if (file.startsWith("file://"))
        throw commandError(`failing loading ${goQuote(file)}: open ${file.slice(7)}: no such file or directory`);
      unresolved.add(file);
      return true;
    }
    const isPointer = /^(?:\/|$)/.test(fragment);
    const target = isPointer ? followPointer(index.targets.get(file), fragment) : index.targets.get(address);
    if (target === undefined)
      throw commandError(
        isPointer
          ? `json-pointer in ${goQuote(address)} not found`
          : `anchor in ${goQuote(address)} not found in schema ${goQuote(file)}`,
      );
    if (!index.bases.has(target)) addToIndex(index, target, { base: file, depth: 0 });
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

const SCHEMA_MAPS = "properties patternProperties definitions $defs dependentSchemas dependencies".split(" ");
const SCHEMA_HOLDERS =
  "items prefixItems additionalItems additionalProperties unevaluatedItems unevaluatedProperties propertyNames contains not if then else allOf anyOf oneOf".split(
    " ",
  );

const DEPTH_MAX = 100;

function addToIndex(
  index: Index,
  schema: unknown,
  { base, depth }: { readonly base: string; readonly depth: number },
): void {
  if (!isFields(schema)) return;
  if (depth > DEPTH_MAX)
    throw notSimulatedError(`a values.schema.json nested more than ${DEPTH_MAX} deep`, "add --skip-schema-validation");
  // Before draft 2019, a reference hides the keywords beside it.
  const id = index.draft < 2019 && "$ref" in schema ? "" : textAt(schema, index.draft === 4 ? "id" : "$id");
  const address = resolveAddress(base, id).replace(/#$/, "");
  const [own] = address.split("#");
  index.bases.set(schema, own);
  for (const name of [address, ...["$anchor", "$dynamicAnchor"].map((key) => `${own}#${textAt(schema, key)}`)])
    if (!index.targets.has(name)) index.targets.set(name, schema);
  for (const [, inner] of subschemasOf(schema)) addToIndex(index, inner, { base: own, depth: depth + 1 });
}

/** The schemas directly inside one, each with its relative path. */
export function subschemasOf(schema: Fields): readonly (readonly [string, unknown])[] {
  return Object.entries(schema).flatMap(([keyword, value]) => {
    if (SCHEMA_HOLDERS.includes(keyword) && !Array.isArray(value)) return [[keyword, value] as const];
    if (!SCHEMA_HOLDERS.includes(keyword) && !SCHEMA_MAPS.includes(keyword)) return [];
    return Object.entries(value ?? {}).map(([key, inner]) => [`${keyword}/${key}`, inner] as const);
  });
}

function resolveAddress(base: string, reference: string): string {
  if (/^\w+:/.test(reference)) return reference;
  if (/^(?:#|$)/.test(reference)) return base + reference;
  const [, origin = "", directory = "/"] = /^(\w+:\/\/[^/]*)(.*\/)?/.exec(base) ?? [];
  const [path, fragment] = reference.split("#");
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
