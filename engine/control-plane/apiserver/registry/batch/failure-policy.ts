// After kubernetes v1.36 pkg/apis/batch/validation/validation.go validatePodFailurePolicy.
import type * as api from "../../../../api/generated/types.ts";
import { labelKeyProblems } from "../../../../api/names.ts";
import type { Decoded } from "../decoding/decoded.ts";
import { duplicate, invalid, notSupported, omitted, required, tooMany } from "../validation/field-error.ts";
import { type Errors, addInvalidErrors } from "../validation/rules.ts";
import type { JobSpec } from "./job-spec.ts";

type FailureRule = Decoded<api.PodFailurePolicyRule>;
type ExitCodes = NonNullable<FailureRule["onExitCodes"]>;

/** Source: maxPodFailurePolicyRules and its neighbours. */
const RULES_MAX = 20;
const CONDITIONS_MAX = 20;
const EXIT_CODES_MAX = 255;

const actions = ["Count", "FailIndex", "FailJob", "Ignore"];
const statuses = ["False", "True", "Unknown"];

export function validateFailurePolicy(spec: JobSpec, path: string, errors: Errors): void {
  const rules = spec.podFailurePolicy?.rules ?? [];
  if (rules.length > RULES_MAX) errors.push(tooMany(`${path}.rules`, rules.length, RULES_MAX));
  for (const [index, rule] of rules.entries()) validateRule(rule, spec, `${path}.rules[${index}]`, errors);
}

function validateRule(rule: FailureRule, spec: JobSpec, path: string, errors: Errors): void {
  const { action = "", onExitCodes, onPodConditions = [] } = rule;
  validateEnum(action, actions, `${path}.action`, errors);
  if (action === "FailIndex" && spec.backoffLimitPerIndex === undefined)
    errors.push(invalid(`${path}.action`, action, "requires the backoffLimitPerIndex to be set"));
  if (onExitCodes !== undefined) validateExitCodes(onExitCodes, spec, `${path}.onExitCodes`, errors);
  validateConditions(onPodConditions, `${path}.onPodConditions`, errors);
  if (onExitCodes !== undefined && onPodConditions.length > 0)
    errors.push(invalid(path, omitted, "specifying both OnExitCodes and OnPodConditions is not supported"));
  if (onExitCodes === undefined && onPodConditions.length === 0)
    errors.push(invalid(path, omitted, "specifying one of OnExitCodes and OnPodConditions is required"));
}

/** The error for an empty value lists the valid values, formatted as a Go slice. */
function validateEnum(value: string, validValues: readonly string[], path: string, errors: Errors): void {
  const list = validValues.map((valid) => `"${valid}"`).join(" ");
  if (value === "") errors.push(required(path, `valid values: [${list}]`));
  else if (!validValues.includes(value)) errors.push(notSupported(path, value, validValues));
}

function validateConditions(
  conditions: NonNullable<FailureRule["onPodConditions"]>,
  path: string,
  errors: Errors,
): void {
  if (conditions.length > CONDITIONS_MAX) errors.push(tooMany(path, conditions.length, CONDITIONS_MAX));
  for (const [index, { type = "", status = "" }] of conditions.entries()) {
    addInvalidErrors(labelKeyProblems(type), type, `${path}[${index}].type`, errors);
    validateEnum(status, statuses, `${path}[${index}].status`, errors);
  }
}

function validateExitCodes(requirement: ExitCodes, spec: JobSpec, path: string, errors: Errors): void {
  const { containerName, operator = "", values } = requirement;
  validateEnum(operator, ["In", "NotIn"], `${path}.operator`, errors);
  const containers = [...(spec.template?.spec?.containers ?? []), ...(spec.template?.spec?.initContainers ?? [])];
  if (containerName !== undefined && !containers.some(({ name }) => name === containerName)) {
    const detail = "must be one of the container or initContainer names in the pod template";
    errors.push(invalid(`${path}.containerName`, containerName, detail));
  }
  validateCodes(values, operator, `${path}.values`, errors);
}

function validateCodes(values: ExitCodes["values"], operator: string, at: string, errors: Errors): void {
  const codes = values ?? [];
  if (codes.length === 0) errors.push(invalid(at, values, "at least one value is required"));
  else if (codes.length > EXIT_CODES_MAX) errors.push(tooMany(at, codes.length, EXIT_CODES_MAX));
  for (const [index, code] of codes.entries()) {
    if (operator === "In" && code === 0)
      errors.push(invalid(`${at}[${index}]`, code, "must not be 0 for the In operator"));
    if (codes.indexOf(code) < index) errors.push(duplicate(`${at}[${index}]`, code));
  }
  if (!isOrdered(codes)) errors.push(invalid(at, codes, "must be ordered"));
}

function isOrdered(codes: readonly number[]): boolean {
  return codes.every((code, index) => index === 0 || (codes[index - 1] ?? code) <= code);
}
