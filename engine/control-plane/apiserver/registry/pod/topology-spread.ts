// After kubernetes v1.36 pkg/apis/core/validation/validation.go validateTopologySpreadConstraints.
import type * as api from "../../../../api/generated/types.ts";
import type { Decoded } from "../decoding/decoded.ts";
import { duplicate, invalid, notSupported, required } from "../validation/field-error.ts";
import { validateLabelSelector } from "../validation/label-selector.ts";
import type { Errors } from "../validation/rules.ts";
import { validateLabelKeys } from "./label-keys.ts";

type Constraint = Decoded<api.TopologySpreadConstraint>;

export function validateSpread(constraints: readonly Constraint[], path: string, errors: Errors): void {
  for (const [index, constraint] of constraints.entries()) {
    validateConstraint(constraint, `${path}[${index}]`, { errors, rest: constraints.slice(index + 1) });
  }
}

interface ConstraintContext {
  readonly errors: Errors;
  readonly rest: readonly Constraint[];
}

function validateConstraint(constraint: Constraint, path: string, { errors, rest }: ConstraintContext): void {
  const { maxSkew = 0, topologyKey = "", whenUnsatisfiable = "", minDomains } = constraint;
  const actions = ["DoNotSchedule", "ScheduleAnyway"];
  if (maxSkew <= 0) errors.push(invalid(`${path}.maxSkew`, maxSkew, "must be greater than zero"));
  if (topologyKey === "") errors.push(required(`${path}.topologyKey`, "can not be empty"));
  if (!actions.includes(whenUnsatisfiable))
    errors.push(notSupported(`${path}.whenUnsatisfiable`, whenUnsatisfiable, actions));
  if (
    rest.some(
      (other) => (other.topologyKey ?? "") === topologyKey && (other.whenUnsatisfiable ?? "") === whenUnsatisfiable,
    )
  ) {
    errors.push(duplicate(`${path}.{topologyKey, whenUnsatisfiable}`, `{${topologyKey}, ${whenUnsatisfiable}}`));
  }
  if (minDomains !== undefined) validateMinDomains(minDomains, whenUnsatisfiable, `${path}.minDomains`, errors);
  validatePolicies(constraint, path, errors);
  validateLabelKeys(constraint, path, errors);
  validateLabelSelector(constraint.labelSelector, `${path}.labelSelector`, errors);
}

function validateMinDomains(minDomains: number, action: string, path: string, errors: Errors): void {
  if (minDomains <= 0) errors.push(invalid(path, minDomains, "must be greater than zero"));
  if (action === "DoNotSchedule") return;
  errors.push(invalid(path, minDomains, `can only use minDomains if whenUnsatisfiable=DoNotSchedule, not ${action}`));
}

function validatePolicies(constraint: Constraint, path: string, errors: Errors): void {
  for (const key of ["nodeAffinityPolicy", "nodeTaintsPolicy"] as const) {
    const policy = constraint[key];
    if (policy === undefined || policy === "Honor" || policy === "Ignore") continue;
    errors.push(notSupported(`${path}.${key}`, policy, ["Honor", "Ignore"]));
  }
}
