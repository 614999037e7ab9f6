// After kubernetes v1.36 pkg/apis/autoscaling/validation/validation.go ValidateCrossVersionObjectReference, ValidateAPIVersion.
import type * as api from "../../../../api/generated/types.ts";
import { pathSegmentProblems } from "../../../../api/names.ts";
import type { Decoded } from "../decoding/decoded.ts";
import { invalid, required } from "../validation/field-error.ts";
import { type Errors, addInvalidErrors } from "../validation/rules.ts";

export type TargetRef = Decoded<api.CrossVersionObjectReference>;

/** How leniently an apiVersion is validated: `group` allows an empty API group, and `all` skips the validation. */
export type Leniency = "none" | "group" | "all";

export function validateTarget(ref: TargetRef, path: string, leniency: Leniency, errors: Errors): void {
  for (const key of ["kind", "name"] as const) {
    const value = ref[key] ?? "";
    if (value === "") errors.push(required(`${path}.${key}`));
    else addInvalidErrors(pathSegmentProblems(value), value, `${path}.${key}`, errors);
  }
  const problem = versionProblem(ref, leniency);
  if (problem !== undefined) errors.push(invalid(`${path}.apiVersion`, ref.apiVersion ?? "", problem));
}

export function versionProblem({ apiVersion = "" }: TargetRef, leniency: Leniency): string | undefined {
  if (leniency === "all") return undefined;
  const slashes = apiVersion.split("/").length - 1;
  if (slashes > 1) return `unexpected GroupVersion string: ${apiVersion}`;
  const hasGroup = slashes === 1 && !apiVersion.startsWith("/");
  return hasGroup || leniency === "group" ? undefined : "apiVersion must specify API group";
}
