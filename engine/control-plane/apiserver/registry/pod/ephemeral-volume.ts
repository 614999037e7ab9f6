// After kubernetes v1.36 pkg/apis/core/validation/validation.go validateEphemeralVolumeSource.
import { dnsSubdomainProblems } from "../../../../api/names.ts";
import { required } from "../validation/field-error.ts";
import { validateClaimSpec } from "../persistent-volume/claim-spec.ts";
import { type Errors, isSet, addInvalidErrors } from "../validation/rules.ts";
import { validateTemplateMetadata } from "../template-metadata.ts";
import type { Volume } from "./scope.ts";

/**
 * Validates a generic ephemeral volume and the name of the claim that it will create. `path` is the path of the volume.
 */
export function validateEphemeral(volume: Volume, path: string, podName: string, errors: Errors): void {
  const at = `${path}.ephemeral.volumeClaimTemplate`;
  const template = volume.ephemeral?.volumeClaimTemplate;
  if (template === undefined) errors.push(required(at));
  else {
    validateTemplateMetadata(template.metadata ?? {}, `${at}.metadata`, errors);
    validateClaimSpec(template.spec ?? {}, `${at}.spec`, errors);
  }
  if (podName === "" || !isSet(volume.name)) return;
  const claim = `${podName}-${volume.name}`;
  const problems = dnsSubdomainProblems(claim).map((problem) => `PVC name ${JSON.stringify(claim)}: ${problem}`);
  addInvalidErrors(problems, volume.name, `${path}.name`, errors);
}
