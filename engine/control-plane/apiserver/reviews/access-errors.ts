// After kubernetes v1.36 pkg/apis/authorization/validation/validation.go.
import type { KubernetesObject } from "../../../api/object.ts";
import { type FieldError, invalid, required } from "../registry/validation/field-error.ts";
import { type Requirement, validateOperator, validateRequirement } from "../registry/validation/label-selector.ts";
import type { Errors } from "../registry/validation/rules.ts";

type Spec = Readonly<Record<string, unknown>>;

/** Validates a SubjectAccessReview, or its self or local variant. */
export function accessErrors(plural: string, review: KubernetesObject): readonly FieldError[] {
  const spec = (review.spec ?? {}) as Spec;
  return [
    ...attributeErrors(spec),
    ...selectorErrors(spec),
    ...(plural.startsWith("self") ? [] : subjectErrors(spec)),
    ...metadataErrors(review, plural.startsWith("local")),
    ...(plural.startsWith("local") ? localErrors(spec, review.metadata.namespace ?? "") : []),
  ];
}

/** A review's metadata must be empty, except for the namespace of a local review. */
function metadataErrors({ metadata }: KubernetesObject, isLocal: boolean): readonly FieldError[] {
  const { namespace, managedFields: _, ...rest } = metadata;
  const isEmpty = Object.keys(rest).length === 0 && (isLocal || namespace === undefined);
  return isEmpty ? [] : [invalid("metadata", metadata, "must be empty")];
}

function attributeErrors({ resourceAttributes, nonResourceAttributes }: Spec): readonly FieldError[] {
  if (resourceAttributes !== undefined && nonResourceAttributes !== undefined) {
    const detail = "cannot be specified in combination with resourceAttributes";
    return [invalid("spec.nonResourceAttributes", goNames(nonResourceAttributes), detail)];
  }
  if (resourceAttributes !== undefined || nonResourceAttributes !== undefined) return [];
  const detail = "exactly one of nonResourceAttributes or resourceAttributes must be specified";
  return [invalid("spec.resourceAttributes", null, detail)];
}

interface Selector {
  readonly rawSelector?: string;
  readonly requirements?: readonly Requirement[];
}

function selectorErrors({ resourceAttributes }: Spec): readonly FieldError[] {
  const errors: Errors = [];
  for (const key of ["fieldSelector", "labelSelector"] as const) {
    const selector = (resourceAttributes as Readonly<Record<string, Selector | undefined>> | undefined)?.[key];
    if (selector === undefined) continue;
    const path = `spec.resourceAttributes.${key}`;
    const { rawSelector = "", requirements = [] } = selector;
    if (rawSelector !== "" && requirements.length > 0)
      errors.push(invalid(`${path}.rawSelector`, rawSelector, "may not specified at the same time as requirements"));
    if (rawSelector === "" && requirements.length === 0)
      errors.push(
        required(`${path}.requirements`, `when ${path} is specified, requirements or rawSelector is required`),
      );
    for (const [index, requirement] of requirements.entries()) {
      const at = `${path}.requirements[${index}]`;
      if (key === "fieldSelector") validateField(requirement, at, errors);
      else validateRequirement(requirement, at, errors, true);
    }
  }
  return errors;
}

function validateField(requirement: Requirement, path: string, errors: Errors): void {
  if ((requirement.key ?? "") === "") errors.push(required(`${path}.key`, "must be specified"));
  validateOperator(requirement, path, errors, true);
}

/** Errors print upstream's internal type, which has Go's field names. */
function goNames(attributes: unknown): object {
  const { path = "", verb = "" } = attributes as { readonly path?: string; readonly verb?: string };
  return { Path: path, Verb: verb };
}

function subjectErrors({ user = "", groups }: Spec): readonly FieldError[] {
  const hasGroups = Array.isArray(groups) && groups.length > 0;
  if (user !== "" || hasGroups) return [];
  return [invalid("spec.user", "", "at least one of user or group must be specified")];
}

function localErrors({ resourceAttributes, nonResourceAttributes }: Spec, namespace: string): readonly FieldError[] {
  const { namespace: requestedNamespace = "" } = (resourceAttributes ?? {}) as { readonly namespace?: string };
  return [
    ...(resourceAttributes !== undefined && requestedNamespace !== namespace
      ? [invalid("spec.resourceAttributes.namespace", requestedNamespace, "must match metadata.namespace")]
      : []),
    ...(nonResourceAttributes === undefined
      ? []
      : [invalid("spec.nonResourceAttributes", goNames(nonResourceAttributes), "disallowed on this kind of request")]),
  ];
}
