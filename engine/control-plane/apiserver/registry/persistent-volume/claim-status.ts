// After kubernetes v1.36 pkg/apis/core/validation/validation.go ValidatePersistentVolumeClaimStatusUpdate.
import type * as api from "../../../../api/generated/types.ts";
import { labelKeyProblems } from "../../../../api/names.ts";
import { wholeValue } from "../../../../api/quantity.ts";
import type { DecodedObject } from "../decoding/decoded.ts";
import { type FieldError, invalid, notSupported, required } from "../validation/field-error.ts";
import { isNative, validateResourceValue } from "../validation/resource-names.ts";
import { type Errors, addInvalidErrors } from "../validation/rules.ts";

type Claim = DecodedObject<api.PersistentVolumeClaim>;

/** Source: resizeStatusSet; printed sorted. */
const RESIZE_STATUSES = [
  "ControllerResizeInProgress",
  "ControllerResizeInfeasible",
  "NodeResizeInProgress",
  "NodeResizeInfeasible",
  "NodeResizePending",
];

export function validateClaimStatus({ spec, status = {} }: Claim): readonly FieldError[] {
  const errors: Errors = [];
  if ((spec?.accessModes ?? []).length === 0) errors.push(required("Spec.accessModes"));
  for (const [name, amount] of Object.entries(status.capacity ?? {}))
    validateAmount(amount, `status.capacity[${name}]`, errors);
  const path = "status.allocatedResourceStatuses";
  for (const [name, resizeStatus] of Object.entries(status.allocatedResourceStatuses ?? {})) {
    validateName(name, path, errors);
    if (!RESIZE_STATUSES.includes(resizeStatus)) errors.push(notSupported(path, name, RESIZE_STATUSES));
  }
  for (const [name, amount] of Object.entries(status.allocatedResources ?? {})) {
    const at = `status.allocatedResources[${name}]`;
    if (!validateName(name, "status.allocatedResources", errors)) continue;
    if (validateAmount(amount, at, errors)) validateResourceValue("storage", amount, at, errors);
  }
  return errors;
}

/** Accepts `storage` or a resource outside the kubernetes.io domain. Returns whether the name is valid. */
function validateName(name: string, path: string, errors: Errors): boolean {
  const problems = labelKeyProblems(name);
  addInvalidErrors(problems, name, path, errors);
  const isKnown = name === "storage" || !isNative(name);
  if (problems.length === 0 && !isKnown) errors.push(notSupported(path, name, ["storage"]));
  return problems.length === 0 && isKnown;
}

/** Source: validateBasicResource. */
export function validateAmount(amount: string, path: string, errors: Errors): boolean {
  const value = wholeValue(amount);
  if (value >= 0) return true;
  errors.push(invalid(path, value, "must be a valid resource quantity"));
  return false;
}
