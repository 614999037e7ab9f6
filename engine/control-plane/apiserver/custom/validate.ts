// Validates the creation and update of custom objects.
// Follows kubernetes v1.36 apiextensions-apiserver/pkg/registry/customresource (strategy.go, status_strategy.go, validator.go).
import type { KubernetesObject } from "../../../api/object.ts";
import { type FieldError, type FieldErrorType, invalid } from "../registry/validation/field-error.ts";
import { validateAnyMetadataUpdate } from "../registry/metadata.ts";
import { validateAgainstSchema } from "./check.ts";
import type { ScalePaths } from "./definition.ts";
import { embeddedErrors } from "./embedded.ts";
import { listTypeErrors } from "./list-types.ts";
import { hasRules, ruleErrors } from "./rules.ts";
import { scaleErrors, scaleStatusErrors } from "./scale-paths.ts";
import type { StructuralSchema } from "./structural.ts";
import { NIL_PATH } from "./verdict.ts";

/** The constraints of one CRD version. */
export interface CrdConstraints {
  readonly schema: StructuralSchema;
  readonly scale: ScalePaths | undefined;
}

export function createErrors(object: KubernetesObject, { schema, scale }: CrdConstraints): readonly FieldError[] {
  const errors = [
    ...validateAgainstSchema(object, schema),
    ...scaleErrors(object, scale),
    ...embeddedErrors(object, schema),
    ...listTypeErrors(object, schema),
  ];
  return withRuleErrors(errors, { object, schema });
}

/** Ignores existing errors in unchanged values, which upstream calls ratcheting. */
export function updateErrors(
  object: KubernetesObject,
  old: KubernetesObject,
  { schema, scale }: CrdConstraints,
): readonly FieldError[] {
  const errors = [
    // `rest.BeforeUpdate` also checks this, so upstream reports these errors twice.
    ...validateAnyMetadataUpdate(object.metadata, old.metadata),
    ...validateAgainstSchema(object, schema, { before: { value: old } }),
    ...scaleErrors(object, scale),
    ...embeddedErrors(object, schema),
    ...(listTypeErrors(old, schema).length > 0 ? [] : listTypeErrors(object, schema)),
  ];
  return withRuleErrors(errors, { object, old, schema });
}

export function statusErrors(
  object: KubernetesObject,
  old: KubernetesObject,
  { schema, scale }: CrdConstraints,
): readonly FieldError[] {
  const { status } = schema.properties ?? {};
  const before = old.status === undefined ? {} : { before: { value: old.status } };
  const errors = [
    ...validateAnyMetadataUpdate(object.metadata, old.metadata),
    ...(status === undefined || object.status === undefined
      ? []
      : validateAgainstSchema(object.status, status, { ...before, field: "status" })),
    ...scaleStatusErrors(object, scale),
    ...(listTypeErrors(old, schema).length > 0 ? [] : listTypeErrors(object, schema)),
  ];
  return withRuleErrors(errors, { object, old, schema });
}

/** These errors skip the CEL rules, which assume a well-formed object. Source: strategy.go hasBlockingErr. */
const BLOCKING_ERRORS: ReadonlySet<FieldErrorType> = new Set<FieldErrorType>([
  "FieldValueNotSupported",
  "FieldValueRequired",
  "FieldValueTooLong",
  "FieldValueTooMany",
  "FieldValueTypeInvalid",
]);

const NOT_CHECKED =
  "some validation rules were not checked because the object was invalid; correct the existing errors to complete validation";

interface Subject {
  readonly object: KubernetesObject;
  readonly old?: KubernetesObject;
  readonly schema: StructuralSchema;
}

function withRuleErrors(errors: readonly FieldError[], { object, old, schema }: Subject): readonly FieldError[] {
  if (!hasRules(schema)) return errors;
  if (errors.some(({ type }) => BLOCKING_ERRORS.has(type))) return [...errors, invalid(NIL_PATH, null, NOT_CHECKED)];
  return [...errors, ...ruleErrors(object, old, schema)];
}
