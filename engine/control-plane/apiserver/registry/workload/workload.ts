// After kubernetes v1.36 pkg/printers/internalversion/printers.go layoutContainerCells and pkg/apis/apps/validation/validation.go.
import type * as api from "../../../../api/generated/types.ts";
import { formatSelector, selectorOfObject } from "../../../../api/selectors/label-selector.ts";
import { isSemanticallyEqual } from "../../../../api/semantic-equal.ts";
import { invalid } from "../validation/field-error.ts";
import { orNone } from "../cells.ts";
import { isConvertible, type LabelSelector } from "../validation/label-selector.ts";
import type { Template } from "../pod/scope.ts";
import type { Errors } from "../validation/rules.ts";
import { printSelector, validateWorkloadSelector, validateWorkloadTemplate } from "../template.ts";

/** The cells CONTAINERS and IMAGES. */
export function containersAndImages(template: Template | undefined): readonly [string, string] {
  const containers = template?.spec?.containers ?? [];
  return [containers.map(({ name = "" }) => name).join(","), containers.map(({ image = "" }) => image).join(",")];
}

/** A selector as text: `app=web,tier in (a,b)`. */
export function selectorText(selector: LabelSelector | undefined): string {
  return selector === undefined || selector === null
    ? ""
    : formatSelector(selectorOfObject(selector as api.LabelSelector));
}

/** The same in a table. Source: metav1.FormatLabelSelector. */
export function selectorCell(selector: LabelSelector | undefined): string {
  return orNone(selectorText(selector));
}

interface WorkloadSpec {
  readonly selector?: LabelSelector;
  readonly template?: Template;
}

/** Validates the selector and template of a Deployment or ReplicaSet. The template is skipped if neither changed. */
export function validateSelectedTemplate(spec: WorkloadSpec, old: WorkloadSpec | undefined, errors: Errors): void {
  const { selector, template } = spec;
  const path = "spec.template";
  validateWorkloadSelector(selector, "deployment", "spec.selector", errors);
  if (!isConvertible(selector))
    errors.push(invalid("spec.selector", printSelector(selector), "invalid label selector"));
  else if (template !== old?.template || selector !== old?.selector)
    validateWorkloadTemplate(template ?? {}, { selector, path, errors, kind: "ReplicaSet" });
}

export function validateSelectorImmutable(
  selector: LabelSelector | undefined,
  old: LabelSelector | undefined,
  errors: Errors,
): void {
  if (isSemanticallyEqual(selector, old)) return;
  errors.push(invalid("spec.selector", printSelector(selector), "field is immutable"));
}
