import { resourceKindOf, sortedDeeply, structMembers } from "@workbook/engine";
import { isRecord } from "../../session/record.ts";

/**
 * Objects as JSON, in the order in which Go prints the fields of every kind. Objects are values and never change, so what was printed once is good for
 * every answer and every watcher.
 */
const known = new WeakMap<object, string>();

/** The same as bytes with the comma that comes before it in a list: to put 500 texts together takes three times as long. */
const knownBytes = new WeakMap<object, Buffer>();

type Json = Readonly<Record<string, unknown>>;

/** A body as a line of JSON. What a list or an event carries is printed once. */
export function jsonLine(body: unknown): string | Buffer {
  if (!isRecord(body)) return `${JSON.stringify(body)}\n`;
  const { items, object } = body;
  if (Array.isArray(items)) return listLine(body, items);
  if (!isRecord(object)) return `${printedObject(body)}\n`;
  const { before, after } = around(body, "object");
  return `${before}${printedObject(object)}${after}\n`;
}

function listLine(list: Json, items: readonly unknown[]): Buffer {
  const { before, after } = around(isCustom(list) ? (sortedDeeply({ ...list, items: [] }) as Json) : list, "items");
  const areTyped = isTyped(list);
  const chunks: Buffer[] = [Buffer.from(`${before}[`)];
  for (const item of items) {
    if (areTyped && isRecord(item)) chunks.push(bytesOf(item));
    else chunks.push(Buffer.from(`,${isRecord(item) ? printedObject(item) : JSON.stringify(item)}`));
  }
  const [, first] = chunks;
  if (first !== undefined) chunks[1] = first.subarray(1);
  chunks.push(Buffer.from(`]${after}\n`));
  return Buffer.concat(chunks);
}

/** Lists of built-in kinds say once of what kind their items are. Source: test/parity/data/discovery/method-not-allowed.json; runtime.TypeMeta is `omitempty`. */
function isTyped({ kind, apiVersion }: Json): boolean {
  if (typeof kind !== "string" || typeof apiVersion !== "string") return false;
  return resourceKindOf(apiVersion, kind.replace(/List$/, "")) !== undefined;
}

function bytesOf(value: Json): Buffer {
  const found = knownBytes.get(value);
  if (found !== undefined) return found;
  const made = Buffer.from(`,{${membersOf(value)}`);
  knownBytes.set(value, made);
  return made;
}

function printedObject(value: Json): string {
  const { kind, apiVersion } = value;
  if (kind === undefined || apiVersion === undefined) return JSON.stringify(value);
  const members = membersOf(value);
  if (isCustom(value)) return `{${members}`;
  const type = `{"kind":${JSON.stringify(kind)},"apiVersion":${JSON.stringify(apiVersion)}`;
  return `${type}${members.length > 1 ? "," : ""}${members}`;
}

/** What follows the type of an object, with the closing brace; of a custom resource all but the first brace. */
function membersOf(value: Json): string {
  const found = known.get(value);
  if (found !== undefined) return found;
  const made = isCustom(value) ? JSON.stringify(sortedDeeply(value)).slice(1) : `${typedMembers(value)}}`;
  known.set(value, made);
  return made;
}

/** Tables and what else is no kind of its own have their order. */
function typedMembers(value: Json): string {
  const { kind: _, apiVersion: _version, ...members } = value;
  return structMembers(value) ?? JSON.stringify(members).slice(1, -1);
}

/** Custom resources are maps for Go, which writes them sorted. Source: apimachinery/pkg/apis/meta/v1/unstructured/helpers.go, doEncode. */
function isCustom({ apiVersion }: Json): boolean {
  const [group = ""] = String(apiVersion).split("/");
  return group.includes(".") && !group.endsWith(".k8s.io");
}

/** What stands before and after the value of one member of a record. */
function around(record: Json, name: string): { readonly before: string; readonly after: string } {
  const members = Object.entries(record).filter(([, value]) => value !== undefined);
  const at = members.findIndex(([key]) => key === name);
  const texts = members.map(([key, value]) => `${JSON.stringify(key)}:${key === name ? "" : JSON.stringify(value)}`);
  const after = texts.slice(at + 1).map((text) => `,${text}`);
  return { before: `{${texts.slice(0, at + 1).join(",")}`, after: `${after.join("")}}` };
}
