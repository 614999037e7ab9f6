// After kubernetes v1.36 pkg/apis/core/validation/validation.go ValidatePersistentVolumeClaimUpdate.
import type * as api from "../../../../api/generated/types.ts";
import { compareQuantities, quantityOf } from "../../../../api/quantity.ts";
import { isSemanticallyEqual } from "../../../../api/semantic-equal.ts";
import type { DecodedObject } from "../decoding/decoded.ts";
import { type FieldError, forbidden, invalid } from "../validation/field-error.ts";
import { goValue } from "../decoding/go-struct.ts";
import { lineDiff } from "../validation/line-diff.ts";
import { validateImmutable } from "../metadata.ts";
import type { Errors } from "../validation/rules.ts";
import { withField } from "../copy-on-write.ts";
import { type ClaimSpec, validateClaimSpec } from "./claim-spec.ts";

type Claim = DecodedObject<api.PersistentVolumeClaim>;

export function validateClaimUpdate(claim: Claim, old: Claim): readonly FieldError[] {
  if (claim.spec === old.spec && claim.metadata.annotations === old.metadata.annotations) return [];
  const errors: Errors = [];
  const { spec = {} } = claim;
  const { spec: before = {} } = old;
  validateClaimSpec(spec, "spec", errors);
  // Revert the changes that are allowed. Any difference that remains is forbidden.
  const newSpec = revertMutableFields(revertClassUpgrade(claim, old, errors), claim, before);
  const oldSpec = (before.volumeName ?? "") === "" ? withField(before, "volumeName", spec.volumeName) : before;
  if (!isSemanticallyEqual(newSpec, oldSpec)) {
    const diff = lineDiff(goValue("PersistentVolumeClaimSpec", oldSpec), goValue("PersistentVolumeClaimSpec", newSpec));
    const detail =
      "spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims";
    errors.push(forbidden("spec", `${detail}\n${diff}`));
  }
  validateSize(spec, old, errors);
  validateImmutable(spec.volumeMode, before.volumeMode, "volumeMode", errors);
  validateAttributesClass(spec, old, errors);
  return errors;
}

const CLASS_ANNOTATION = "volume.beta.kubernetes.io/storage-class";

/** The storage class may move from the beta annotation to its field, or be set if there was none. */
function revertClassUpgrade(claim: Claim, old: Claim, errors: Errors): ClaimSpec {
  const { spec = {} } = claim;
  const oldAnnotation = annotatedClass(old);
  const newAnnotation = annotatedClass(claim);
  const name = spec.storageClassName;
  const isNewlySet = old.spec?.storageClassName === undefined && name !== undefined;
  const isMove = isNewlySet && name === oldAnnotation && (newAnnotation === "" || newAnnotation === oldAnnotation);
  if (!isMove && newAnnotation !== oldAnnotation)
    errors.push(invalid(`metadata.annotations.${CLASS_ANNOTATION}`, newAnnotation, "field is immutable"));
  return isNewlySet && (oldAnnotation === "" || name === oldAnnotation)
    ? withField(spec, "storageClassName", undefined)
    : spec;
}

function annotatedClass({ metadata }: Claim): string {
  return metadata.annotations?.[CLASS_ANNOTATION] ?? "";
}

/** A bound claim may change its storage request and its VolumeAttributesClass. */
function revertMutableFields(spec: ClaimSpec, { status }: Claim, old: ClaimSpec): ClaimSpec {
  if (status?.phase !== "Bound") return spec;
  const reverted = withField(spec, "volumeAttributesClassName", old.volumeAttributesClassName);
  const storage = old.resources?.requests?.["storage"];
  if (reverted.resources?.requests === undefined || storage === undefined) return reverted;
  const requests = { ...reverted.resources.requests, storage };
  return { ...reverted, resources: { ...reverted.resources, requests } };
}

/** To recover from a failed expansion, the request may shrink, but it must stay above the current capacity. */
function validateSize(spec: ClaimSpec, old: Claim, errors: Errors): void {
  const size = quantityOf(spec.resources?.requests?.["storage"] ?? "0");
  const before = quantityOf(old.spec?.resources?.requests?.["storage"] ?? "0");
  const capacity = quantityOf(old.status?.capacity?.["storage"] ?? "0");
  if (compareQuantities(size, before) >= 0 || compareQuantities(size, capacity) > 0) return;
  errors.push(forbidden("spec.resources.requests.storage", "field can not be less than status.capacity"));
}

function validateAttributesClass({ volumeAttributesClassName: name }: ClaimSpec, old: Claim, errors: Errors): void {
  const isApplied = old.status?.currentVolumeAttributesClassName !== undefined;
  if (!isApplied || name === old.spec?.volumeAttributesClassName || (name ?? "") !== "") return;
  const what = name === undefined ? "nil" : "empty string";
  const detail = `update to ${what} is forbidden when status.currentVolumeAttributesClassName is not nil`;
  errors.push(forbidden("spec.volumeAttributesClassName", detail));
}
