// After kubernetes v1.36 pkg/apis/core/validation/validation.go ValidatePodUpdate, ValidatePodEphemeralContainersUpdate.
import { isSemanticallyEqual } from "../../../../api/semantic-equal.ts";
import { type FieldError, forbidden, invalid, required } from "../validation/field-error.ts";
import { goValue } from "../decoding/go-struct.ts";
import { lineDiff } from "../validation/line-diff.ts";
import { subdomainName, validateMetadata } from "../metadata.ts";
import { type Errors, INT32_MAX } from "../validation/rules.ts";
import { withField } from "../copy-on-write.ts";
import { validateTolerations } from "./tolerations.ts";
import { withoutGatedChanges } from "./gated-update.ts";
import { isMirror, validateAnnotationsUpdate, validatePodAnnotations } from "./pod-annotations.ts";
import { validatePodBody } from "./pod-rules.ts";
import type { Container, Pod, PodSpec } from "./scope.ts";

/** Source: updatablePodSpecFields. */
const UPDATABLE = [
  "`spec.containers[*].image`",
  "`spec.initContainers[*].image`",
  "`spec.activeDeadlineSeconds`",
  "`spec.tolerations` (only additions to existing tolerations)",
  "`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)",
].join(",");

export function validatePodUpdate(pod: Pod, old: Pod): readonly FieldError[] {
  if (
    pod.spec === old.spec &&
    pod.metadata.annotations === old.metadata.annotations &&
    pod.metadata.labels === old.metadata.labels
  )
    return [];
  const errors: Errors = [];
  if (pod.spec === old.spec) {
    if (pod.metadata.annotations === old.metadata.annotations) return errors;
    validatePodAnnotations(pod.metadata.annotations, pod.spec ?? {}, "metadata.annotations", errors);
    validateAnnotationsUpdate(pod, old, errors);
    return errors;
  }
  errors.push(...validatePodBody(pod));
  validateAnnotationsUpdate(pod, old, errors);
  const spec = pod.spec ?? {};
  const oldSpec = old.spec ?? {};
  const isFatal =
    validateContainersUpdate(spec.containers, oldSpec.containers, "spec.containers", errors) ||
    validateContainersUpdate(spec.initContainers, oldSpec.initContainers, "spec.initContainers", errors) ||
    validateDeadline(spec.activeDeadlineSeconds, oldSpec.activeDeadlineSeconds, errors);
  if (isFatal) return errors;
  validateTolerationsUpdate(spec, oldSpec, errors);
  validateGatesUpdate(spec, oldSpec, errors);
  validateImmutableFields(spec, oldSpec, errors);
  return errors;
}

/** Returns true if the error is fatal, so that validation must stop. */
function validateContainersUpdate(
  updated: readonly Container[] | undefined,
  old: readonly Container[] = [],
  path: string,
  errors: FieldError[],
): boolean {
  // A list that was left out is printed as null.
  const containers = updated ?? [];
  if (containers.length !== old.length) {
    errors.push(forbidden(path, "pod updates may not add or remove containers"));
    return true;
  }
  for (const [index, { image = "" }] of containers.entries()) {
    const at = `${path}[${index}].image`;
    if (image === "") errors.push(required(at));
    if (image.trim() !== image) errors.push(invalid(at, image, "must not have leading or trailing whitespace"));
  }
  return false;
}

/** Returns true if the error is fatal, so that validation must stop. */
function validateDeadline(seconds: number | undefined, old: number | undefined, errors: FieldError[]): boolean {
  const path = "spec.activeDeadlineSeconds";
  if (seconds === undefined) {
    if (old !== undefined) errors.push(invalid(path, seconds, "must not update from a positive integer to nil value"));
    return false;
  }
  if (seconds < 0 || seconds > INT32_MAX)
    errors.push(invalid(path, seconds, `must be between 0 and ${INT32_MAX}, inclusive`));
  else if (old !== undefined && old < seconds)
    errors.push(invalid(path, seconds, "must be less than or equal to previous value"));
  else return false;
  return true;
}

function validateTolerationsUpdate(spec: PodSpec, old: PodSpec, errors: FieldError[]): void {
  const tolerations = spec.tolerations ?? [];
  if (tolerations === old.tolerations) return;
  const isLost = (old.tolerations ?? []).some(
    (existing) =>
      !tolerations.some((toleration) =>
        isSemanticallyEqual(withField(existing, "tolerationSeconds", toleration.tolerationSeconds), toleration),
      ),
  );
  if (isLost)
    errors.push(forbidden("spec.tolerations", "existing toleration can not be modified except its tolerationSeconds"));
  else validateTolerations(tolerations, "spec.tolerations", errors);
}

function validateGatesUpdate(spec: PodSpec, old: PodSpec, errors: FieldError[]): void {
  const before = new Set((old.schedulingGates ?? []).map(({ name }) => name));
  for (const [index, { name = "" }] of (spec.schedulingGates ?? []).entries()) {
    if (before.has(name)) continue;
    const detail = `only deletion is allowed, but found new scheduling gate '${name}'`;
    errors.push(forbidden(`spec.schedulingGates[${index}].name`, detail));
  }
}

/** Reverts the allowed changes, and reports any remaining difference as a line diff. */
function validateImmutableFields(spec: PodSpec, old: PodSpec, errors: FieldError[]): void {
  let munged: PodSpec = {
    ...spec,
    containers: withImagesOf(spec.containers ?? [], old.containers ?? []),
    ...(spec.initContainers === undefined
      ? {}
      : { initContainers: withImagesOf(spec.initContainers, old.initContainers ?? []) }),
  };
  for (const key of ["activeDeadlineSeconds", "schedulingGates", "tolerations"] as const)
    munged = withField(munged, key, old[key]);
  if ((old.terminationGracePeriodSeconds ?? 0) < 0 && munged.terminationGracePeriodSeconds === 1) {
    munged = withField(munged, "terminationGracePeriodSeconds", old.terminationGracePeriodSeconds);
  }
  if (old.schedulingGates !== undefined) munged = withoutGatedChanges(munged, old, errors);
  munged = withSyncedServiceAccount(munged);
  if (isSemanticallyEqual(munged, withSyncedServiceAccount(old))) return;
  const diff = lineDiff(goValue("PodSpec", old), goValue("PodSpec", munged));
  errors.push(forbidden("spec", `pod updates may not change fields other than ${UPDATABLE}\n${diff}`));
}

/** Upstream's internal spec has no `serviceAccount`, so that field must not count as a difference. */
function withSyncedServiceAccount(spec: PodSpec): PodSpec {
  return withField(spec, "serviceAccount", spec.serviceAccountName);
}

function withImagesOf(containers: readonly Container[], old: readonly Container[]): readonly Container[] {
  return containers.map((container, index) => withField(container, "image", old[index]?.image));
}

/** Ephemeral containers may be added, but not changed or removed. */
export function validateEphemeralUpdate(pod: Pod, old: Pod): readonly FieldError[] {
  if (isMirror(old)) return [forbidden("[]", "static pods do not support ephemeral containers")];
  const errors = [...validateMetadata(pod, true, subdomainName), ...validatePodBody(pod)];
  const path = "spec.ephemeralContainers";
  for (const before of old.spec?.ephemeralContainers ?? []) {
    const name = JSON.stringify(before.name ?? "");
    const after = pod.spec?.ephemeralContainers?.find((container) => container.name === before.name);
    if (after === undefined) errors.push(forbidden(path, `existing ephemeral containers ${name} may not be removed\n`));
    else if (!isSemanticallyEqual(before, after)) {
      const diff = lineDiff(goValue("EphemeralContainer", before), goValue("EphemeralContainer", after));
      errors.push(forbidden(path, `existing ephemeral containers ${name} may not be changed\n${diff}`));
    }
  }
  return errors;
}
