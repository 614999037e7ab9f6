// Follows kubernetes v1.36 staging/src/k8s.io/apiserver/pkg/registry/rest/create.go and generic/registry/store.go Create.
import { pathSegmentProblems } from "../../../api/names.ts";
import type { KubernetesObject, ObjectMeta } from "../../../api/object.ts";
import type { Status } from "../../../api/status.ts";
import { internalError } from "../failure.ts";
import type { FieldError } from "./validation/field-error.ts";
import { allowPrefix, validateAnyMetadata, validateMetadata } from "./metadata.ts";
import { invalidStatus, unexpectedStatus } from "./status-error.ts";
import type { Allocated, Context, Strategy, Supply } from "./strategy.ts";

type NotAllocated = Exclude<Allocated<KubernetesObject>, { readonly kind: "allocated" }>;

/** The object to store, or the reason for rejecting it. */
export type PrepareResult<Kind extends KubernetesObject = KubernetesObject> =
  | { readonly kind: "ready"; readonly object: Kind; readonly warnings: readonly string[] }
  | { readonly kind: "refused"; readonly status: Status; readonly warnings?: readonly string[] };

/**
 * Prepares a decoded, defaulted and admitted object for storage: sets its name, UID and creation time, applies the
 * strategy, and validates it. Only kinds that allocate addresses or ports need `allocator`.
 */
export function beforeCreate(
  strategy: Strategy,
  body: KubernetesObject,
  context: Context,
  allocator?: Supply,
): PrepareResult {
  const named: KubernetesObject = { ...body, metadata: newMetadata(body.metadata, strategy, context) };
  const { resource } = strategy;
  const name = named.metadata.name ?? "";
  const allocated = allocate(strategy, named, allocator);
  if (allocated.kind !== "allocated") return allocationFailure(strategy, name, allocated);
  const bodyWarnings = strategy.bodyWarnings?.(named) ?? [];
  const object = strategy.prepareForCreate(allocated.object, context);
  const validateMeta = strategy.takesAnyFinalizer === true ? validateAnyMetadata : validateMetadata;
  const errors = [...validateMeta(object, resource.namespaced, strategy.nameRule), ...strategy.validate(object)];
  if (errors.length > 0) return { ...rejectAsInvalid(strategy, name, errors), warnings: bodyWarnings };
  const common = validateAnyMetadata(object, resource.namespaced, pathRule);
  if (common.length > 0) return rejectAsInvalid(strategy, name, common);
  return { kind: "ready", object, warnings: [...bodyWarnings, ...strategy.warnings(object)] };
}

function allocate(
  strategy: Strategy,
  object: KubernetesObject,
  allocator: Supply | undefined,
): ReturnType<NonNullable<Strategy["allocate"]>> {
  if (strategy.allocate === undefined || allocator === undefined) return { kind: "allocated", object };
  return strategy.allocate(object, undefined, allocator);
}

export function allocationFailure(strategy: Strategy, name: string, failure: NotAllocated): PrepareResult {
  if (failure.kind === "refused") return rejectAsInvalid(strategy, name, failure.errors);
  const statusOf = failure.isPlain === true ? unexpectedStatus : internalError;
  return { kind: "refused", status: statusOf(failure.message) };
}

/** Every name must fit in a path, whatever its kind allows. */
export const pathRule: (name: string, isPrefix: boolean) => readonly string[] = allowPrefix(pathSegmentProblems);

export function rejectAsInvalid(strategy: Strategy, name: string, errors: readonly FieldError[]): PrepareResult {
  const { kind, group } = strategy.resource;
  // Upstream reports the storage group.
  return { kind: "refused", status: invalidStatus({ kind, group: strategy.stored?.group ?? group }, name, errors) };
}

const SYSTEM_FIELDS = [
  "creationTimestamp",
  "uid",
  "deletionTimestamp",
  "deletionGracePeriodSeconds",
  "selfLink",
] as const;

/**
 * Removes the fields that only the server may set. Source: apiserver/pkg/registry/rest/meta.go
 * WipeObjectMetaSystemFields.
 */
export function withoutSystemFields(metadata: ObjectMeta & { readonly selfLink?: string }): ObjectMeta {
  if (SYSTEM_FIELDS.every((key) => metadata[key] === undefined)) return metadata;
  const {
    creationTimestamp: _c,
    uid: _u,
    deletionTimestamp: _d,
    deletionGracePeriodSeconds: _g,
    selfLink: _s,
    ...rest
  } = metadata;
  return rest;
}

function withoutVersion(metadata: ObjectMeta): ObjectMeta {
  const { resourceVersion: _, ...rest } = metadata;
  return rest;
}

function newMetadata(metadata: ObjectMeta, strategy: Strategy, context: Context): ObjectMeta {
  const clientMetadata = withoutSystemFields(
    metadata.resourceVersion === undefined ? metadata : withoutVersion(metadata),
  );
  const name = nameOf(metadata, context);
  const namespace = strategy.resource.namespaced ? (metadata.namespace ?? context.namespace) : metadata.namespace;
  return {
    ...clientMetadata,
    ...(name === "" ? {} : { name }),
    ...(namespace === undefined || namespace === "" ? {} : { namespace }),
    creationTimestamp: context.time,
    uid: context.uid,
  };
}

/** A generated name has at most 63 characters, five of which are random. Source: apiserver/pkg/storage/names. */
const GENERATED_BASE_MAX = 58;

function nameOf({ name = "", generateName = "" }: ObjectMeta, context: Context): string {
  if (name !== "" || generateName === "") return name;
  return generateName.slice(0, GENERATED_BASE_MAX) + context.suffix;
}
