// Turns the text of a YAML or JSON file into objects.
import { parseYaml, type YamlError } from "@workbook/engine";
import { fieldAt, isFields, type Manifest, type ManifestObject } from "./manifest.ts";
import type { DrillProblem } from "./report.ts";
import { withoutQuotations } from "./secrets.ts";
import { sentence } from "./text/catalog.ts";

export type Documents =
  | { readonly kind: "values"; readonly values: readonly { readonly value: unknown; readonly line: number }[] }
  | { readonly kind: "problem"; readonly problem: DrillProblem };

/** Each document is parsed alone, because a bundle with CRDs often exceeds the parser's limit for one text. */
export function parseDocuments(file: string, text: string): Documents {
  const values: { readonly value: unknown; readonly line: number }[] = [];
  let offset = 0;
  for (const part of splitDocuments(text)) {
    const parsed = parseYaml(isDefinition(part) ? definitionHead(part) : part);
    if (parsed.kind === "error") return { kind: "problem", problem: problemOf(file, offset, parsed.error) };
    for (const { value, line } of parsed.documents) values.push({ value, line: line + offset });
    offset += part.split("\n").length - 1;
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

function problemOf(file: string, offset: number, { line, column, message }: YamlError): DrillProblem {
  return { file, line: line + offset, column, message: sentence("badYaml", { cause: withoutQuotations(message) }) };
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
