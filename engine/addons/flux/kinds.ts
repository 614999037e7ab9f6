// The two kinds of Flux 2.8. Source: the API references of source-controller and kustomize-controller 1.8.
import type { KubernetesObject, NamespacedObject } from "../../api/object.ts";
import { parseDuration } from "../../foundations/formats/duration.ts";
import type { Millis } from "../../foundations/kernel/process.ts";
import { ANY_OBJECT_SCHEMA, type AddonSchema, type CustomKind } from "../custom-resource.ts";

export const FLUX_VERSION = "2.8.8";
export const FLUX_NAMESPACE = "flux-system";
export const REQUESTED_AT = "reconcile.fluxcd.io/requestedAt";
export const FINALIZER = "finalizers.fluxcd.io";

/** Also the prefix of the labels and annotations on the objects that a Kustomization applies. */
export const KUSTOMIZE_GROUP = "kustomize.toolkit.fluxcd.io";

export interface FluxCondition {
  readonly type: string;
  readonly status: "True" | "False" | "Unknown";
  readonly reason: string;
  readonly message: string;
  readonly observedGeneration?: number;
  readonly lastTransitionTime?: string;
}

export interface InventoryEntry {
  /** `NAMESPACE_NAME_GROUP_KIND` */
  readonly id: string;
  readonly v: string;
}

/** The status of either kind. */
export interface FluxStatus {
  readonly conditions?: readonly FluxCondition[];
  readonly observedGeneration?: number;
  readonly lastHandledReconcileAt?: string;
  readonly artifact?: { readonly revision: string; readonly [field: string]: unknown };
  readonly lastAppliedRevision?: string;
  readonly lastAttemptedRevision?: string;
  readonly inventory?: { readonly entries: readonly InventoryEntry[] };
}

export interface FluxObject extends NamespacedObject {
  readonly spec: { readonly interval: string; readonly suspend?: boolean; readonly timeout?: string };
  readonly status?: FluxStatus;
}

export interface Reference {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly name: string;
  readonly namespace?: string;
}

export interface GitRepository extends FluxObject {
  readonly spec: FluxObject["spec"] & {
    readonly url: string;
    readonly ref?: Readonly<Partial<Record<"branch" | "tag" | "commit" | "name" | "semver", string>>>;
    readonly secretRef?: Reference;
    readonly ignore?: string;
  };
}

export interface Kustomization extends FluxObject {
  readonly spec: FluxObject["spec"] & {
    readonly sourceRef: Reference;
    readonly path?: string;
    readonly prune: boolean;
    readonly force?: boolean;
    readonly wait?: boolean;
    readonly retryInterval?: string;
    readonly targetNamespace?: string;
    readonly serviceAccountName?: string;
    readonly deletionPolicy?: string;
    readonly dependsOn?: readonly (Reference & { readonly readyExpr?: string })[];
    readonly healthChecks?: readonly Reference[];
    readonly commonMetadata?: Pick<KubernetesObject["metadata"], "labels" | "annotations">;
  };
}

const TEXT: AddonSchema = { type: "string" };
const BOOLEAN: AddonSchema = { type: "boolean" };
const DURATION: AddonSchema = { type: "string", pattern: String.raw`^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$` };
const TEXT_MAP: AddonSchema = { type: "object", additionalProperties: TEXT };

const listOf = (items: AddonSchema): AddonSchema => ({ type: "array", items });
const each = (names: string, schema: AddonSchema): Readonly<Record<string, AddonSchema>> =>
  Object.fromEntries(names.split(" ").map((name) => [name, schema]));
const textFields = (names: string, ...required: readonly string[]): AddonSchema => ({
  type: "object",
  properties: each(names, TEXT),
  ...(required.length === 0 ? {} : { required }),
});

const readyColumn = (name: string, field: string): CustomKind["columns"][number] => ({
  name,
  type: "string",
  jsonPath: `.status.conditions[?(@.type=="Ready")].${field}`,
});
const COLUMNS = [
  { name: "Age", type: "date", jsonPath: ".metadata.creationTimestamp" },
  readyColumn("Ready", "status"),
  readyColumn("Status", "message"),
];
const STATUS: AddonSchema = {
  type: "object",
  default: { observedGeneration: -1 },
  properties: {
    observedGeneration: { type: "integer" },
    conditions: listOf({
      type: "object",
      required: ["message", "reason", "status", "type"],
      properties: {
        observedGeneration: { type: "integer" },
        ...each("lastTransitionTime message reason status type", TEXT),
      },
    }),
    artifact: textFields("digest lastUpdateTime path revision url", "revision"),
    inventory: { type: "object", properties: { entries: listOf(textFields("id v", "id", "v")) } },
    ...each("lastAppliedRevision lastAttemptedRevision lastHandledReconcileAt", TEXT),
  },
};

export const GIT_REPOSITORY: CustomKind = {
  group: "source.toolkit.fluxcd.io",
  version: "v1",
  kind: "GitRepository",
  plural: "gitrepositories",
  shortNames: ["gitrepo"],
  columns: [{ name: "URL", type: "string", jsonPath: ".spec.url" }, ...COLUMNS],
  status: STATUS,
  spec: {
    type: "object",
    required: ["interval", "url"],
    properties: {
      url: { type: "string", pattern: "^(http|https|ssh)://.*$" },
      interval: DURATION,
      timeout: { ...DURATION, default: "60s" },
      ref: textFields("branch commit name semver tag"),
      provider: { type: "string", enum: ["generic", "azure", "github"] },
      include: listOf(ANY_OBJECT_SCHEMA),
      sparseCheckout: listOf(TEXT),
      verify: ANY_OBJECT_SCHEMA,
      ...each("ignore serviceAccountName", TEXT),
      ...each("suspend recurseSubmodules", BOOLEAN),
      ...each("secretRef proxySecretRef", textFields("name", "name")),
    },
  },
};

export const KUSTOMIZATION: CustomKind = {
  group: KUSTOMIZE_GROUP,
  version: "v1",
  kind: "Kustomization",
  plural: "kustomizations",
  shortNames: ["ks"],
  columns: COLUMNS,
  status: STATUS,
  spec: {
    type: "object",
    required: ["interval", "prune", "sourceRef"],
    properties: {
      sourceRef: {
        type: "object",
        required: ["kind", "name"],
        properties: {
          kind: { type: "string", enum: ["OCIRepository", "GitRepository", "Bucket", "ExternalArtifact"] },
          ...each("apiVersion name namespace", TEXT),
        },
      },
      force: { type: "boolean", default: false },
      deletionPolicy: { type: "string", enum: ["MirrorPrune", "Delete", "WaitForTermination", "Orphan"] },
      dependsOn: listOf(textFields("name namespace readyExpr", "name")),
      healthChecks: listOf(textFields("apiVersion kind name namespace", "kind", "name")),
      images: listOf(textFields("digest name newName newTag", "name")),
      components: listOf(TEXT),
      commonMetadata: { type: "object", properties: each("annotations labels", TEXT_MAP) },
      ...each("interval retryInterval timeout", DURATION),
      ...each("prune suspend wait ignoreMissingComponents", BOOLEAN),
      ...each("path targetNamespace namePrefix nameSuffix serviceAccountName", TEXT),
      ...each("patches healthCheckExprs", listOf(ANY_OBJECT_SCHEMA)),
      ...each("decryption kubeConfig postBuild", ANY_OBJECT_SCHEMA),
    },
  },
};

export function millisOf(duration: string): Millis {
  const parsed = parseDuration(duration);
  return parsed.kind === "duration" ? Math.ceil(parsed.millis) : 0;
}

export function conditionOf(status: FluxStatus | undefined, type: string): FluxCondition | undefined {
  return status?.conditions?.find((condition) => condition.type === type);
}

/** The key of the object that a reference names, which is in the referrer's namespace by default. */
export function keyOfReference({ metadata }: KubernetesObject, { namespace, name }: Reference): string {
  return `${namespace || (metadata.namespace ?? "")}/${name}`;
}

/** Flux's own definitions do not require one. */
export function hasSpec(object: KubernetesObject): boolean {
  return "spec" in object;
}
