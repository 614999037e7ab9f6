// Follows sigs.k8s.io/yaml v1.6 and apimachinery/pkg/util/yaml: YAML 1.1 as kubectl reads it.
import { memoizeByText } from "../../foundations/kernel/memoize.ts";
import { goQuote, scalarText } from "../go/quote.ts";
import { byteLength } from "../names.ts";
import { explainYamlError } from "./error-hints.ts";
import { parseYamlNodes, type YamlMapping, type YamlNode, type YamlScalar } from "./nodes.ts";
import { goMessageOf, isYamlProblem, type YamlProblem, yamlProblem } from "./problem.ts";
import { resolveScalar } from "./plain-scalar.ts";

/** The documents of a text, or the first thing that is wrong with it. Duplicate keys are accepted: the last one wins. */
export type ParsedYaml =
  | { readonly kind: "documents"; readonly documents: readonly YamlDocument[] }
  | { readonly kind: "error"; readonly error: YamlError };

export interface YamlDocument {
  readonly value: unknown;
  /** The line on which the document begins, from 1. */
  readonly line: number;
}

export interface YamlError {
  /** From 1. */
  readonly line: number;
  readonly column: number;
  /** An explanation for the learner. */
  readonly message: string;
  /** go-yaml's message, which kubectl prints. Its line number counts from the start of the document. */
  readonly goMessage: string;
}

export const YAML_BYTES_MAX = 1_048_576;
export const YAML_DOCUMENTS_MAX = 10_000;

/** How many nodes aliases may add, and how deep a document may be. Choices of this model: real manifests need a few. */
export const YAML_ALIAS_NODES_MAX = 100_000;
export const YAML_DEPTH_MAX = 500;

/**
 * How scalars resolve. In `1.2`, which kustomize uses, `yes` and `off` are strings, not booleans. In `text`, every
 * scalar except null is a string.
 */
export type YamlVersion = "1.1" | "1.2" | "text";

/** Parses all documents. Recent results are cached and shared, so callers must not modify them. */
export function parseYaml(text: string, version: YamlVersion = "1.1"): ParsedYaml {
  return version === "1.1" ? parseCached(text) : parseUncached(text, version);
}

/** Parses only the first document and ignores the rest, as kubectl and the API server do. */
export function parseFirstYaml(text: string, version: YamlVersion = "1.1"): ParsedYaml {
  return version === "text" ? parseUncached(text, version, "first") : parseFirstCached[version](text);
}

const parseCached = memoizeByText((text) => parseUncached(text, "1.1"));
const parseFirstCached = {
  "1.1": memoizeByText((text) => parseUncached(text, "1.1", "first")),
  "1.2": memoizeByText((text) => parseUncached(text, "1.2", "first")),
};

function parseUncached(text: string, version: YamlVersion, which: "all" | "first" = "all"): ParsedYaml {
  const limit = limitProblem(text);
  if (limit !== undefined) return { kind: "error", error: limit };
  const documents: YamlDocument[] = [];
  try {
    for (const node of parseYamlNodes(text)) {
      const value = decodeNode(node, { version, aliasNodes: 0, isInAlias: false, resolving: new Set() });
      if (value !== null) documents.push({ value, line: node.start.line + 1 });
      if (which === "first") break;
    }
  } catch (caught) {
    if (isYamlProblem(caught)) return { kind: "error", error: errorOf(caught, text) };
    throw caught;
  }
  return { kind: "documents", documents };
}

function errorOf(problem: YamlProblem, text: string): YamlError {
  const { message, context } = problem;
  return {
    line: context.line + 1,
    column: context.column + 1,
    message: explainYamlError(message, text.charAt(context.index)),
    goMessage: goMessageOf(problem),
  };
}

/**
 * Finds a value's position, as in `positionOf(text, 0, ["spec", "containers", 0, "image"])`. Falls back to the nearest
 * existing ancestor.
 */
export function positionOf(
  text: string,
  document: number,
  path: readonly (string | number)[],
): { readonly line: number; readonly column: number } {
  let node = nodesOf(text)[document];
  let mark = node?.start;
  for (const step of path) {
    const entry = node?.kind === "mapping" ? node.entries.findLast(([key]) => isNamed(key, String(step))) : undefined;
    node = node?.kind === "sequence" ? node.items[Number(step)] : entry?.[1];
    const found = entry?.[0] ?? node;
    if (found === undefined) break;
    mark = found.start;
  }
  return { line: (mark?.line ?? 0) + 1, column: (mark?.column ?? 0) + 1 };
}

function isNamed(key: YamlNode, name: string): boolean {
  return key.kind === "scalar" && key.text === name;
}

/** Returns the non-empty documents, or none for invalid YAML. */
function nodesOf(text: string): readonly YamlNode[] {
  try {
    return [...parseYamlNodes(text)].filter((node) => node.kind !== "scalar" || node.text !== "");
  } catch (caught) {
    if (isYamlProblem(caught)) return [];
    throw caught;
  }
}

function limitProblem(text: string): YamlError | undefined {
  if (byteLength(text) > YAML_BYTES_MAX) return plainError(1, `the file is larger than ${YAML_BYTES_MAX} bytes`);
  const lines = text.split("\n");
  let documents = 1;
  let depth = 0;
  for (const [index, line] of lines.entries()) {
    if (line.startsWith("---")) documents += 1;
    if (documents > YAML_DOCUMENTS_MAX) return plainError(index + 1, `more than ${YAML_DOCUMENTS_MAX} documents`);
    depth = depthAfter(line, depth);
    if (depth > YAML_DEPTH_MAX || leadingDepth(line) > YAML_DEPTH_MAX) {
      return plainError(index + 1, `nested deeper than ${YAML_DEPTH_MAX} levels`);
    }
  }
  return undefined;
}

/** Whether the brackets of a YAML or JSON text nest beyond `YAML_DEPTH_MAX`. */
export function isNestedTooDeep(text: string): boolean {
  let depth = 0;
  for (const line of text.split("\n")) {
    depth = depthAfter(line, depth);
    if (depth > YAML_DEPTH_MAX) return true;
  }
  return false;
}

function plainError(line: number, message: string): YamlError {
  return { line, column: 1, message, goMessage: `yaml: ${message}` };
}

/** How many brackets are open at the end of the line, quotes and comments aside. */
function depthAfter(line: string, before: number): number {
  const bare = line.replace(/"(?:[^"\\]|\\.)*"|'[^']*'|(?:^|\s)#.*$/g, "");
  let depth = before;
  for (let index = 0; index < bare.length; index++) {
    const character = bare.charAt(index);
    if (character === "[" || character === "{") depth += 1;
    else if ((character === "]" || character === "}") && depth > 0) depth -= 1;
    if (depth > YAML_DEPTH_MAX) break;
  }
  return depth;
}

/** An upper bound of the block collections that begin on or around this line. */
function leadingDepth(line: string): number {
  const lead = /^(?:[-?] +| )*/.exec(line)?.[0] ?? "";
  return lead.length / 2;
}

/** Mutable while one document is read; never leaves this file. */
interface Decoder {
  readonly version: YamlVersion;
  aliasNodes: number;
  isInAlias: boolean;
  /** The targets of the aliases being resolved, for detecting cycles. */
  readonly resolving: Set<YamlNode>;
}

function decoderError(message: string, { start }: YamlNode): YamlProblem {
  return yamlProblem("decoder", message, start);
}

function decodeNode(node: YamlNode, decoder: Decoder): unknown {
  if (decoder.isInAlias && ++decoder.aliasNodes > YAML_ALIAS_NODES_MAX)
    throw decoderError("document contains excessive aliasing", node);
  switch (node.kind) {
    case "scalar":
      if (decoder.version !== "text") return decodeScalar(node, decoder.version);
      return decodeScalar(node, "1.2") === null ? null : node.text;
    case "sequence":
      return node.items.map((item) => decodeNode(item, decoder));
    case "mapping":
      return decodeMapping(node, decoder);
    case "alias": {
      const { target, name } = node;
      // Source: go-yaml decode.go: an anchor whose value holds its own alias.
      if (decoder.resolving.has(target)) throw decoderError(`anchor '${name}' value contains itself`, node);
      const wasInAlias = decoder.isInAlias;
      decoder.isInAlias = true;
      decoder.resolving.add(target);
      const value = decodeNode(target, decoder);
      decoder.resolving.delete(target);
      decoder.isInAlias = wasInAlias;
      return value;
    }
  }
}

function decodeScalar(node: YamlScalar, version: YamlVersion): unknown {
  const { text, tag, isPlain } = node;
  const expectedType = tag === "" && isPlain ? "" : (TYPES[tag] ?? "str");
  if (expectedType === "str") return text;
  const value = resolveScalar(text);
  if (typeof value === "number" && !Number.isFinite(value)) {
    const name = Number.isNaN(value) ? "NaN" : value > 0 ? "+Inf" : "-Inf";
    throw yamlProblem("json", `json: unsupported value: ${name}`, node.start);
  }
  const actualType = typeOf(value);
  if (expectedType !== "" && expectedType !== actualType && !(expectedType === "float" && actualType === "int"))
    throw decoderError(`cannot decode !!${actualType} \`${text}\` as a !!${expectedType}`, node);
  return version === "1.2" && typeof value === "boolean" && !/^(true|false)$/i.test(text) ? text : value;
}

/** The types that tags can require. Any other tag yields a string. Source: go-yaml resolve.go resolvableTag. */
const TYPES: Readonly<Record<string, string>> = Object.fromEntries(
  ["bool", "int", "float", "null"].map((type) => [`tag:yaml.org,2002:${type}`, type]),
);

function typeOf(value: unknown): string {
  if (value === null) return "null";
  if (typeof value === "number") return Number.isInteger(value) ? "int" : "float";
  return typeof value === "boolean" ? "bool" : "str";
}

/** Applies `<<` merge keys. The mapping's own entries override merged ones, and earlier sources override later ones. */
function decodeMapping(node: YamlMapping, decoder: Decoder): unknown {
  const explicit: [string, unknown][] = [];
  const merged: [string, unknown][] = [];
  for (const [key, valueNode] of node.entries) {
    if (key.kind === "scalar" && key.text === "<<" && key.isPlain) {
      merged.push(...mergedEntries(valueNode, decoder));
    } else explicit.push(decodeEntry(key, valueNode, decoder));
  }
  return Object.fromEntries([...merged, ...explicit]);
}

function mergedEntries(node: YamlNode, decoder: Decoder): readonly [string, unknown][] {
  const value = decodeNode(node, decoder);
  return (Array.isArray(value) ? value : [value]).toReversed().flatMap((source: unknown) => {
    if (typeof source === "object" && source !== null) return Object.entries(source);
    throw decoderError("map merge requires map or sequence of maps as the value", node);
  });
}

/** JSON has only text as keys. */
function decodeEntry(node: YamlNode, valueNode: YamlNode, decoder: Decoder): [string, unknown] {
  const key = decodeNode(node, decoder);
  const value = decodeNode(valueNode, decoder);
  if (key === null) {
    const shown = value === null ? "<nil>" : goSyntax(value);
    const message = `unsupported map key of type: %!s(<nil>), key: <nil>, value: ${shown}`;
    throw yamlProblem("json", message, node.start);
  }
  if (typeof key === "object") throw decoderError(`invalid map key: ${goSyntax(key)}`, node);
  return [scalarText(key), value];
}

/** Formats a value like Go's `%#v`, as in the error for an unrendered `{{ name }}` template. */
function goSyntax(value: unknown): string {
  if (value === null) return "interface {}(nil)";
  if (typeof value === "string") return goQuote(value);
  if (typeof value !== "object") return scalarText(value);
  if (Array.isArray(value)) return `[]interface {}{${value.map(goSyntax).join(", ")}}`;
  const entries = Object.entries(value).toSorted(([one], [other]) => (one < other ? -1 : 1));
  return `map[interface {}]interface {}{${entries.map(([key, member]) => `${goQuote(key)}:${goSyntax(member)}`).join(", ")}}`;
}
