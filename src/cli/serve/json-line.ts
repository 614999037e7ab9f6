// Serializes API responses as JSON, with the fields in the order that Go uses.
import { resourceKindOf, sortedDeeply, structMembers } from "@workbook/engine";
import { isRecord } from "../../runtime/protocol/record.ts";

/** API objects are immutable, so each is serialized once for all responses and watchers. */
const membersCache = new WeakMap<object, string>();

/**
 * List items as bytes, each with its leading comma. Joining 500 buffers is three times as fast as joining 500 strings.
 */
const listItemCache = new WeakMap<object, Buffer>();

type Json = Readonly<Record<string, unknown>>;

/** Serializes an object, a list or a watch event as one line. */
export function jsonLine(body: unknown): string | Buffer {
  if (!isRecord(body)) return `${JSON.stringify(body)}\n`;
  const { items, object } = body;
  if (Array.isArray(items)) return listLine(body, items);
  if (!isRecord(object)) return `${serializeObject(body)}\n`;
  const { before, after } = serializeAround(body, "object");
  return `${before}${serializeObject(object)}${after}\n`;
}

function listLine(list: Json, items: readonly unknown[]): Buffer {
  const { before, after } = serializeAround(
    isCustom(list) ? (sortedDeeply({ ...list, items: [] }) as Json) : list,
    "items",
  );
  const areTyped = isTyped(list);
  const chunks: Buffer[] = [Buffer.from(`${before}[`)];
  for (const item of items) {
    if (areTyped && isRecord(item)) chunks.push(listItemBytes(item));
    else chunks.push(Buffer.from(`,${isRecord(item) ? serializeObject(item) : JSON.stringify(item)}`));
  }
  const [, first] = chunks;
  if (first !== undefined) chunks[1] = first.subarray(1);
  chunks.push(Buffer.from(`]${after}\n`));
  return Buffer.concat(chunks);
}

/**
 * Whether the list is of a built-in kind, whose items omit `kind` and `apiVersion`. Source:
 * test/parity/data/discovery/method-not-allowed.json; runtime.TypeMeta is `omitempty`.
 */
function isTyped({ kind, apiVersion }: Json): boolean {
  if (typeof kind !== "string" || typeof apiVersion !== "string") return false;
  return resourceKindOf(apiVersion, kind.replace(/List$/, "")) !== undefined;
}

function listItemBytes(value: Json): Buffer {
  const cached = listItemCache.get(value);
  if (cached !== undefined) return cached;
  const serialized = Buffer.from(`,{${serializeMembers(value)}`);
  listItemCache.set(value, serialized);
  return serialized;
}

function serializeObject(value: Json): string {
  const { kind, apiVersion } = value;
  if (kind === undefined || apiVersion === undefined) return JSON.stringify(value);
  const members = serializeMembers(value);
  if (isCustom(value)) return `{${members}`;
  const type = `{"kind":${JSON.stringify(kind)},"apiVersion":${JSON.stringify(apiVersion)}`;
  return `${type}${members.length > 1 ? "," : ""}${members}`;
}

/**
 * Serializes an object without its opening brace and, unless it is a custom resource, without `kind` and `apiVersion`.
 */
function serializeMembers(value: Json): string {
  const cached = membersCache.get(value);
  if (cached !== undefined) return cached;
  const serialized = isCustom(value) ? JSON.stringify(sortedDeeply(value)).slice(1) : `${typedMembers(value)}}`;
  membersCache.set(value, serialized);
  return serialized;
}

/** Objects without a known struct, such as Tables, keep their own field order. */
function typedMembers(value: Json): string {
  const { kind: _, apiVersion: _version, ...members } = value;
  return structMembers(value) ?? JSON.stringify(members).slice(1, -1);
}

/** Custom resources are maps for Go, which writes them sorted. Source: apimachinery/pkg/apis/meta/v1/unstructured/helpers.go, doEncode. */
function isCustom({ apiVersion }: Json): boolean {
  const [group] = String(apiVersion).split("/");
  return group.includes(".") && !group.endsWith(".k8s.io");
}

/** Serializes a record as the text before and after one member's value. */
function serializeAround(record: Json, name: string): { readonly before: string; readonly after: string } {
  const members = Object.entries(record).filter(([, value]) => value !== undefined);
  const at = members.findIndex(([key]) => key === name);
  const texts = members.map(([key, value]) => `${JSON.stringify(key)}:${key === name ? "" : JSON.stringify(value)}`);
  const after = texts.slice(at + 1).map((text) => `,${text}`);
  return { before: `{${texts.slice(0, at + 1).join(",")}`, after: `${after.join("")}}` };
}
