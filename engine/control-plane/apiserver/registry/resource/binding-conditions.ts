// After kubernetes v1.36 pkg/apis/resource/validation/validation.go validateDeviceBindingParameters.
import { duplicate, invalid } from "../validation/field-error.ts";
import { validateLabelName } from "../metadata.ts";
import type { Errors } from "../validation/rules.ts";
import { validateList } from "./lists.ts";

/** Source: BindingConditionsMaxSize, BindingFailureConditionsMaxSize. */
const CONDITIONS_MAX = 4;

interface BindingConditions {
  readonly bindingConditions?: readonly string[];
  readonly bindingFailureConditions?: readonly string[];
}

/** The success and failure conditions must be set together and must not overlap. */
export function validateBindingConditions(
  { bindingConditions: successes = [], bindingFailureConditions: failures = [] }: BindingConditions,
  path: string,
  errors: Errors,
): void {
  const lists = { bindingConditions: successes, bindingFailureConditions: failures };
  for (const [key, list] of Object.entries(lists)) {
    const validate = (name: string, at: string): void => validateLabelName(name, at, errors);
    validateList(list, { path: `${path}.${key}`, errors, max: CONDITIONS_MAX, validate });
  }
  for (const [key, list] of Object.entries(lists)) {
    for (const [index, name] of list.entries()) {
      const at = `${path}.${key}[${index}]`;
      if (list.indexOf(name) < index) errors.push(duplicate(at, name));
      if (list === failures && successes.includes(name))
        errors.push(invalid(at, name, "bindingFailureConditions must not overlap with bindingConditions"));
    }
  }
  if (successes.length === 0 && failures.length > 0) {
    const detail = "bindingConditions are required to use bindingFailureConditions";
    errors.push(invalid(`${path}.bindingConditions`, null, detail));
  }
  if (failures.length === 0 && successes.length > 0) {
    const detail = "bindingFailureConditions are required to use bindingConditions";
    errors.push(invalid(`${path}.bindingFailureConditions`, null, detail));
  }
}
