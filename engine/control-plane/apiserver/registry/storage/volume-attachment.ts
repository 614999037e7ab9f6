// After kubernetes v1.36 pkg/registry/storage/volumeattachment/strategy.go, pkg/apis/storage/validation/validation.go.
import type * as api from "../../../../api/generated/types.ts";
import { dnsSubdomainProblems } from "../../../../api/names.ts";
import { isSemanticallyEqual } from "../../../../api/semantic-equal.ts";
import { age, nameOf } from "../cells.ts";
import type { DecodedObject } from "../decoding/decoded.ts";
import { type FieldError, forbidden, invalid, required } from "../validation/field-error.ts";
import { goStruct } from "../decoding/go-struct.ts";
import { kindStrategy, STATUS_RESET_METADATA } from "../kind-strategy.ts";
import { validateInlineVolume } from "../persistent-volume/inline-volume.ts";
import { validateDriverName } from "../pod/volume-sources.ts";
import { type Errors, addInvalidErrors } from "../validation/rules.ts";
import type { Strategy } from "../strategy.ts";

type Attachment = DecodedObject<api.VolumeAttachment>;

export const volumeAttachments: Strategy<Attachment> = kindStrategy<Attachment>({
  place: ["storage.k8s.io", "v1", "volumeattachments"],
  unconditionalUpdate: false,
  statusKeeps: STATUS_RESET_METADATA,
  validate,
  validateUpdate: (attachment, old) =>
    isSemanticallyEqual(attachment.spec, old.spec)
      ? []
      : [
          ...validate(attachment),
          invalid("spec", goStruct("VolumeAttachmentSpec", attachment.spec), "field is immutable"),
        ],
  cells: (attachment, now) => [
    nameOf(attachment),
    attachment.spec?.attacher ?? "",
    attachment.spec?.source?.persistentVolumeName ?? "",
    attachment.spec?.nodeName ?? "",
    attachment.status?.attached ?? false,
    age(attachment, now),
  ],
});

function validate({ spec }: Attachment): readonly FieldError[] {
  const errors: Errors = [];
  const { attacher = "", nodeName = "", source = {} } = spec ?? {};
  const { persistentVolumeName: volume, inlineVolumeSpec: inline } = source;
  const detail = "must specify exactly one of inlineVolumeSpec and persistentVolumeName";
  validateDriverName(attacher, "spec.attacher", errors);
  if (volume === undefined && inline === undefined) errors.push(required("spec.source", detail));
  else if (volume !== undefined && inline !== undefined) errors.push(forbidden("spec.source", detail));
  else if (volume === "")
    errors.push(required("spec.source.persistentVolumeName", "must specify non empty persistentVolumeName"));
  else if (inline !== undefined) validateInlineVolume(inline, "spec.source.inlineVolumeSpec", errors);
  addInvalidErrors(dnsSubdomainProblems(nodeName), nodeName, "spec.nodeName", errors);
  if (volume !== undefined)
    addInvalidErrors(dnsSubdomainProblems(volume), volume, "spec.source.persistentVolumeName", errors);
  return errors;
}
