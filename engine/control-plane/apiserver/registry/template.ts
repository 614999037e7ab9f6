// Follows kubernetes v1.36 pkg/apis/core/validation/validation.go ValidatePodTemplateSpec and pkg/apis/apps/validation ValidatePodTemplateSpecForReplicaSet.
import { matchesLabels, selectorOfObject, type Labels } from "../../../api/selectors/label-selector.ts";
import type { LabelSelector as ApiSelector } from "../../../api/generated/types.ts";
import { forbidden, invalid, notSupported, required } from "./validation/field-error.ts";
import { goStruct, selectorInOrder, sortMapByKey } from "./decoding/go-struct.ts";
import {
  isConvertible,
  isEmptySelector,
  type LabelSelector,
  validateLabelSelector,
} from "./validation/label-selector.ts";
import { validateAnnotations, validateLabels } from "./metadata.ts";
import { validatePodAnnotations } from "./pod/pod-annotations.ts";
import { validatePodSpec } from "./pod/pod-spec.ts";
import { validateProfiles } from "./pod/profile-annotations.ts";
import type { Template } from "./pod/scope.ts";
import type { Errors } from "./validation/rules.ts";
import type { Printed } from "./validation/field-error.ts";

/** Validates a Pod template independently of its workload. */
export function validateTemplate(template: Template, path: string, errors: Errors): void {
  const { metadata, spec = {} } = template;
  validateLabels(metadata?.labels, `${path}.labels`, errors);
  validateAnnotations(metadata?.annotations, `${path}.annotations`, errors);
  validatePodAnnotations(metadata?.annotations, spec, `${path}.annotations`, errors);
  validatePodSpec(spec, { errors, path: `${path}.spec`, isPod: false, podName: "", isMirror: false });
  validateProfiles(spec, { annotations: metadata?.annotations, path: `${path}.spec`, errors });
  if (spec.ephemeralContainers !== undefined) {
    errors.push(forbidden(`${path}.spec.ephemeralContainers`, "ephemeral containers not allowed in pod template"));
  }
}

/** Requires a valid, non-empty selector. */
export function validateWorkloadSelector(
  selector: LabelSelector | undefined,
  kind: string,
  path: string,
  errors: Errors,
): void {
  if (selector === undefined || selector === null) return void errors.push(required(path));
  validateLabelSelector(selector, path, errors);
  if (isEmptySelector(selector))
    errors.push(invalid(path, printSelector(selector), `empty selector is invalid for ${kind}`));
}

/** A selector as Go prints it: an empty list is left out. */
export function printSelector(selector: LabelSelector | undefined): unknown {
  if (selector === undefined || selector === null) return null;
  return selectorInOrder(selector);
}

export interface WorkloadTemplateContext {
  readonly selector: LabelSelector | undefined;
  readonly path: string;
  readonly errors: Errors;
  /** The kind that error messages name, such as ReplicaSet. */
  readonly kind: string;
}

/** Validates a template whose Pods must match the selector and run indefinitely. */
export function validateWorkloadTemplate(
  template: Template,
  { selector, path, errors, kind }: WorkloadTemplateContext,
): void {
  validateTemplateMatchesSelector(template, { selector, path, errors });
  validateTemplate(template, path, errors);
  validateRunsForever(template, { path, errors, kind });
}

export function validateTemplateMatchesSelector(
  template: Template,
  { selector, path, errors }: Pick<WorkloadTemplateContext, "selector" | "path" | "errors">,
): void {
  // An absent selector selects nothing; an empty one selects everything.
  const isAbsent = selector === undefined || selector === null;
  if ((isAbsent || !isEmptySelector(selector)) && !selectorMatchesLabels(selector, template.metadata?.labels))
    errors.push(selectorMismatchError(template, path));
}

export function validateRunsForever(
  template: Template,
  { path, errors, kind }: Pick<WorkloadTemplateContext, "path" | "errors" | "kind">,
): void {
  const { restartPolicy = "", activeDeadlineSeconds } = template.spec ?? {};
  if (restartPolicy !== "Always") errors.push(notSupported(`${path}.spec.restartPolicy`, restartPolicy, ["Always"]));
  if (activeDeadlineSeconds !== undefined) {
    errors.push(forbidden(`${path}.spec.activeDeadlineSeconds`, `activeDeadlineSeconds in ${kind} is not Supported`));
  }
}

export function selectorMismatchError(template: Template, path: string): ReturnType<typeof invalid> {
  const labels = template.metadata?.labels;
  const printedLabels = labels === undefined ? null : sortMapByKey(labels);
  return invalid(`${path}.metadata.labels`, printedLabels, "`selector` does not match template `labels`");
}

export function selectorMatchesLabels(selector: LabelSelector | undefined, labels: Labels | undefined): boolean {
  return (
    isConvertible(selector) &&
    matchesLabels(selectorOfObject((selector ?? undefined) as ApiSelector | undefined), labels)
  );
}

/** A template as a value in an error message. */
export function printTemplate(template: Template): Printed {
  const { metadata, spec } = template;
  return goStruct("PodTemplateSpec", { labels: metadata?.labels, annotations: metadata?.annotations, spec });
}
