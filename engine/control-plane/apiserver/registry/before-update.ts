// Follows kubernetes v1.36 staging/src/k8s.io/apiserver/pkg/registry/rest/update.go.
import type { KubernetesObject, ObjectMeta } from "../../../api/object.ts";
import { allocationFailure, pathRule, type PrepareResult, rejectAsInvalid } from "./before-create.ts";
import type { FieldError } from "./validation/field-error.ts";
import { validateAnyMetadata, validateAnyMetadataUpdate } from "./metadata.ts";
import { hasSameValidatedMetadata } from "./validation/metadata-checks.ts";
import type { Context, Strategy, Supply, UpdateStrategy } from "./strategy.ts";

/** What an update needs besides the body. */
export interface UpdateRequest {
  readonly old: KubernetesObject;
  readonly context: Context;
  /** `status` and so on; absent: the object itself. */
  readonly subresource?: string;
  readonly supply?: Supply;
}

/**
 * Makes a decoded, defaulted and admitted body into the object that replaces `old`. The result is `old` itself when nothing has
 * changed, and it shares every unchanged part with it.
 */
export function beforeUpdate(strategy: Strategy, body: KubernetesObject, request: UpdateRequest): PrepareResult {
  const { old, context, subresource, supply: allocator } = request;
  const updateStrategy = subresource === undefined ? strategy.update : strategy.subresources[subresource];
  if (updateStrategy === undefined) return rejectAsInvalid(strategy, old.metadata.name ?? "", []);
  const allocated =
    subresource === undefined && strategy.allocate !== undefined && allocator !== undefined
      ? strategy.allocate(body, old, allocator)
      : { kind: "allocated" as const, object: body };
  if (allocated.kind !== "allocated") return allocationFailure(strategy, old.metadata.name ?? "", allocated);
  const object = prepare(updateStrategy, allocated.object, old, context);
  const errors = [...commonErrors(strategy, object, old), ...updateStrategy.validateUpdate(object, old)];
  if (errors.length > 0) return rejectAsInvalid(strategy, object.metadata.name ?? "", errors);
  return { kind: "ready", object, warnings: subresource === undefined ? strategy.warnings(object, old) : [] };
}

function prepare(
  updateStrategy: UpdateStrategy,
  body: KubernetesObject,
  old: KubernetesObject,
  context: Context,
): KubernetesObject {
  const generation = old.metadata.generation;
  const withOldGeneration = body.metadata.generation === generation ? body : withGeneration(body, generation);
  const prepared = updateStrategy.prepareForUpdate(withOldGeneration, old, context);
  const metadata = preserveSystemFields(prepared.metadata, old.metadata);
  return metadata === prepared.metadata ? prepared : { ...prepared, metadata };
}

function withGeneration(object: KubernetesObject, generation: number | undefined): KubernetesObject {
  const { generation: _, ...rest } = object.metadata;
  return { ...object, metadata: generation === undefined ? rest : { ...rest, generation } };
}

/** Restores the UID, creation time and deletion fields, which an update cannot remove. */
function preserveSystemFields(submitted: ObjectMeta & { readonly selfLink?: string }, old: ObjectMeta): ObjectMeta {
  const metadata = submitted.selfLink === undefined ? submitted : withoutSelfLink(submitted);
  const uid = (metadata.uid ?? "") === "" ? old.uid : metadata.uid;
  const grace = metadata.deletionGracePeriodSeconds ?? old.deletionGracePeriodSeconds;
  const isPreserved =
    uid === metadata.uid &&
    metadata.creationTimestamp === old.creationTimestamp &&
    (old.deletionTimestamp === undefined || metadata.deletionTimestamp === old.deletionTimestamp) &&
    grace === metadata.deletionGracePeriodSeconds;
  if (isPreserved) return metadata;
  return {
    ...metadata,
    ...(uid === undefined ? {} : { uid }),
    ...(old.creationTimestamp === undefined ? {} : { creationTimestamp: old.creationTimestamp }),
    ...(old.deletionTimestamp === undefined ? {} : { deletionTimestamp: old.deletionTimestamp }),
    ...(grace === undefined ? {} : { deletionGracePeriodSeconds: grace }),
  };
}

/** `selfLink` is never stored. Source: apiserver/pkg/storage/api_object_versioner.go PrepareObjectForStorage. */
function withoutSelfLink(metadata: ObjectMeta & { readonly selfLink?: string }): ObjectMeta {
  const { selfLink: _, ...rest } = metadata;
  return rest;
}

/** Rules that hold for the metadata of every kind. */
function commonErrors(strategy: Strategy, object: KubernetesObject, old: KubernetesObject): FieldError[] {
  const { metadata } = object;
  if (metadata === old.metadata) return [];
  const isSame = hasSameValidatedMetadata(metadata, old.metadata) && metadata.namespace === old.metadata.namespace;
  const metadataErrors = isSame ? [] : validateAnyMetadata(object, strategy.resource.namespaced, pathRule);
  return [...metadataErrors, ...validateAnyMetadataUpdate(metadata, old.metadata)];
}
