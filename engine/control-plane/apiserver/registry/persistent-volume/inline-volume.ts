// Validates the inline volume spec of a VolumeAttachment.
// Follows kubernetes v1.36 pkg/apis/core/validation/validation.go ValidatePersistentVolumeSpec.
import type * as api from "../../../../api/generated/types.ts";
import type { Decoded } from "../decoding/decoded.ts";
import { forbidden, required } from "../validation/field-error.ts";
import type { Errors } from "../validation/rules.ts";
import { validateAccessModes } from "./claim-spec.ts";
import { validateSources } from "./volume-spec.ts";

const INLINE = "in the context of inline volumes";

export function validateInlineVolume(spec: Decoded<api.PersistentVolumeSpec>, path: string, errors: Errors): void {
  const forbid = (...keys: readonly (keyof typeof spec)[]): void => {
    for (const key of keys)
      if (spec[key] !== undefined) errors.push(forbidden(`${path}.${key}`, `may not be specified ${INLINE}`));
  };
  const modes = spec.accessModes ?? [];
  const { persistentVolumeReclaimPolicy: policy = "Retain", volumeMode = "Filesystem" } = spec;
  forbid("claimRef", "capacity");
  if (spec.csi === undefined) errors.push(required(`${path}.csi`, `has to be specified ${INLINE}`));
  if (modes.length === 0) errors.push(required(`${path}.accessModes`));
  validateAccessModes(modes, `${path}.accessModes`, errors);
  if (policy !== "Retain")
    errors.push(forbidden(`${path}.persistentVolumeReclaimPolicy`, `may only be Retain ${INLINE}`));
  forbid("nodeAffinity");
  validateSources({ spec, path, errors });
  forbid("storageClassName");
  if (volumeMode !== "Filesystem")
    errors.push(forbidden(`${path}.volumeMode`, `may not specify volumeMode other than Filesystem ${INLINE}`));
}
