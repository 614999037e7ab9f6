// Builds the errors for a request body with the wrong media type, kind or API version.
// After kubernetes v1.36 apiserver/pkg/endpoints/handlers/rest.go transformDecodeError, apimachinery/pkg/runtime/serializer/json/json.go and conversion/converter.go.
import { goJson } from "../../../api/go/quote.ts";
import { resourceKindOf } from "../../../api/resource-kind.ts";
import { sortedDeeply } from "../../../api/sorted-deeply.ts";
import type { Status } from "../../../api/status.ts";
import { utf8 } from "../../../foundations/formats/encoding/utf8.ts";
import { badRequest, internalError, unsupportedMediaType } from "../failure.ts";
import { invalid } from "../registry/validation/field-error.ts";
import { invalidStatus } from "../registry/status-error.ts";

/** The type that a request body must have. */
export interface ExpectedType {
  /** `apps/v1` and `Deployment`. */
  readonly apiVersion: string;
  readonly kind: string;
  /** The name of the built-in schema, or undefined for a custom resource. */
  readonly schema: string | undefined;
}

/** The type that a request body declares. */
export interface TypeMeta {
  readonly kind?: unknown;
  readonly apiVersion?: unknown;
}

const MEDIA_TYPES = ["application/json", "application/yaml", "application/vnd.kubernetes.protobuf"] as const;

/**
 * Validates the Content-Type. Custom resources do not support protobuf, although a real server lists it as accepted and
 * drops the connection when it receives some. Source: handlers/negotiation/negotiate.go NegotiateInputSerializer.
 */
export function mediaProblem(contentType: string | undefined, isCustom: boolean): Status | undefined {
  const type = (contentType ?? "").split(";", 1)[0]?.trim().toLowerCase() ?? "";
  const accepted = isCustom ? MEDIA_TYPES.slice(0, 2) : MEDIA_TYPES;
  return type === "" || accepted.some((mediaType) => mediaType === type)
    ? undefined
    : unsupportedMediaType(MEDIA_TYPES);
}

/** The error for a body whose kind cannot be determined. */
export function unrecognizedBodyError(expected: ExpectedType, problem: string, text: string): Status {
  return badRequest(
    `the object provided is unrecognized (must be of type ${expected.kind}): ${problem} (${summary(text)})`,
  );
}

/** The error for a body of a known kind that cannot be decoded as the expected one. */
export function undecodableBodyError(
  declared: { readonly kind: string; readonly apiVersion: string },
  expected: ExpectedType,
  problem: string,
): Status {
  return badRequest(
    `${declared.kind} in version ${JSON.stringify(versionOf(declared.apiVersion))} cannot be handled as a ${expected.kind}: ${problem}`,
  );
}

const SUMMARY_BYTES = 30;

/** Source: rest.go summarizeData. */
function summary(text: string): string {
  if (text === "") return "<empty>";
  const isJson = text.startsWith("{");
  const bytes = utf8(text.slice(0, SUMMARY_BYTES + 1));
  const end = bytes.length > SUMMARY_BYTES ? " ..." : "";
  if (isJson) return text.slice(0, SUMMARY_BYTES) + end;
  return Array.from(bytes.slice(0, SUMMARY_BYTES), (byte) => byte.toString(16).padStart(2, "0")).join("") + end;
}

/**
 * Validates a body's kind and API version. Omitted values default to the expected ones.
 * For the result of a patch, `refuse` builds the error, and any decodable version is accepted.
 */
export function kindProblem(
  declared: TypeMeta,
  expected: ExpectedType,
  refuse?: (problem: string) => Status,
): Status | undefined {
  const { kind, apiVersion } = declared;
  if (kind === expected.kind && apiVersion === expected.apiVersion) return undefined;
  const parseError = typeProblem(declared);
  if (parseError !== undefined) return unrecognizedBodyError(expected, parseError, JSON.stringify(declared));
  const typeName = { kind: String(kind ?? ""), apiVersion: String(apiVersion ?? "") };
  if (expected.schema === undefined) {
    return refuse === undefined
      ? customProblem(declared, typeName, expected)
      : patchedProblem(declared, typeName, { expected, refuse });
  }
  const problem = builtInProblem(typeName, expected);
  if (problem === undefined) return undefined;
  if (problem === OTHER_VERSION)
    return refuse === undefined ? wrongVersionError(typeName.apiVersion, expected) : undefined;
  return refuse?.(problem) ?? undecodableBodyError(withDefaultType(typeName, expected), expected, problem);
}

/** Why kind and version cannot be read at all. */
function typeProblem(declared: TypeMeta): string | undefined {
  const { kind, apiVersion } = declared;
  for (const [name, value] of Object.entries({ apiVersion, kind })) {
    if (typeof value === "string" || value === null || value === undefined) continue;
    const problem = `json: cannot unmarshal ${jsonTypeName(value)} into Go struct field .${name} of type string`;
    return `couldn't get version/kind; json parse error: ${problem}`;
  }
  const version = String(apiVersion ?? "");
  return version.split("/").length > 2 ? `unexpected GroupVersion string: ${version}` : undefined;
}

/** The error message for a body that is not a JSON object. */
export function typeMetaProblem(body: unknown): string {
  const type =
    'struct { APIVersion string "json:\\"apiVersion,omitempty\\""; Kind string "json:\\"kind,omitempty\\"" }';
  return `couldn't get version/kind; json parse error: json: cannot unmarshal ${jsonTypeName(body)} into Go value of type ${type}`;
}

/** Returns the name that Go's encoding/json uses for a value's type. */
export function jsonTypeName(value: unknown): string {
  if (Array.isArray(value)) return "array";
  return typeof value === "boolean" ? "bool" : typeof value;
}

interface TypeName {
  readonly kind: string;
  readonly apiVersion: string;
}

/** Source: apiextensions-apiserver/pkg/registry/customresource/validator.go ValidateTypeMeta, apimachinery unstructured/helpers.go. */
function customProblem(declared: TypeMeta, { kind, apiVersion }: TypeName, expected: ExpectedType): Status | undefined {
  if (kind === "") {
    const text = JSON.stringify(declared);
    return unrecognizedBodyError(expected, `Object 'Kind' is missing in '${text}'`, text);
  }
  if (apiVersion !== expected.apiVersion) return wrongVersionError(apiVersion, expected);
  return invalidStatus(qualifiedKind({ kind, apiVersion }), nameIn(declared), [
    invalid("kind", kind, `must be ${expected.kind}`),
  ]);
}

interface PatchContext {
  readonly expected: ExpectedType;
  readonly refuse: (problem: string) => Status;
}

/**
 * The error for a patch that changed a custom resource's kind or version, which upstream catches only in validation.
 */
function patchedProblem(
  declared: TypeMeta,
  { kind, apiVersion }: TypeName,
  { expected, refuse }: PatchContext,
): Status {
  if (kind === "") return refuse(`Object 'Kind' is missing in '${goJson(sortedDeeply(declared))}'`);
  if (apiVersion === "") return internalError("Object 'apiVersion' is missing in 'object has no apiVersion field'");
  const errors = [
    ...(kind === expected.kind ? [] : [invalid("kind", kind, `must be ${expected.kind}`)]),
    ...(apiVersion === expected.apiVersion
      ? []
      : [invalid("apiVersion", apiVersion, `must be ${expected.apiVersion}`)]),
  ];
  return invalidStatus(qualifiedKind({ kind, apiVersion }), nameIn(declared), errors);
}

function qualifiedKind({ kind, apiVersion }: TypeName): { readonly group: string; readonly kind: string } {
  return { group: apiVersion.slice(0, Math.max(0, apiVersion.indexOf("/"))), kind };
}

function nameIn(declared: TypeMeta): string {
  const { metadata } = declared as { readonly metadata?: { readonly name?: unknown } };
  return typeof metadata?.name === "string" ? metadata.name : "";
}

function wrongVersionError(apiVersion: string, expected: ExpectedType): Status {
  return badRequest(
    `the API version in the data (${apiVersion}) does not match the expected API version (${expected.apiVersion})`,
  );
}

/** Source: json.go gvkWithDefaults. */
function withDefaultType({ kind, apiVersion }: TypeName, expected: ExpectedType): TypeName {
  return { kind: kind === "" ? expected.kind : kind, apiVersion: apiVersion === "" ? expected.apiVersion : apiVersion };
}

const OTHER_VERSION = "another version of the same type";

function builtInProblem(declared: TypeName, expected: ExpectedType): string | undefined {
  const typeName = withDefaultType(declared, expected);
  if (typeName.kind === expected.kind && typeName.apiVersion === expected.apiVersion) return undefined;
  const isRemovedVersion =
    typeName.kind === expected.kind &&
    REMOVED_VERSIONS[`${typeName.apiVersion} ${typeName.kind}`] === expected.apiVersion;
  const known = resourceKindOf(typeName.apiVersion, typeName.kind);
  if (isRemovedVersion || (known !== undefined && isSameType(typeName, expected))) return OTHER_VERSION;
  if (known === undefined) {
    return `no kind ${JSON.stringify(typeName.kind)} is registered for version ${JSON.stringify(typeName.apiVersion)} in scheme "pkg/api/legacyscheme/scheme.go:30"`;
  }
  const from = `${versionOf(typeName.apiVersion)}.${typeName.kind}`;
  return `converting (${from}) to (${goPackage(expected.apiVersion)}.${expected.kind}): unknown conversion`;
}

function versionOf(apiVersion: string): string {
  return apiVersion.slice(apiVersion.indexOf("/") + 1);
}

/** Versions of one internal type: those of autoscaling, and the two APIs for events. */
function isSameType(declared: TypeName, expected: ExpectedType): boolean {
  return declared.kind === expected.kind && goPackage(declared.apiVersion) === goPackage(expected.apiVersion);
}

/** The package of a group's internal types: `rbac` for `rbac.authorization.k8s.io`. Source: kubernetes pkg/apis. */
export function goPackage(apiVersion: string): string {
  const [group = ""] = apiVersion.includes("/") ? apiVersion.split(/[./]/) : [];
  return group === "" || group === "events" ? "core" : group;
}

/**
 * Maps each removed but still decodable `version kind` to its current version. Source: the install packages of
 * kubernetes pkg/apis.
 */
const REMOVED_VERSIONS: Readonly<Record<string, string>> = {
  ...replacedBy("apps/v1", ["apps/v1beta1", "apps/v1beta2"], ["ControllerRevision", "Deployment", "StatefulSet"]),
  ...replacedBy("apps/v1", ["apps/v1beta2", "extensions/v1beta1"], ["DaemonSet", "ReplicaSet"]),
  ...replacedBy("apps/v1", ["extensions/v1beta1"], ["Deployment"]),
  ...replacedBy("networking.k8s.io/v1", ["extensions/v1beta1", "networking.k8s.io/v1beta1"], ["Ingress"]),
  ...replacedBy("networking.k8s.io/v1", ["extensions/v1beta1"], ["NetworkPolicy"]),
  ...replacedBy("batch/v1", ["batch/v1beta1"], ["CronJob"]),
  ...replacedBy("policy/v1", ["policy/v1beta1"], ["PodDisruptionBudget"]),
  ...replacedBy("discovery.k8s.io/v1", ["discovery.k8s.io/v1beta1"], ["EndpointSlice"]),
  ...replacedBy(
    "storage.k8s.io/v1",
    ["storage.k8s.io/v1beta1"],
    ["CSIDriver", "CSINode", "StorageClass", "VolumeAttachment"],
  ),
  ...replacedBy(
    "rbac.authorization.k8s.io/v1",
    ["rbac.authorization.k8s.io/v1alpha1", "rbac.authorization.k8s.io/v1beta1"],
    ["ClusterRole", "ClusterRoleBinding", "Role", "RoleBinding"],
  ),
};

function replacedBy(
  current: string,
  versions: readonly string[],
  kinds: readonly string[],
): Readonly<Record<string, string>> {
  return Object.fromEntries(versions.flatMap((version) => kinds.map((kind) => [`${version} ${kind}`, current])));
}
