/** Normalizes the responses of two API servers, and finds their first difference. */
import type { ApiResponse } from "../../../engine/api/wire.ts";
import type { Status } from "../../../engine/api/status.ts";
import { difference } from "../parity-case.ts";
import { HUNG_UP } from "../real-cluster.ts";
import { toCurrentWording, isVersionSpecific } from "./versions.ts";

export interface Disagreement {
  /** Groups similar cases: the difference without names, numbers and list indexes. */
  readonly bucket: string;
  readonly real: string;
  readonly ours: string;
}

interface NormalizedResponse {
  readonly code: number;
  /** The object, when the request was granted. */
  readonly object: unknown;
  /** The causes of a refusal, or its message. */
  readonly sentences: readonly string[];
  readonly warnings: readonly string[];
}

/** Returns undefined if the responses are equal, apart from known differences between versions. */
export function disagreement(real: ApiResponse, ours: ApiResponse): Disagreement | undefined {
  if (real.code === HUNG_UP) return undefined;
  const expected = normalizeResponse(real);
  const got = normalizeResponse(ours);
  if (lacksNewerField(expected, got) || isOnlyNewer(got)) return undefined;
  const found = expected.code === got.code ? firstDifference(expected, got) : `${expected.code} not ${got.code}`;
  if (found === undefined) return undefined;
  return {
    bucket: bucketOf(expected, got, found),
    real: describeResponse(expected, got, found),
    ours: describeResponse(got, expected, ""),
  };
}

const UID = /[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}/g;
const RANDOM: readonly (readonly [RegExp, string])[] = [
  [UID, "<uid>"],
  [/"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z"/g, `"<time>"`],
  [/kube-api-access-[a-z0-9]{5}/g, "kube-api-access-xxxxx"],
  [/"10\.(9[6-9]|10\d|11[01])\.[\d.]+"/g, `"10.96.0.9"`],
  [/"(nodePort|healthCheckNodePort)":\d+/g, `"$1":30000`],
  [/Duplicate value: 3\d{4}/g, "Duplicate value: 30000"],
  [/ResourceVersion in record \(\d+\)/g, "ResourceVersion in record (1)"],
];

/** Replaces server-chosen values with placeholders. */
function normalizeResponse({ code, headers, body }: ApiResponse): NormalizedResponse {
  const text = RANDOM.reduce(
    (all, [pattern, word]) => all.replaceAll(pattern, word),
    JSON.stringify(withTestObjectsOnly(body)),
  );
  const masked = JSON.parse(text) as unknown;
  const warnings = (headers?.["warning"] ?? "").split("\n").filter((warning) => warning !== "");
  const sentences = code < 300 ? [] : sentencesOf(masked as Status);
  return {
    code,
    object: code < 300 ? masked : undefined,
    sentences: normalizeMessages(sentences),
    warnings: normalizeMessages(warnings),
  };
}

/** Reduces a list or table to the objects that this comparison created. */
function withTestObjectsOnly(body: unknown): unknown {
  const { items, rows, metadata } = (body ?? {}) as {
    readonly items?: readonly Named[];
    readonly rows?: readonly Row[];
    readonly metadata?: object;
  };
  const isOwn = ({ metadata: own }: Named): boolean => /^d\w+-\d+$/.test(own?.name ?? "");
  const rest = { ...(body as object), metadata: { ...metadata, remainingItemCount: undefined, continue: undefined } };
  if (Array.isArray(items))
    return {
      ...rest,
      items: items
        .filter(isOwn)
        .map((item) => ({ ...item, metadata: { ...item.metadata, resourceVersion: undefined } })),
    };
  if (!Array.isArray(rows)) return body;
  const shown = rows.filter(
    ({ object, cells }) =>
      object === null || object === undefined || isOwn({ metadata: { name: String(cells[0]).split(" ")[0] ?? "" } }),
  );
  const maskAge = (cell: unknown): unknown =>
    typeof cell === "string" && /^(\d+[smhd])+$|^<unknown>$/.test(cell) ? "<age>" : cell;
  return { ...rest, columnDefinitions: undefined, rows: shown.map(({ cells }) => ({ cells: cells.map(maskAge) })) };
}

interface Named {
  readonly metadata?: { readonly name?: string };
}

interface Row {
  readonly cells: readonly unknown[];
  readonly object?: unknown;
}

function sentencesOf({ details, message = "" }: Status): readonly string[] {
  const causes = details?.causes ?? [];
  return causes.length === 0 ? [message] : causes.map((cause) => `${cause.field}: ${cause.message}`);
}

/** The error for an invalid patch quotes the whole object, including its timestamps and managers. */
const PATCHED = /^(patch: Invalid value: )"\{.*\}"(: )/s;

/**
 * Keeps only the changed lines of a diff, because its context depends on the version. Drops empty values too, because
 * our server prints null for an empty list.
 */
function changesOnly(sentence: string): string {
  const [heading = "", ...hunks] = sentence.split(/\n@@ .*/);
  const lines = hunks.flatMap((hunk) => hunk.split("\n")).map((line) => line.replace(/,$/, ""));
  return [heading, ...lines.filter((line) => /^[-+]/.test(line) && !/: (null|\[\]|\{\})$/.test(line))].join("\n");
}

/** Sorts the messages about one field, because they arrive in Go's random map order. */
function normalizeMessages(sentences: readonly string[]): readonly string[] {
  const fieldOf = (sentence: string): string => sentence.slice(0, sentence.indexOf(": "));
  const normalized = sentences
    .filter((message) => !isVersionSpecific(message))
    .map((message) => toCurrentWording(changesOnly(message.replace(PATCHED, "$1{…}$2"))));
  // Since 1.35, fewer kinds are validated twice in an update (`engine/control-plane/apiserver/registry/validation/metadata-checks.ts`).
  return [...new Set(normalized)].toSorted((one, other) => (fieldOf(one) === fieldOf(other) && one < other ? -1 : 0));
}

/** An older server does not know a field that came later. */
function lacksNewerField(real: NormalizedResponse, ours: NormalizedResponse): boolean {
  const unknown = ({ sentences }: NormalizedResponse): readonly string[] =>
    sentences.join().match(/unknown field "[^"]+"/g) ?? [];
  const known = unknown(ours);
  return unknown(real).some((field) => !known.includes(field));
}

function isOnlyNewer({ code, sentences }: NormalizedResponse): boolean {
  return code >= 400 && sentences.length === 0;
}

/** Compares managedFields last, because a difference in content is more informative. */
function firstDifference(real: NormalizedResponse, ours: NormalizedResponse): string | undefined {
  const { metadata: expected, ...rest } = (real.object ?? {}) as { readonly metadata?: object };
  const { metadata: got, ...others } = (ours.object ?? {}) as { readonly metadata?: object };
  const stableMetadata = (metadata: object | undefined): object => ({
    ...metadata,
    managedFields: undefined,
    resourceVersion: undefined,
    selfLink: undefined,
  });
  return (
    difference(rest, others) ??
    difference(stableMetadata(expected), stableMetadata(got), "metadata") ??
    difference([real.sentences, real.warnings], [ours.sentences, ours.warnings]) ??
    difference(managersOf(expected), managersOf(got), "managedFields")
  );
}

function managersOf(metadata: { readonly managedFields?: unknown } | undefined): unknown {
  return metadata?.managedFields;
}

function bucketOf(real: NormalizedResponse, ours: NormalizedResponse, found: string): string {
  if (real.object !== undefined && ours.object !== undefined && !found.startsWith("["))
    return maskValues(found).slice(0, 160);
  const codes = real.code === ours.code ? String(real.code) : found;
  const expected = messagesOf(real);
  const got = messagesOf(ours);
  const missing = expected.filter((message) => !got.includes(message)).slice(0, 1);
  const extra = got.filter((message) => !expected.includes(message)).slice(0, 1);
  const words = [
    ...missing.map((one) => `MISSING ${maskValues(one)}`),
    ...extra.map((one) => `EXTRA ${maskValues(one)}`),
  ];
  return `${codes} ${words.length === 0 ? `ORDER ${maskValues(expected.join("; "))}` : words.join(" | ")}`.slice(
    0,
    330,
  );
}

function messagesOf({ sentences, warnings }: NormalizedResponse): readonly string[] {
  return [...sentences, ...warnings];
}

/** Without what differs from case to case. */
function maskValues(text: string): string {
  const values = /value: ("[^"]*"|[^:]{30,}):/g;
  return text
    .replaceAll(/\[[\d]+\]/g, "[]")
    .replaceAll(/\b\d+\b/g, "N")
    .replaceAll(values, "value: V:");
}

/** Prints the messages that only this response has. A long message is cut to where it diverges. */
function describeResponse(answer: NormalizedResponse, other: NormalizedResponse, found: string): string {
  const others = messagesOf(other);
  const unique = messagesOf(answer).filter((message) => !others.includes(message));
  const excerpts = (unique.length === 0 ? messagesOf(answer) : unique).map((message) =>
    fromDifference(message, others),
  );
  return [`${answer.code} ${answer.object === undefined ? "" : found}`, ...excerpts].join("\n       ");
}

const SHOWN_LENGTH_MAX = 500;

function fromDifference(sentence: string, others: readonly string[]): string {
  const shared = Math.max(0, ...others.map((other) => sharedLength(sentence, other)));
  const text = shared < 200 ? sentence : `${sentence.slice(0, 80)} … ${sentence.slice(shared - 60)}`;
  return text.slice(0, SHOWN_LENGTH_MAX).replaceAll("\n", "\\n");
}

function sharedLength(one: string, other: string): number {
  let length = 0;
  while (length < one.length && one[length] === other[length]) length++;
  return length;
}
