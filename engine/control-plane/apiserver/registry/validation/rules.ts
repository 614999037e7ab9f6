// Follows kubernetes v1.36 apimachinery/pkg/api/validation/generic.go and pkg/apis/core/validation: rules that many fields share.
import { portNameProblems, portNumberProblems } from "../../../../api/names.ts";
import { compareQuantities, quantityOf, ZERO_QUANTITY } from "../../../../api/quantity.ts";
import { type FieldError, invalid, notSupported, required } from "./field-error.ts";

export type Errors = FieldError[];

/** Adds one Invalid error for each problem. */
export function addInvalidErrors(problems: readonly string[], value: unknown, path: string, errors: Errors): void {
  for (const detail of problems) errors.push(invalid(path, value, detail));
}

export function requireNonNegative(value: number | undefined, path: string, errors: Errors): void {
  if (value !== undefined && value < 0) errors.push(invalid(path, value, "must be greater than or equal to 0"));
}

/** Validates a required enum field. The error lists the supported values in the given order. */
export function requireOneOf(
  value: string | undefined,
  supported: readonly string[],
  path: string,
  errors: Errors,
): void {
  if (value === undefined || value === "") errors.push(required(path));
  else if (!supported.includes(value)) errors.push(notSupported(path, value, supported));
}

export function validateOptionalEnum(
  value: string | undefined,
  supported: readonly string[],
  path: string,
  errors: Errors,
): void {
  if (value !== undefined && !supported.includes(value)) errors.push(notSupported(path, value, supported));
}

export function requireNonEmpty(value: string | undefined, path: string, errors: Errors): void {
  if (value === undefined || value === "") errors.push(required(path));
}

/** An absent port is validated as 0, Go's zero value. */
export function validatePortNumberOrName(port: number | string | undefined, path: string, errors: Errors): void {
  if (typeof port === "string") addInvalidErrors(portNameProblems(port), port, path, errors);
  else addInvalidErrors(portNumberProblems(port ?? 0), port ?? 0, path, errors);
}

/** Source: apimachinery/pkg/util/validation InclusiveRangeError. */
export function requireInRange(value: number, range: readonly [number, number], path: string, errors: Errors): void {
  const [low, high] = range;
  if (value < low || value > high) errors.push(invalid(path, value, `must be between ${low} and ${high}, inclusive`));
}

export const INT32_MAX = 2_147_483_647;

/** User and group ids. Source: IsValidUserID, IsValidGroupID. */
export function validateId(id: number | undefined, path: string, errors: Errors): void {
  if (id !== undefined) requireInRange(id, [0, INT32_MAX], path, errors);
}

export function requireNonNegativeQuantity(value: string, path: string, errors: Errors): void {
  if (isNegative(value)) errors.push(invalid(path, value, "must be greater than or equal to 0"));
}

export function requirePositiveQuantity(value: string, path: string, errors: Errors): void {
  if (compareQuantities(quantityOf(value), ZERO_QUANTITY) <= 0)
    errors.push(invalid(path, value, "must be greater than zero"));
}

export function isNegative(value: string): boolean {
  return value.startsWith("-") && compareQuantities(quantityOf(value), ZERO_QUANTITY) < 0;
}

export function isSet(text: string | undefined): text is string {
  return text !== undefined && text !== "";
}
