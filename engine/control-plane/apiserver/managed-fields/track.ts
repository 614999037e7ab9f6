// Updates an object's managedFields on create and update.
// Follows kubernetes v1.36 staging/src/k8s.io/apimachinery/pkg/util/managedfields (fieldmanager.go, stripmeta.go); not modeled: conversion between versions.
import type { KubernetesObject, ManagedFieldsEntry } from "../../../api/object.ts";
import { type Schema, schemaNamed } from "../../../api/schema.ts";
import { rfc3339 } from "../../../foundations/formats/time.ts";
import type { StructuralSchema } from "../custom/structural.ts";
import { typeOfCustom } from "../custom/apply-schema.ts";
import { fieldManagerOf } from "../writing/options.ts";
import { decode } from "../registry/decoding/decode.ts";
import type { ServedResource } from "../served.ts";
import { type ServerCall, timeOf } from "../state.ts";
import { compare, type FieldComparison } from "./compare.ts";
import { type FieldOwner, withFields, withoutFields } from "./entries.ts";
import type { FieldSet } from "./field-set.ts";
import { withoutResetFields, resetFieldsOf, type ManagedFieldsTarget } from "./reset-fields.ts";
import { type MergeShape, shapeOfSchema } from "./shape.ts";

/** The object with the fields of a create recorded under its manager. */
export function trackCreate(call: ServerCall, object: KubernetesObject): KubernetesObject {
  return track(call, object, { before: emptyOf(call.served), subresource: "" });
}

/** The object with the fields that an update changes recorded under its manager. */
export function trackUpdate(
  call: ServerCall,
  object: KubernetesObject,
  old: KubernetesObject,
  subresource: string = call.info.subresource,
): KubernetesObject {
  return track(call, object, { before: old, subresource });
}

interface Baseline {
  readonly before: KubernetesObject;
  readonly subresource: string;
}

function track(call: ServerCall, object: KubernetesObject, baseline: Baseline): KubernetesObject {
  const { before, subresource } = baseline;
  const submitted = object.metadata.managedFields;
  // For a custom resource, an empty list counts as absent.
  const ignoresSubmitted = subresource !== "" || (call.served.isCustom && submitted?.length === 0);
  const entries = ignoresSubmitted ? (before.metadata.managedFields ?? []) : entriesOf(object, before);
  // An existing object without managers stays untracked until its first apply. Source:
  // NewProbabilisticSkipNonAppliedManager.
  if (entries.length === 0 && before.metadata.uid !== undefined) return withEntries(object, entries);
  const difference = compareObjects(before, object, { served: call.served, subresource });
  const remaining = withoutFields(withoutFields(entries, difference.changed), difference.removed);
  const { changed } = difference;
  const time = rfc3339(timeOf(call.moment));
  // The changed fields were removed from every manager, and now go to this one.
  const update = { fields: changed ?? {}, ...(subresource === "scale" ? {} : { time }) };
  const updated = changed === undefined ? remaining : withFields(remaining, ownerOf(call, subresource), update);
  return withEntries(object, updated);
}

/**
 * The entries that an apply starts from. An untracked object's fields go to `before-first-apply`. Source:
 * NewProbabilisticSkipNonAppliedManager.
 */
export function entriesBeforeApply(call: ServerCall, live: KubernetesObject): readonly ManagedFieldsEntry[] {
  const { managedFields = [] } = live.metadata;
  if (managedFields.length > 0) return managedFields;
  const { served, info } = call;
  const { changed } = compareObjects(emptyOf(served), live, { served, subresource: info.subresource });
  if (changed === undefined) return [];
  const owner = { ...ownerOf(call, info.subresource), manager: "before-first-apply" };
  return withFields([], owner, { fields: changed, time: rfc3339(timeOf(call.moment)) });
}

function ownerOf(call: ServerCall, subresource: string): FieldOwner {
  return {
    manager: fieldManagerOf(call.exchange.request),
    operation: "Update",
    apiVersion: call.served.apiVersion,
    subresource,
  };
}

/** Uses the request's managedFields if it has any, and otherwise the old object's. `[]` and `[{}]` clear them. */
function entriesOf(object: KubernetesObject, before: KubernetesObject): readonly ManagedFieldsEntry[] {
  const submitted = object.metadata.managedFields;
  if (submitted === undefined) return before.metadata.managedFields ?? [];
  const isReset = submitted.length < 2 && (submitted[0]?.manager ?? "") === "" && submitted[0]?.operation === undefined;
  return isReset ? [] : submitted.filter((entry) => Object.keys(entry.fieldsV1 ?? {}).length > 0);
}

export function withEntries(object: KubernetesObject, entries: readonly ManagedFieldsEntry[]): KubernetesObject {
  const previous = object.metadata.managedFields;
  if (previous === entries || (previous === undefined && entries.length === 0)) return object;
  if (entries.length > 0) return { ...object, metadata: { ...object.metadata, managedFields: entries } };
  const { managedFields: _, ...metadata } = object.metadata;
  return { ...object, metadata };
}

/** Metadata fields that are never managed. Source: managedfields/internal/stripmeta.go. */
const UNMANAGED_METADATA: ReadonlySet<string> = new Set([
  "name",
  "namespace",
  "creationTimestamp",
  "selfLink",
  "uid",
  "clusterName",
  "generation",
  "managedFields",
  "resourceVersion",
]);

/** Compares the fields that a write to this object or subresource can manage. */
export function compareObjects(
  before: KubernetesObject,
  after: KubernetesObject,
  target: ManagedFieldsTarget,
): FieldComparison {
  const shape = shapeOf(target.served);
  const left = before as unknown as Readonly<Record<string, unknown>>;
  const right = after as unknown as Readonly<Record<string, unknown>>;
  const changed: Record<string, FieldSet> = {};
  const removed: Record<string, FieldSet> = {};
  const reset = resetFieldsOf(target);
  const compareField = (key: string): void => {
    if (left[key] === right[key] || reset[key] === "all" || key === "apiVersion" || key === "kind") return;
    const member = memberOf(shape, key);
    const result = key === "metadata" ? compareMetadata(before, after, member) : compare(left[key], right[key], member);
    const gained = withoutResetFields(reset, key, result.changed);
    const lost = withoutResetFields(reset, key, result.removed);
    if (gained !== undefined) changed[`f:${key}`] = gained;
    if (lost !== undefined) removed[`f:${key}`] = lost;
  };
  for (const key in left) compareField(key);
  for (const key in right) if (!(key in left)) compareField(key);
  return { changed: nonEmpty(changed), removed: nonEmpty(removed) };
}

function nonEmpty(set: Record<string, FieldSet>): FieldSet | undefined {
  for (const _ in set) return set;
  return undefined;
}

export function shapeOf(served: ServedResource): MergeShape {
  return shapeOfSchema(typeOf(served));
}

/** The schema of a built-in or custom kind. */
export function typeOf({ schema, openApiSchema }: ServedResource): Schema | undefined {
  if (schema !== undefined) return schemaNamed(schema);
  return openApiSchema === undefined ? undefined : typeOfCustom(openApiSchema as StructuralSchema);
}

export function memberOf(shape: MergeShape, key: string): MergeShape {
  return shape.kind === "record" ? shape.member(key) : { kind: "leaf" };
}

/** Metadata is always there; only its own fields count. */
function compareMetadata(before: KubernetesObject, after: KubernetesObject, shape: MergeShape): FieldComparison {
  return compare(managedPart(before.metadata), managedPart(after.metadata), shape);
}

export function managedPart(metadata: object): object {
  const all = metadata as Readonly<Record<string, unknown>>;
  const managed: Record<string, unknown> = {};
  for (const key in all) if (!UNMANAGED_METADATA.has(key)) managed[key] = all[key];
  return managed;
}

const empties = new Map<string, KubernetesObject>();

/** The kind's zero value, as Go serializes it. Cached for each kind. */
export function emptyOf(served: ServedResource): KubernetesObject {
  const name = served.schema ?? "";
  const cached = empties.get(name);
  if (cached !== undefined) return cached;
  const decoded = name === "" ? undefined : decode({}, name);
  const empty: KubernetesObject = { metadata: {}, ...(decoded?.kind === "decoded" ? decoded.value : {}) };
  empties.set(name, empty);
  return empty;
}
