// After kubernetes v1.36 pkg/apis/apps/validation/validation.go ValidatePositiveIntOrPercent, IsNotMoreThan100Percent, getIntOrPercentValue.
import { invalid } from "../validation/field-error.ts";
import { type Errors, requireNonNegative } from "../validation/rules.ts";

const percentText = /^[0-9]+%$/;
const numberText = /^[-+]?[0-9]+$/;

export function validateIntOrPercent(value: number | string, path: string, errors: Errors): void {
  if (typeof value === "number") return requireNonNegative(value, path, errors);
  if (percentText.test(value)) return;
  const detail =
    "a valid percent string must be a numeric string followed by an ending '%' (e.g. '1%',  or '93%', regex used for validation is '[0-9]+%')";
  errors.push(invalid(path, value, detail));
}

export function validateAtMost100Percent(value: number | string, path: string, errors: Errors): void {
  if (typeof value === "string" && percentText.test(value) && countOf(value) > 100)
    errors.push(invalid(path, value, "must not be greater than 100%"));
}

export function isZero(value: number | string): boolean {
  return countOf(value) === 0;
}

/** Returns the number or percentage, or 0 for any other string. */
function countOf(value: number | string): number {
  if (typeof value === "number") return value;
  if (percentText.test(value)) return Number(value.slice(0, -1));
  return numberText.test(value) ? Number(value) : 0;
}
