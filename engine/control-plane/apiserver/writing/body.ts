// After kubernetes v1.36 staging/src/k8s.io/apiserver/pkg/endpoints/handlers (create.go, update.go).
import { parseFirstYaml } from "../../../api/yaml/yaml.ts";
import type { KubernetesObject } from "../../../api/object.ts";
import type { Status } from "../../../api/status.ts";
import { type EmbeddedFindings, readEmbedded } from "../custom/embedded.ts";
import { prune, type StructuralSchema, withoutNulls } from "../custom/structural.ts";
import {
  type ExpectedType,
  kindProblem,
  mediaProblem,
  typeMetaProblem,
  undecodableBodyError,
  unrecognizedBodyError,
} from "./body-problem.ts";
import { decode } from "../registry/decoding/decode.ts";
import { jsonProblem } from "../../../api/json-problem.ts";
import { withoutEmpties } from "../registry/decoding/without-empties.ts";
import type { ServedResource } from "../served.ts";
import type { ServerCall } from "../state.ts";

/** A decoded request body, or the error that rejects it. */
export type DecodedBody =
  | { readonly kind: "object"; readonly object: KubernetesObject }
  | { readonly kind: "refused"; readonly status: Status };

export function expectedOf(served: ServedResource): ExpectedType {
  return { apiVersion: served.apiVersion, kind: served.strategy.resource.kind, schema: served.schema };
}

function refused(status: Status): DecodedBody {
  return { kind: "refused", status };
}

/** Decodes the body of a create or update request. `known` is the stored object that an update replaces. */
export function readBody(call: ServerCall, expected: ExpectedType, known?: KubernetesObject): DecodedBody {
  const { body, text = "", headers } = call.exchange.request;
  const unsupported = mediaProblem(headers?.["content-type"], expected.schema === undefined);
  if (unsupported !== undefined) return refused(unsupported);
  if (body !== undefined) return readValue(call, { value: body, expected, known });
  if (headers?.["content-type"]?.includes("yaml") === true) return readYaml(call, text, { expected, known });
  if (headers?.["content-type"]?.includes("protobuf") === true)
    return refused(
      unrecognizedBodyError(
        expected,
        "provided data does not appear to be a protobuf message, expected prefix [107 56 115 0]",
        text,
      ),
    );
  const problem = jsonProblem(text) ?? "unexpected end of JSON input";
  return refused(unrecognizedBodyError(expected, `couldn't get version/kind; json parse error: ${problem}`, text));
}

function readYaml(call: ServerCall, text: string, rest: Pick<DecodeOptions, "expected" | "known">): DecodedBody {
  const parsed = parseFirstYaml(text);
  if (parsed.kind === "documents") return readValue(call, { value: parsed.documents[0]?.value ?? null, ...rest });
  return refused(unrecognizedBodyError(rest.expected, parsed.error.goMessage, text));
}

interface DecodeOptions {
  readonly value: unknown;
  readonly expected: ExpectedType;
  readonly known: KubernetesObject | undefined;
  /** Builds a custom error for a value that cannot be decoded as the kind. */
  readonly refuse?: (problem: string) => Status;
  /** Server-side apply to a custom resource keeps nulls in non-nullable fields, so that validation rejects them. */
  readonly keepsNulls?: boolean;
  /** Reorders the unknown-field messages, because their order depends on the patch type. */
  readonly inOrder?: (unknown: readonly string[]) => readonly string[];
}

/** Decodes an already parsed value, such as the result of a patch. */
export function readValue(call: ServerCall, options: DecodeOptions): DecodedBody {
  const { value, expected, known } = options;
  if (typeof value !== "object" || Array.isArray(value)) return notAnObject(value, expected);
  const kindError = kindProblem(value ?? {}, expected, options.refuse);
  if (kindError !== undefined) return refused(kindError);
  if (expected.schema === undefined) return readCustom(call, value as KubernetesObject, options);
  const decoded = decode(value ?? {}, expected.schema, known);
  const refuse = (problem: string): DecodedBody =>
    refused(options.refuse?.(problem) ?? undecodableBodyError(expected, expected, problem));
  if (decoded.kind === "failed") return refuse(decoded.message);
  const { unknown } = decoded;
  const strictError = strictProblem(call, unknown.length > 1 ? (options.inOrder?.(unknown) ?? unknown) : unknown);
  if (strictError !== undefined) return refuse(strictError);
  // Cluster components send no Content-Type here. They are treated as protobuf clients, as they are upstream.
  const isProtobuf = call.exchange.request.headers?.["content-type"] === undefined;
  const object = isProtobuf ? withoutEmpties(decoded.value, expected.schema) : decoded.value;
  return withMetadata(object as KubernetesObject, expected);
}

/** A custom resource: its metadata is that of every object, the rest is pruned by its own schema. Source: customresource_handler.go unstructuredSchemaCoercer. */
function readCustom(
  call: ServerCall,
  value: KubernetesObject,
  { expected, refuse, keepsNulls }: DecodeOptions,
): DecodedBody {
  const schema = (call.served.openApiSchema ?? {}) as StructuralSchema;
  const reject = (problem: string): DecodedBody =>
    refused(refuse?.(problem) ?? undecodableBodyError(expected, expected, problem));
  const metadata = decode((value as Partial<KubernetesObject>).metadata ?? {}, "ObjectMeta");
  if (metadata.kind === "failed") return reject(metadata.message);
  const prunedPaths: string[] = [];
  const embedded: EmbeddedFindings = { unknown: [], problems: [] };
  const prunedValue = prune(value, schema, { path: "", unknown: prunedPaths });
  const cleaned = keepsNulls === true ? prunedValue : withoutNulls(prunedValue, schema);
  const read = readEmbedded(cleaned, schema, "", embedded) as KubernetesObject;
  const [problem] = embedded.problems;
  if (problem !== undefined) return reject(problem);
  const unknown = [
    ...metadata.unknown.map((text) => text.replace('"', '"metadata.')),
    ...prunedPaths.toSorted().map((path) => `unknown field "${path}"`),
    ...embedded.unknown.toSorted(),
  ];
  const strictError = strictProblem(call, unknown);
  if (strictError !== undefined) return reject(strictError);
  return withMetadata({ ...read, metadata: metadata.value as KubernetesObject["metadata"] }, expected);
}

/**
 * Applies `fieldValidation` to unknown and duplicate fields: Strict returns an error, Warn adds warnings, and Ignore
 * does neither.
 */
function strictProblem({ exchange, warnings }: ServerCall, unknown: readonly string[]): string | undefined {
  const { query, repeated = [], headers } = exchange.request;
  const label = headers?.["content-type"]?.includes("json-patch+json") === true ? "json patch duplicate" : "duplicate";
  // An unknown field is not also reported as a duplicate.
  const duplicates = repeated.filter((path) => !unknown.includes(`unknown field "${path}"`));
  const problems = [...duplicates.map((path) => `${label} field "${path}"`), ...unknown];
  const mode = query?.["fieldValidation"] ?? "Warn";
  if (problems.length > 0 && mode === "Strict") return `strict decoding error: ${problems.join(", ")}`;
  if (mode !== "Ignore") warnings.push(...problems);
  return undefined;
}

function withMetadata(object: KubernetesObject, expected: ExpectedType): DecodedBody {
  const { kind, apiVersion, metadata } = object as Partial<KubernetesObject>;
  if (kind === expected.kind && apiVersion === expected.apiVersion && metadata !== undefined)
    return { kind: "object", object };
  return {
    kind: "object",
    object: { ...object, kind: expected.kind, apiVersion: expected.apiVersion, metadata: metadata ?? {} },
  };
}

function notAnObject(value: unknown, expected: ExpectedType): DecodedBody {
  return refused(unrecognizedBodyError(expected, typeMetaProblem(value), JSON.stringify(value) ?? ""));
}
