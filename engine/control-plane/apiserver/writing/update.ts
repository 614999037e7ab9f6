// After kubernetes v1.36 staging/src/k8s.io/apiserver/pkg/endpoints/handlers/update.go and registry/generic/registry/store.go Update.
import { escalationProblem } from "../authorization/escalation.ts";
import { goQuote } from "../../../api/go/quote.ts";
import type { KubernetesObject } from "../../../api/object.ts";
import type { Status } from "../../../api/status.ts";
import { isEqual } from "../../../api/semantic-equal.ts";
import { admitMutating, admitValidating, rejectUnlessWaiting } from "../admission/index.ts";
import type { Admission } from "../admission/plugin.ts";
import { expectedOf, readBody } from "./body.ts";
import { extraServiceWrites } from "../allocation/service-writes.ts";
import { createFrom, inNamespace, namespaceMismatch } from "./create.ts";
import { statusResponse, badRequest, conflict, OPTIMISTIC_LOCK_MESSAGE } from "../failure.ts";
import { isStale } from "../encryption/encryption.ts";
import { trackUpdate } from "../managed-fields/track.ts";
import { findObject, collectionKey } from "../reading/objects.ts";
import { dedupOwnerReferences } from "./owner-references.ts";
import { isDryRun } from "./dry-run.ts";
import { optionsProblem } from "./options.ts";
import { objectResponse, notFoundResponse } from "../reading/read.ts";
import { beforeUpdate } from "../registry/before-update.ts";
import { invalid } from "../registry/validation/field-error.ts";
import { invalidStatus, unexpectedStatus } from "../registry/status-error.ts";
import { resourceKeyOf, storageKey } from "../served.ts";
import { toServedVersion } from "../reading/convert.ts";
import { type EtcdContinuation, type ServerCall, commit, respond, type ServerTurn } from "../state.ts";
import { scaleOf } from "../scale-object.ts";
import { allocatorFor } from "../allocation/allocator.ts";
import { withWarnings } from "../warning-header.ts";
import { asStored, contextOf, deleteTransaction, replaceTransaction } from "./write.ts";

/** PUT of an object or of a subresource that carries the whole object. */
export function updateObject(turn: ServerTurn, call: ServerCall): void {
  const { exchange, served, info } = call;
  const problem = optionsProblem(exchange.request, "UpdateOptions");
  if (problem !== undefined) return respond(turn, exchange, statusResponse(problem));
  const old = findObject(turn.state, call);
  const body = readBody(call, expectedOf(served), old);
  if (body.kind === "refused") return respond(turn, exchange, statusResponse(body.status));
  const mismatch = namespaceMismatch(call, body.object) ?? nameMismatch(call, body.object);
  if (mismatch !== undefined) return respond(turn, exchange, statusResponse(badRequest(mismatch)));
  if (old === undefined) {
    const canCreate =
      served.strategy.createOnUpdate && info.subresource === "" && (body.object.metadata.uid ?? "") === "";
    return canCreate
      ? createFrom(turn, call, withName(body.object, info.name))
      : respond(turn, exchange, notFoundResponse(call));
  }
  updateFrom(turn, call, { old, object: withName(body.object, info.name), operation: "update" });
}

export function nameMismatch(call: ServerCall, object: KubernetesObject): string | undefined {
  const { name = "" } = object.metadata;
  if (name === call.info.name) return undefined;
  if (name === "")
    return `the name of the object (${call.info.name} based on URL) was undeterminable: name must be provided`;
  return `the name of the object (${name}) does not match the name on the URL (${call.info.name})`;
}

function withName(object: KubernetesObject, name: string): KubernetesObject {
  return object.metadata.name === name ? object : { ...object, metadata: { ...object.metadata, name } };
}

/** A stored object and its replacement. */
export interface ObjectUpdate {
  readonly old: KubernetesObject;
  /** Decoded, in the served version. */
  readonly object: KubernetesObject;
  /** With `update`, the managed fields still need updating. With `tracked`, server-side apply has done that. */
  readonly operation: "update" | "tracked";
  /** The UID in a PUT is a precondition. The UID in a patch is not. */
  readonly isPatch?: boolean;
  /** The client gets the Scale of the object and not the object. */
  readonly as?: "scale";
}

/** Admits, validates and stores the decoded object of an update or patch. */
export function updateFrom(turn: ServerTurn, call: ServerCall, update: ObjectUpdate): void {
  const { exchange, served, info } = call;
  const { strategy } = served;
  const old = toServedVersion(update.old, served);
  const stale = preconditionError(call, update, old);
  if (stale !== undefined) return respond(turn, exchange, statusResponse(stale));
  const object = dedupOwnerReferences(call, strategy.defaults(update.object, old));
  const versioned = withCurrentVersion(inNamespace(object, old.metadata.namespace ?? ""), old);
  const tracked = update.operation === "tracked" ? versioned : trackUpdate(call, versioned, old, update.as);
  const admission: Admission = { call, operation: "UPDATE", object: tracked, old };
  const mutated = admitMutating(turn, admission);
  if (mutated.kind === "refused") return rejectUnlessWaiting(turn, exchange, mutated.status);
  const escalation = escalationProblem(turn.state, call, { object: mutated.object, old });
  if (escalation !== undefined) return respond(turn, exchange, statusResponse(escalation));
  const context = contextOf(turn, call);
  const supply = allocatorFor(turn, strategy, isDryRun(exchange.request));
  const prepared = beforeUpdate(strategy, mutated.object, {
    old,
    context,
    ...(info.subresource === "" ? {} : { subresource: info.subresource }),
    ...(supply === undefined ? {} : { supply }),
  });
  if (prepared.kind === "refused") return respond(turn, exchange, statusResponse(prepared.status));
  call.warnings.push(...prepared.warnings);
  const refusal = admitValidating(turn, { ...admission, object: prepared.object });
  if (refusal !== undefined) return rejectUnlessWaiting(turn, exchange, refusal);
  writeUpdate(turn, call, { ...update, object: asStored(prepared.object, served) });
}

/** Writes a prepared object, unless it changes nothing; removes it when its last finalizer is gone. */
function writeUpdate(turn: ServerTurn, call: ServerCall, update: Pick<ObjectUpdate, "old" | "object" | "as">): void {
  const { exchange, served } = call;
  const { old, object } = update;
  const isSame = object === old || isEqual(object, old);
  const name = collectionKey(served, old.metadata.namespace ?? "", old.metadata.name ?? "");
  const { prefix } = served;
  const isCurrent = isSame && !(turn.state.encrypted && isStale(turn.state, storageKey(prefix, name), old));
  if (isCurrent || isDryRun(exchange.request))
    return respond(turn, exchange, responseFor(call, isSame ? old : object, update.as));
  if (shouldDeleteDuringUpdate(object, old) || isEmptiedNamespace(prefix, object)) {
    const response = objectResponse(call, { code: 200, object });
    return commitWrite(turn, call, { ...deleteTransaction(prefix, name, old), answer: { kind: "response", response } });
  }
  const transaction = replaceTransaction(prefix, name, update);
  const success = [...transaction.success, ...extraServiceWrites(turn, object, old)];
  const place = resourceKeyOf(served.strategy.resource);
  const shape = update.as === "scale" ? { asScale: true } : {};
  const answer: EtcdContinuation = {
    kind: "object",
    code: 200,
    place,
    prefix,
    name,
    warnings: call.warnings,
    ...shape,
  };
  commitWrite(turn, call, { ...transaction, success, answer });
}

function responseFor(
  call: ServerCall,
  object: KubernetesObject,
  as: ObjectUpdate["as"],
): ReturnType<typeof objectResponse> {
  const { scale } = call.served.strategy;
  return as === "scale" && scale !== undefined
    ? { code: 200, body: scaleOf(object, scale), ...withWarnings(call.warnings) }
    : objectResponse(call, { code: 200, object });
}

export function commitWrite(
  turn: ServerTurn,
  call: ServerCall,
  write: ReturnType<typeof replaceTransaction> & { readonly answer: EtcdContinuation },
): void {
  const { failure, answer } = write;
  const { extraTransaction } = call;
  const compare =
    extraTransaction.compare.length === 0 ? write.compare : [...write.compare, ...extraTransaction.compare];
  const success =
    extraTransaction.success.length === 0 ? write.success : [...write.success, ...extraTransaction.success];
  const { subresource, verb } = call.info;
  const fullVerb = subresource === "" ? verb : `${verb} ${subresource}`;
  commit(
    turn,
    { compare, success, failure },
    { exchange: call.exchange, user: call.user.name, verb: fullVerb, answer },
  );
}

/** A terminating object is removed with its last finalizer. Source: store.go ShouldDeleteDuringUpdate. */
function shouldDeleteDuringUpdate(object: KubernetesObject, old: KubernetesObject): boolean {
  if (object.metadata.deletionTimestamp === undefined) return false;
  if ((object.metadata.finalizers?.length ?? 0) > 0 || (old.metadata.finalizers?.length ?? 0) === 0) return false;
  return (old.metadata.deletionGracePeriodSeconds ?? 0) === 0;
}

/** Source: pkg/registry/core/namespace/storage/storage.go ShouldDeleteNamespaceDuringUpdate. */
function isEmptiedNamespace(prefix: string, object: KubernetesObject): boolean {
  if (prefix !== "namespaces" || object.metadata.deletionTimestamp === undefined) return false;
  const specFinalizers = (object.spec as { readonly finalizers?: readonly string[] } | undefined)?.finalizers ?? [];
  return specFinalizers.length === 0 && (object.metadata.finalizers?.length ?? 0) === 0;
}

function preconditionError(
  call: ServerCall,
  { object, isPatch = false }: ObjectUpdate,
  old: KubernetesObject,
): Status | undefined {
  const { group, plural } = call.served.strategy.resource;
  const resource = { group, resource: plural };
  const { resourceVersion = "", uid = "", name = "" } = object.metadata;
  if (!/^\d*$/.test(resourceVersion)) return unexpectedStatus(versionParseError(resourceVersion));
  if (!isPatch && uid !== "" && uid !== old.metadata.uid) return uidConflict(call, old, uid);
  if (Number(resourceVersion) === 0 && !call.served.strategy.unconditionalUpdate) {
    const problem = invalid("metadata.resourceVersion", 0, "must be specified for an update");
    return invalidStatus({ group, kind: plural }, name, [problem]);
  }
  if (Number(resourceVersion) === 0 || resourceVersion === old.metadata.resourceVersion) return undefined;
  return conflict(resource, name, { message: OPTIMISTIC_LOCK_MESSAGE });
}

/** The error for an update whose UID belongs to an earlier object of the same name. */
export function uidConflict(call: ServerCall, { metadata }: KubernetesObject, uid: string): Status {
  const { group, plural } = call.served.strategy.resource;
  const { namespace = "", name = "", uid: found = "" } = metadata;
  const key = storageKey(call.served.prefix, collectionKey(call.served, namespace, name));
  return conflict({ group, resource: plural }, name, {
    message: preconditionFailedMessage(key, { wanted: uid, found }),
  });
}

/**
 * Upstream passes this parse error through unwrapped. Source: apiserver/pkg/storage/api_object_versioner.go
 * ObjectResourceVersion.
 */
function versionParseError(version: string): string {
  return `strconv.ParseUint: parsing ${goQuote(version)}: invalid syntax`;
}

/** Source: apiserver/pkg/storage/errors.go NewInvalidObjError and StorageError.Error; the revision is not known there. */
export function preconditionFailedMessage(
  key: string,
  { name = "UID", wanted, found }: { readonly name?: string; readonly wanted: string; readonly found: string },
): string {
  const problem = `Precondition failed: ${name} in precondition: ${wanted}, ${name} in object meta: ${found}`;
  return `StorageError: invalid object, Code: 4, Key: ${key}, ResourceVersion: 0, AdditionalErrorMsg: ${problem}`;
}

function withCurrentVersion(object: KubernetesObject, old: KubernetesObject): KubernetesObject {
  const { resourceVersion } = old.metadata;
  if (object.metadata.resourceVersion === resourceVersion || resourceVersion === undefined) return object;
  return { ...object, metadata: { ...object.metadata, resourceVersion } };
}
