// After kubernetes v1.36 pkg/apis/core/validation/validation.go validatePodResourceClaims.
import { dnsLabelProblems, dnsSubdomainProblems } from "../../../../api/names.ts";
import { duplicate, forbidden, invalid, required } from "../validation/field-error.ts";
import { goStruct } from "../decoding/go-struct.ts";
import { addInvalidErrors } from "../validation/rules.ts";
import type { PodSpecScope } from "./scope.ts";

/** Validates `spec.resourceClaims`, which declares the claims that containers can refer to. */
export function validateResourceClaims({ spec, path, isMirror, errors }: PodSpecScope): void {
  const seen = new Set<string>();
  for (const [index, claim] of (spec.resourceClaims ?? []).entries()) {
    if (isMirror) {
      errors.push(forbidden("[]", "static pods do not support resource claims"));
      continue;
    }
    const at = `${path}.resourceClaims[${index}]`;
    const { name = "", resourceClaimName, resourceClaimTemplateName } = claim;
    if (name === "") errors.push(required(`${at}.name`));
    else if (seen.has(name)) errors.push(duplicate(`${at}.name`, name));
    else addInvalidErrors(dnsLabelProblems(name), name, `${at}.name`, errors);
    if (name !== "") seen.add(name);
    const detail = sourceProblem(resourceClaimName, resourceClaimTemplateName);
    if (detail !== undefined) errors.push(invalid(at, goStruct("PodResourceClaim", claim), detail));
    for (const key of ["resourceClaimName", "resourceClaimTemplateName"] as const) {
      const source = claim[key];
      if (source !== undefined) addInvalidErrors(dnsSubdomainProblems(source), source, `${at}.${key}`, errors);
    }
  }
}

function sourceProblem(claim: string | undefined, template: string | undefined): string | undefined {
  if (claim !== undefined && template !== undefined)
    return "at most one of `resourceClaimName` or `resourceClaimTemplateName` may be specified";
  if (claim !== undefined || template !== undefined) return undefined;
  return "must specify one of: `resourceClaimName`, `resourceClaimTemplateName`";
}
