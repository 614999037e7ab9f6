// Applies a JSON, merge or strategic merge patch and decodes the result. Much of this file reproduces upstream's error
// messages.
// Follows kubernetes v1.36 staging/src/k8s.io/apiserver/pkg/endpoints/handlers/patch.go; not modelled: the messages of
// `fieldValidation=Ignore`, which reads a JSON patch another way.
import {
  applyJsonPatch,
  JSON_PATCH_OPERATIONS_MAX,
  type JsonPatchOperation,
  parseJsonPointer,
} from "../../../api/patches/json-patch.ts";
import { inGoOrder } from "../../../api/go/order.ts";
import { applyMergePatch } from "../../../api/patches/merge-patch.ts";
import type { KubernetesObject } from "../../../api/object.ts";
import { setOwn } from "../../../api/own-member.ts";
import { type Field, schemaNamed, schemaOfField } from "../../../api/schema.ts";
import type { Status } from "../../../api/status.ts";
import { goJson, goPrint } from "../../../api/go/quote.ts";
import { applyStrategicMergePatch, SET_ORDER } from "../../../api/patches/strategic-merge-patch.ts";
import { type DecodedBody, readValue } from "./body.ts";
import { type ExpectedType, jsonTypeName } from "./body-problem.ts";
import { converterProblem } from "./converter-problem.ts";
import { badRequest, failure, unsupportedMediaType } from "../failure.ts";
import { decode } from "../registry/decoding/decode.ts";
import { invalid } from "../registry/validation/field-error.ts";
import { sortMapByKey } from "../registry/decoding/go-struct.ts";
import { jsonProblem } from "../../../api/json-problem.ts";
import { invalidStatus } from "../registry/status-error.ts";
import { isStatus } from "../reading/selection.ts";
import type { ServerCall } from "../state.ts";
import { isRecord } from "../../../foundations/formats/record.ts";

const STRATEGIC = "application/strategic-merge-patch+json";
export const APPLY = "application/apply-patch+yaml";
const MEDIA_TYPES: readonly string[] = [
  "application/json-patch+json",
  "application/merge-patch+json",
  STRATEGIC,
  APPLY,
];

/** Returns the patch's media type, or an error Status. Strategic merge needs a Go type, which custom resources lack. */
export function patchTypeOf({ exchange, served }: ServerCall): string | Status {
  const header = exchange.request.headers?.["content-type"] ?? "";
  const semicolon = header.indexOf(";");
  const type = (semicolon < 0 ? header : header.slice(0, semicolon)).trim();
  const supported = served.isCustom ? MEDIA_TYPES.filter((candidate) => candidate !== STRATEGIC) : MEDIA_TYPES;
  if (supported.includes(type)) return type;
  return served.isCustom ? unsupportedMediaType(supported) : unsupportedPatch();
}

interface PatchTarget {
  /** The object as the client sees it. */
  readonly shown: KubernetesObject;
  readonly expected: ExpectedType;
}

/** Applies the request's patch and decodes the result as the expected kind. */
export function readPatched(call: ServerCall, type: string, { shown, expected }: PatchTarget): DecodedBody {
  const { body } = call.exchange.request;
  const patched = applyPatch(call, type, { shown, expected });
  if (typeof patched === "object" && patched !== null && isStatus(patched)) return { kind: "refused", status: patched };
  const isStrategic = type === STRATEGIC;
  const refuse = (problem: string): Status =>
    isStrategic
      ? invalidStrategicPatchError(body, problem, shown)
      : invalidResultError(patched, { problem, body }, expected);
  // A strategic patch applies to an already typed object, so it cannot change the kind or version.
  const { kind, apiVersion } = shown;
  const value = isStrategic ? { ...(patched as object), kind, apiVersion } : patched;
  const inOrder = (unknown: readonly string[]): readonly string[] =>
    isStrategic
      ? unknown.toSorted()
      : unknownFieldsInTextOrder(unknown, inSerializedOrder(patched, body, expected), expected);
  return readValue(call, { value, expected, known: shown, refuse, inOrder });
}

/**
 * Lists unknown fields in text order, as the JSON decoder does. For a strategic patch, converter.go
 * FromUnstructuredWithValidation sorts them instead.
 */
function unknownFieldsInTextOrder(
  unknown: readonly string[],
  value: unknown,
  { schema }: ExpectedType,
): readonly string[] {
  const decoded = schema === undefined ? undefined : decode(value, schema);
  return decoded?.kind === "decoded" ? decoded.unknown : unknown;
}

/** Orders a patched object's keys as Go would serialize them. */
function inSerializedOrder(patched: unknown, body: unknown, { schema }: ExpectedType): unknown {
  return schema === undefined
    ? inGoOrder(patched)
    : sortPatchedKeys(patched, touchedPaths(body), { type: "object", ref: schema });
}

/**
 * The error for a JSON or merge patch with an undecodable result. It prints the whole result. Source: patch.go
 * jsonPatcher.applyPatchToCurrentObject.
 */
function invalidResultError(
  patched: unknown,
  { problem, body }: { readonly problem: string; readonly body: unknown },
  expected: ExpectedType,
): Status {
  return invalidStatus({ group: "", kind: "" }, "", [
    invalid("patch", goJson(inSerializedOrder(patched, body, expected)), problem),
  ]);
}

/** Go holds the root and every object that the patch touched as maps, so it sorts their keys. */
function sortPatchedKeys(value: unknown, patch: unknown, field: Field | undefined): unknown {
  if (patch === undefined) return inGoOrder(value, field);
  if (!isRecord(patch)) return Array.isArray(patch) ? inGoOrder(value) : value;
  if (Array.isArray(value))
    return value.map((item: unknown, index) => sortPatchedKeys(item, patch[String(index)], field?.items));
  if (!isRecord(value)) return value;
  const fields = schemaOfField(field)?.fields ?? {};
  return Object.fromEntries(
    Object.entries(sortMapByKey(value)).map(([key, part]) => [
      key,
      sortPatchedKeys(part, patch[key], fields[key] ?? field?.items),
    ]),
  );
}

/** Returns the paths that a patch touches as a nested object. A merge patch already has that form. */
function touchedPaths(body: unknown): unknown {
  if (!Array.isArray(body)) return body;
  const root: Record<string, unknown> = {};
  for (const { path } of body as readonly JsonPatchOperation[]) {
    const steps = parseJsonPointer(path) ?? [];
    let node = root;
    for (const step of steps.slice(0, -1)) {
      const next = isRecord(node[step]) ? { ...node[step] } : {};
      setOwn(node, step, next);
      node = next;
    }
    setOwn(node, steps.at(-1) ?? "", null);
  }
  return root;
}

/**
 * The error for a strategic patch with an undecodable result. It prints the patch. Source: patch.go applyPatchToObject.
 */
function invalidStrategicPatchError(patch: unknown, problem: string, shown: unknown): Status {
  return invalidStatus({ group: "", kind: "" }, "", [
    invalid("patch", goPrint(patchRemainder(patch, shown)), converterProblem(problem)),
  ]);
}

/**
 * Returns the patch as upstream leaves it after applying it: without directives, ordered lists, or nulls inside new
 * objects.
 * Source: strategicpatch/patch.go mergeMap, discardNullValuesFromPatch.
 */
function patchRemainder(patch: unknown, before: unknown, isItem = false): unknown {
  if (Array.isArray(patch)) {
    const items: readonly unknown[] | undefined = Array.isArray(before) ? before : undefined;
    return patch.map((item: unknown) =>
      patchRemainder(item, items === undefined ? undefined : (findByName(items, item) ?? item), true),
    );
  }
  if (!isRecord(patch)) return patch;
  const existing = isRecord(before) ? before : undefined;
  const ordered = Object.keys(patch)
    .filter((key) => key.startsWith(`${SET_ORDER}/`))
    .map((key) => key.slice(SET_ORDER.length + 1));
  const consumedKeys = new Set([
    ...ordered,
    "$retainKeys",
    ...(patch["$patch"] === "replace" && !isItem ? ["$patch"] : []),
  ]);
  const remaining = Object.entries(patch).filter(
    ([key, value]) =>
      !key.startsWith(SET_ORDER) && !consumedKeys.has(key) && (value !== null || existing !== undefined),
  );
  return Object.fromEntries(remaining.map(([key, value]) => [key, patchRemainder(value, existing?.[key])]));
}

function findByName(items: readonly unknown[], item: unknown): unknown {
  return isRecord(item)
    ? items.find((candidate) => isRecord(candidate) && candidate["name"] === item["name"])
    : undefined;
}

/** Source: test/parity/data/validation/update-invalid.json, upd-bad-content-type. */
function unsupportedPatch(): Status {
  return failure(415, "UnsupportedMediaType", { message: "415: Unsupported Media Type", details: {} });
}

/** Returns the patched object, or an error Status. */
function applyPatch(call: ServerCall, type: string, { shown: object, expected }: PatchTarget): unknown {
  const { body, text } = call.exchange.request;
  if (body === undefined) return syntaxErrorStatus(type, text ?? "");
  switch (type) {
    case "application/json-patch+json":
      return runJsonPatch(body, object);
    case "application/merge-patch+json":
      if (body === null) return badRequest("Invalid JSON Patch");
      return isRecord(body)
        ? applyMergePatch(object, body)
        : badRequest(`error decoding patch: ${mismatch(body, MAP)}`);
    default:
      return runStrategicPatch(expected, body, object);
  }
}

/**
 * The error for a strategic patch has no "error decoding patch" prefix. Source: test/parity/data/kubectl/030 and
 * validation/upd-bad-json.
 */
function syntaxErrorStatus(type: string, text: string): Status {
  const problem = jsonProblem(text) ?? "unexpected end of JSON input";
  return badRequest(type === STRATEGIC ? problem : `error decoding patch: ${problem}`);
}

const MAP = "map[string]interface {}";

function mismatch(body: unknown, type: string): string {
  return `json: cannot unmarshal ${jsonTypeName(body)} into Go value of type ${type}`;
}

/** The members of an operation that are text. Source: patch.go jsonPatchOp. */
const STRING_FIELDS = ["op", "path", "from"] as const;

function operationsProblem(body: unknown): string | undefined {
  if (!Array.isArray(body)) return mismatch(body, "[]handlers.jsonPatchOp");
  for (const operation of body as readonly unknown[]) {
    if (operation === null) continue;
    if (!isRecord(operation)) return mismatch(operation, "handlers.jsonPatchOp");
    const invalidKey = Object.keys(operation).find(
      (key) => STRING_FIELDS.some((text) => text === key) && !isText(operation[key]),
    );
    if (invalidKey === undefined) continue;
    return `json: cannot unmarshal ${jsonTypeName(operation[invalidKey])} into Go struct field jsonPatchOp.${invalidKey} of type string`;
  }
  return undefined;
}

function isText(value: unknown): boolean {
  return typeof value === "string" || value === null;
}

function runJsonPatch(body: unknown, object: KubernetesObject): unknown {
  if (body === null) return object;
  const decodeError = operationsProblem(body);
  if (decodeError !== undefined || !Array.isArray(body))
    return badRequest(`error decoding patch: ${decodeError ?? ""}`);
  if (body.length > JSON_PATCH_OPERATIONS_MAX) {
    const message = `The allowed maximum operations in a JSON patch is ${String(JSON_PATCH_OPERATIONS_MAX)}, got ${String(body.length)}`;
    return failure(413, "RequestEntityTooLarge", { message });
  }
  const patched = applyJsonPatch(object, body as readonly (JsonPatchOperation | null)[]);
  if (patched.kind === "patched") return patched.value;
  return failure(422, "Invalid", {
    message: `the server rejected our request due to an error in our request`,
    details: {},
  });
}

function runStrategicPatch(expected: ExpectedType, body: unknown, object: KubernetesObject): unknown {
  const schema = expected.schema === undefined ? undefined : schemaNamed(expected.schema);
  if (schema === undefined) return unsupportedPatch();
  if (body === null) return object;
  if (!isRecord(body)) return badRequest(mismatch(body, MAP));
  const patched = applyStrategicMergePatch(object, body, schema);
  if (patched.kind === "patched") return patched.value;
  return patched.code === 400 ? badRequest(patched.message) : failure(500, "", { message: patched.message });
}
