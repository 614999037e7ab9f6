// Builds a kind's strategy from its specific rules and the behavior that all built-in kinds share.
// Follows kubernetes v1.36 pkg/registry/GROUP/KIND/strategy.go.
import type { KubernetesObject, ObjectMeta } from "../../../api/object.ts";
import { type ResourceKind, resourceKindAt } from "../../../api/resource-kind.ts";
import { isSemanticallyEqual } from "../../../api/semantic-equal.ts";
import { ageOf } from "../../../foundations/formats/time.ts";
import { invariant } from "../../../foundations/kernel/invariant.ts";
import type { FieldError } from "./validation/field-error.ts";
import { type NameRule, subdomainName, validateMetadataUpdate } from "./metadata.ts";
import { updateChecksOf, metadataErrors } from "./validation/metadata-checks.ts";
import { emptyRecord, findDecodePlan } from "./decoding/decode-plan.ts";
import type { Cell, Context, DeletionRules, ScaleAccess, StoredAs, Strategy, UpdateStrategy } from "./strategy.ts";

/**
 * The rules specific to one kind. Omitted members get the common behavior. `Kind` is the decoded view of the object.
 */
export interface KindRules<Kind extends KubernetesObject> {
  /** `["apps", "v1", "deployments"]`. */
  readonly place: readonly [group: string, version: string, plural: string];
  readonly stored?: StoredAs;
  readonly nameRule?: NameRule;
  /** Accepts finalizers without a slash even if they are not standard Kubernetes finalizers. */
  readonly takesAnyFinalizer?: boolean;
  defaults?(object: Kind, old?: Kind): Kind;
  prepareForCreate?(object: Kind, context: Context): Kind;
  /** A client may set the status on create, as for Nodes. */
  readonly keepsStatusOnCreate?: boolean;
  /** Runs after the old status is restored and before the generation is incremented. */
  prepareForUpdate?(object: Kind, old: Kind, context: Context): Kind;
  validate?(object: Kind): readonly FieldError[];
  /** Defaults to `validate`. The metadata is validated separately. */
  validateUpdate?(object: Kind, old: Kind): readonly FieldError[];
  /** Rules of the status subresource beyond those for metadata. */
  validateStatus?(object: Kind, old: Kind): readonly FieldError[];
  /** Fills in fields that a status update omits. */
  prepareStatus?(object: Kind, old: Kind, context: Context): Kind;
  /** Metadata fields that a status update cannot change, in addition to the immutable ones. */
  readonly statusKeeps?: readonly (keyof ObjectMeta)[];
  warnings?(object: Kind, old?: Kind): readonly string[];
  bodyWarnings?: Strategy<Kind>["bodyWarnings"];
  /**
   * A change to one of these fields (`spec`, `metadata.annotations`) increments the generation. Empty if the kind has
   * no generation.
   */
  readonly generationOf?: readonly string[];
  /** More subresources that carry the whole object. */
  readonly subresources?: Readonly<Record<string, UpdateStrategy<Kind>>>;
  readonly scale?: ScaleAccess<Kind>;
  readonly createOnUpdate?: boolean;
  readonly unconditionalUpdate?: boolean;
  readonly deletion?: DeletionRules<Kind>;
  allocate?: Strategy<Kind>["allocate"];
  cells?(object: Kind, now: number): readonly Cell[];
  readonly fields?: Strategy<Kind>["fields"];
}

export function kindStrategy<Kind extends KubernetesObject>(rules: KindRules<Kind>): Strategy<Kind> {
  const [group, version, plural] = rules.place;
  const resource = resourceKindAt(group, version, plural);
  invariant(resource !== undefined, `${group}/${version} ${plural} is a built-in kind`);
  return buildStrategy(resource, rules);
}

/**
 * Returns the strategy for a kind without specific rules. It validates the metadata and handles the status subresource.
 */
export function plainStrategy(resource: ResourceKind): Strategy {
  return buildStrategy(resource, { place: [resource.group, resource.version, resource.plural] });
}

function buildStrategy<Kind extends KubernetesObject>(resource: ResourceKind, rules: KindRules<Kind>): Strategy<Kind> {
  const { stored, scale, allocate, bodyWarnings } = rules;
  const hasStatus = resource.subresources.some((subresource) => subresource.name === "status");
  const emptyStatus = emptyStatusOf(resource);
  const validate = (object: Kind): readonly FieldError[] => rules.validate?.(object) ?? [];
  return {
    resource: { ...resource, listKind: `${resource.kind}List` },
    ...(stored === undefined ? {} : { stored }),
    ...(scale === undefined ? {} : { scale }),
    ...(allocate === undefined ? {} : { allocate }),
    ...(bodyWarnings === undefined ? {} : { bodyWarnings }),
    defaults: (object, old) => rules.defaults?.(object, old) ?? object,
    prepareForCreate: (object, context) =>
      prepareCreate(object, {
        rules,
        emptyStatus: hasStatus && rules.keepsStatusOnCreate !== true ? emptyStatus : undefined,
        context,
      }),
    validate,
    warnings: (object, old) => rules.warnings?.(object, old) ?? [],
    nameRule: rules.nameRule ?? subdomainName,
    ...(rules.takesAnyFinalizer === true ? { takesAnyFinalizer: true } : {}),
    update: buildUpdateStrategy(resource, rules, hasStatus),
    subresources: { ...(hasStatus ? { status: buildStatusStrategy(rules) } : {}), ...rules.subresources },
    createOnUpdate: rules.createOnUpdate ?? false,
    unconditionalUpdate: rules.unconditionalUpdate ?? true,
    deletion: rules.deletion ?? { propagation: "Background" },
    columns: resource.columns,
    cells: (object, now) => rules.cells?.(object, now) ?? nameAndAge(object, now),
    fields: rules.fields ?? {},
  };
}

/** The cells of a kind whose table has no columns of its own. */
function nameAndAge(object: KubernetesObject, now: number): readonly Cell[] {
  return [object.metadata.name ?? "", ageOf(object.metadata.creationTimestamp, now)];
}

/** Returns the zero value of the kind's status, as Go serializes it. */
function emptyStatusOf(resource: ResourceKind): object | undefined {
  const status = findDecodePlan(resource.schema)?.fields.get("status");
  return status?.field.ref === undefined || !status.isAlwaysSerialized ? undefined : emptyRecord(status.field.ref);
}

interface CreatePreparation<Kind extends KubernetesObject> {
  readonly rules: KindRules<Kind>;
  /** Replaces the status that the client sent. If undefined, the client's status is kept. */
  readonly emptyStatus: object | undefined;
  readonly context: Context;
}

function prepareCreate<Kind extends KubernetesObject>(
  object: Kind,
  { rules, emptyStatus, context }: CreatePreparation<Kind>,
): Kind {
  const cleared = emptyStatus === undefined ? object : { ...object, status: emptyStatus };
  const initialized = (rules.generationOf ?? []).length > 0 ? withGeneration(cleared, 1) : cleared;
  return rules.prepareForCreate?.(initialized, context) ?? initialized;
}

export function withGeneration<Kind extends KubernetesObject>(object: Kind, generation: number): Kind {
  if (object.metadata.generation === generation) return object;
  return { ...object, metadata: { ...object.metadata, generation } };
}

function buildUpdateStrategy<Kind extends KubernetesObject>(
  resource: ResourceKind,
  rules: KindRules<Kind>,
  hasStatus: boolean,
): UpdateStrategy<Kind> {
  const checks = updateChecksOf(resource.kind);
  const { nameRule = subdomainName } = rules;
  return {
    prepareForUpdate(object, old, context) {
      const withOldStatus = hasStatus ? withMember(object, "status", old.status) : object;
      const prepared = rules.prepareForUpdate?.(withOldStatus, old, context) ?? withOldStatus;
      return incrementGenerationIfChanged(reuseEqualFields(prepared, old), old, rules.generationOf ?? []);
    },
    validateUpdate(object, old) {
      const isSame = object.metadata.annotations === old.metadata.annotations && isSameExceptMetadata(object, old);
      let createErrors: readonly FieldError[] | undefined;
      // An unchanged object has already passed validation.
      const validateAsNew = (): readonly FieldError[] =>
        (createErrors ??= isSame ? [] : (rules.validate?.(object) ?? []));
      let errors: readonly FieldError[] = [];
      for (const check of checks) {
        let checkErrors: readonly FieldError[];
        if (check === "rules") checkErrors = validateAsNew();
        else if (check === "own") checkErrors = rules.validateUpdate?.(object, old) ?? validateAsNew();
        else checkErrors = metadataErrors(object, old, { check, resource, nameRule });
        if (checkErrors.length > 0) errors = [...errors, ...checkErrors];
      }
      return errors;
    },
  };
}

function isSameExceptMetadata(object: KubernetesObject, old: KubernetesObject): boolean {
  const fields = object as unknown as Readonly<Record<string, unknown>>;
  const oldFields = old as unknown as Readonly<Record<string, unknown>>;
  for (const key in fields) if (key !== "metadata" && fields[key] !== oldFields[key]) return false;
  for (const key in oldFields) if (!(key in fields)) return false;
  return true;
}

/** Reuses the old reference for each semantically equal top-level field, so that `===` detects changes. */
function reuseEqualFields<Kind extends KubernetesObject>(object: Kind, old: Kind): Kind {
  if (object === old) return object;
  const fields = object as unknown as Readonly<Record<string, unknown>>;
  const oldFields = old as unknown as Readonly<Record<string, unknown>>;
  let copy: Record<string, unknown> | undefined;
  for (const key in fields) {
    if (key === "metadata" || fields[key] === oldFields[key] || !isSemanticallyEqual(fields[key], oldFields[key]))
      continue;
    if (oldFields[key] === undefined) continue;
    copy ??= { ...fields };
    copy[key] = oldFields[key];
  }
  return (copy ?? object) as Kind;
}

function incrementGenerationIfChanged<Kind extends KubernetesObject>(
  object: Kind,
  old: Kind,
  keys: readonly string[],
): Kind {
  if (keys.length === 0) return object;
  const isChanged = keys.some((key) => !isSemanticallyEqual(fieldAt(object, key), fieldAt(old, key)));
  return isChanged ? withGeneration(object, (old.metadata.generation ?? 0) + 1) : object;
}

function fieldAt(object: KubernetesObject, key: string): unknown {
  if (key === "metadata.annotations") return object.metadata.annotations;
  if (key === "metadata.labels") return object.metadata.labels;
  return (object as unknown as Readonly<Record<string, unknown>>)[key];
}

/** Sets the field, or removes it if `value` is undefined. */
export function withMember<Kind extends KubernetesObject>(object: Kind, key: "spec" | "status", value: unknown): Kind {
  if (object[key] === value) return object;
  if (value !== undefined) return { ...object, [key]: value };
  const { [key]: _, ...rest } = object;
  return rest as Kind;
}

function buildStatusStrategy<Kind extends KubernetesObject>(rules: KindRules<Kind>): UpdateStrategy<Kind> {
  return {
    prepareForUpdate: (object, old, context) =>
      applyStatusUpdate(rules.prepareStatus?.(object, old, context) ?? object, old, rules.statusKeeps ?? []),
    validateUpdate(object, old) {
      const metadataUpdateErrors =
        object.metadata === old.metadata ? [] : validateMetadataUpdate(object.metadata, old.metadata);
      if (object.status === old.status) return metadataUpdateErrors;
      const statusErrors = rules.validateStatus?.(object, old) ?? [];
      return statusErrors.length === 0 ? metadataUpdateErrors : [...metadataUpdateErrors, ...statusErrors];
    },
  };
}

/**
 * Metadata fields that the subresources of some kinds cannot change. Source: apimachinery/pkg/apis/meta/v1
 * ResetObjectMetaForStatus.
 */
export const STATUS_RESET_METADATA = ["labels", "annotations", "finalizers", "ownerReferences"] as const;

/** Returns the old object with the new status and the new metadata, except for `preservedKeys`. */
export function applyStatusUpdate<Kind extends KubernetesObject>(
  object: Kind,
  old: Kind,
  preservedKeys: readonly (keyof ObjectMeta)[],
): Kind {
  const metadata = restoreMetadataFields(object.metadata, old.metadata, preservedKeys);
  const status = isSemanticallyEqual(object.status, old.status) ? old.status : object.status;
  if (metadata === old.metadata && status === old.status) return old;
  return withMember({ ...old, metadata }, "status", status);
}

function restoreMetadataFields(
  metadata: ObjectMeta,
  old: ObjectMeta,
  preservedKeys: readonly (keyof ObjectMeta)[],
): ObjectMeta {
  let copy: Record<string, unknown> | undefined;
  for (const key of preservedKeys) {
    if (metadata[key] === old[key]) continue;
    copy ??= { ...metadata };
    if (old[key] === undefined) delete copy[key];
    else copy[key] = old[key];
  }
  return copy ?? metadata;
}
