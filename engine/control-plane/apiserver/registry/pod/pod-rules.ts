// After kubernetes v1.36 pkg/apis/core/validation/validation.go ValidatePodCreate, validatePodMetadataAndSpec.
import { type FieldError, forbidden } from "../validation/field-error.ts";
import { validateImagesOfPod } from "./containers.ts";
import { isMirror, validatePodAnnotations } from "./pod-annotations.ts";
import { validatePodSpec } from "./pod-spec.ts";
import { validateProfiles } from "./profile-annotations.ts";
import type { Pod, PodSpec } from "./scope.ts";

/** Validates a Pod on creation. */
export function validatePod(pod: Pod): FieldError[] {
  const errors = validatePodBody(pod);
  const { spec = {} } = pod;
  if (spec.ephemeralContainers !== undefined)
    errors.push(forbidden("spec.ephemeralContainers", "cannot be set on create"));
  if (spec.nodeName !== undefined && spec.schedulingGates !== undefined) {
    errors.push(forbidden("spec.nodeName", "cannot be set until all schedulingGates have been cleared"));
  }
  validateProfiles(spec, { annotations: pod.metadata.annotations, path: "spec", errors });
  return errors;
}

/** The rules that hold for a new pod and for an updated one. */
export function validatePodBody(pod: Pod): FieldError[] {
  const errors: FieldError[] = [];
  const { spec = {} } = pod;
  validatePodAnnotations(pod.metadata.annotations, spec, "metadata.annotations", errors);
  const podName = pod.metadata.name ?? "";
  validatePodSpec(spec, { errors, path: "spec", isPod: true, podName, isMirror: isMirror(pod) });
  validateTokens(spec, errors);
  validateImagesOfPod({ errors, path: "spec", spec });
  return errors;
}

function validateTokens(spec: PodSpec, errors: FieldError[]): void {
  if ((spec.serviceAccountName ?? "") !== "") return;
  for (const [index, { projected }] of (spec.volumes ?? []).entries()) {
    for (const [sourceIndex, { serviceAccountToken }] of (projected?.sources ?? []).entries()) {
      if (serviceAccountToken === undefined) continue;
      const path = `spec.volumes[${index}].projected.sources[${sourceIndex}].serviceAccountToken`;
      errors.push(forbidden(path, "must not be specified when serviceAccountName is not set"));
    }
  }
}
