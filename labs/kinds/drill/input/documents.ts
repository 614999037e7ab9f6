// Turns the text of a YAML or JSON file into objects.
import { parseYaml, YAML_BYTES_MAX, type YamlError } from "@workbook/engine";
import { splitList } from "../lists.ts";
import { fieldAt, isFields, type Manifest, type ManifestObject } from "../manifest.ts";
import { pasteProblemIn } from "./pasted-text.ts";
import type { DrillProblem } from "../report.ts";
import { withoutQuotations } from "../secrets.ts";
import { sentence } from "../text/catalog.ts";

export type Documents =
  | { readonly kind: "values"; readonly values: readonly Located[] }
  | { readonly kind: "problem"; readonly problem: DrillProblem };

interface Located {
  readonly value: unknown;
  readonly line: number;
}

/** Each document is parsed alone, because a bundle with CRDs often exceeds the parser's limit for one text. */
export function parseDocuments(file: string, text: string): Documents {
  const values: Located[] = [];
  let offset = 0;
  for (const part of splitDocuments(text)) {
    const parsed = parseList(file, part) ?? parsePart(file, part);
    if (parsed.kind === "problem") return { kind: "problem", problem: movedBy(offset, parsed.problem) };
    for (const value of parsed.values) values.push(movedBy(offset, value));
    offset += part.split("\n").length - 1;
  }
  return { kind: "values", values };
}

function movedBy<Placed extends { readonly line?: number }>(offset: number, placed: Placed): Placed {
  return { ...placed, line: (placed.line ?? 1) + offset };
}

function parsePart(file: string, part: string): Documents {
  const text = isDefinition(part) ? definitionHead(part) : part;
  const parsed = parseYaml(text);
  const problem = pasteProblemIn(file, text) ?? (parsed.kind === "error" ? problemOf(file, parsed.error) : undefined);
  if (problem !== undefined) return { kind: "problem", problem };
  return { kind: "values", values: parsed.kind === "error" ? [] : parsed.documents };
}

/** The items of a list are parsed one by one, so that each has its own line and the list may have any size. */
function parseList(file: string, text: string): Documents | undefined {
  const list = splitList(text);
  const rest = list && parsePart(file, list.rest);
  if (list === undefined || rest?.kind !== "values") return undefined;
  if (!String(fieldAt(rest.values[0]?.value, "kind")).endsWith("List")) return undefined;
  const values: Located[] = [];
  for (const item of list.items) {
    const parsed = parsePart(file, item.text);
    // An item may refer to an anchor in another one, so a list that the parser can take whole gets a second chance.
    if (parsed.kind === "problem")
      return text.length <= YAML_BYTES_MAX ? undefined : { ...parsed, problem: movedBy(item.offset, parsed.problem) };
    for (const value of parsed.values) values.push(movedBy(item.offset, value));
  }
  return { kind: "values", values };
}

export function splitDocuments(text: string): readonly string[] {
  const plain = text.replace(/^\uFEFF/, "").replaceAll(/\r\n?/g, "\n");
  return /^%(?:YAML|TAG)/m.test(plain) ? [plain] : plain.split(/^(?=---(?:\s|$))/m);
}

/** The drill needs only the name of a CRD, whose schema can take a megabyte. */
function isDefinition(document: string): boolean {
  return /^kind: CustomResourceDefinition$/m.test(document) && document.length > DEFINITION_LENGTH_MAX;
}

const DEFINITION_LENGTH_MAX = 20_000;

function definitionHead(document: string): string {
  const specAt = document.search(/^spec:$/m);
  return specAt > document.search(/^metadata:/m) ? document.slice(0, specAt) : document;
}

function problemOf(file: string, { line, column, message }: YamlError): DrillProblem {
  if (message.startsWith("the file is larger than"))
    return { file, line, message: sentence("objectTooLarge", { max: YAML_BYTES_MAX / 1024 / 1024 }) };
  return { file, line, column, message: sentence("badYaml", { cause: withoutQuotations(message) }) };
}

/** The Kubernetes objects in a document, which may be a list. Like the API server, this treats null as absent. */
export function manifestsIn(value: unknown, origin: Manifest["origin"]): readonly Manifest[] {
  if (Array.isArray(value)) return value.flatMap((item) => manifestsIn(item, origin));
  if (!isFields(value) || typeof value["kind"] !== "string") return [];
  if (value["kind"].endsWith("List") && Array.isArray(value["items"])) return manifestsIn(value["items"], origin);
  const name = fieldAt(value, "metadata", "name") ?? fieldAt(value, "metadata", "generateName");
  const isObject =
    typeof value["apiVersion"] === "string" && (name !== undefined || !value["apiVersion"].includes("."));
  if (!isObject && !isFields(value["metadata"])) return [];
  const object = withoutNulls(value) as ManifestObject;
  const metadata = isFields(object.metadata) ? object.metadata : {};
  return [{ object: { ...object, apiVersion: String(value["apiVersion"] ?? ""), metadata }, origin }];
}

function withoutNulls(value: unknown): unknown {
  if (Array.isArray(value)) return value.filter((item) => item !== null).map(withoutNulls);
  if (!isFields(value)) return value;
  const entries = Object.entries(value).filter(([, member]) => member !== null);
  return Object.fromEntries(entries.map(([name, member]) => [name, withoutNulls(member)]));
}
