// Follows kubernetes v1.36 pkg/apis/core/validation/validation.go ValidateTemplateObjectMeta.
import type * as api from "../../../api/generated/types.ts";
import type { Decoded } from "./decoding/decoded.ts";
import { forbidden } from "./validation/field-error.ts";
import { validateAnnotations, validateLabels } from "./metadata.ts";
import type { Errors } from "./validation/rules.ts";

/** Listed in the order of the Go struct. `name` is the spelling in upstream's errors. */
const forbiddenFields: readonly (readonly [key: string, name: string])[] = [
  ["name", "name"],
  ["generateName", "generateName"],
  ["namespace", "namespace"],
  ["selfLink", "selfLink"],
  ["uid", "uID"],
  ["resourceVersion", "resourceVersion"],
  ["generation", "generation"],
  ["creationTimestamp", "creationTimestamp"],
  ["deletionTimestamp", "deletionTimestamp"],
  ["deletionGracePeriodSeconds", "deletionGracePeriodSeconds"],
  ["ownerReferences", "ownerReferences"],
  ["finalizers", "finalizers"],
  ["managedFields", "managedFields"],
];

/** A claim template may set only labels and annotations, because the claim gets its name and owner from its Pod. */
export function validateTemplateMetadata(metadata: Decoded<api.ObjectMeta>, path: string, errors: Errors): void {
  validateAnnotations(metadata.annotations, `${path}.annotations`, errors);
  validateLabels(metadata.labels, `${path}.labels`, errors);
  for (const [key, name] of forbiddenFields) {
    if (Object.hasOwn(metadata, key)) errors.push(forbidden(`${path}.${name}`, "cannot be set"));
  }
}
