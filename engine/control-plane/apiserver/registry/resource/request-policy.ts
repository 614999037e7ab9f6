// After kubernetes v1.36 pkg/apis/resource/validation/validation.go validateRequestPolicy: how much of a device's capacity one request may take.
import type * as api from "../../../../api/generated/types.ts";
import {
  addQuantities,
  compareQuantities,
  formatQuantity,
  quantityOf,
  ZERO_QUANTITY,
  wholeValue,
} from "../../../../api/quantity.ts";
import type { Decoded } from "../decoding/decoded.ts";
import { duplicate, forbidden, invalid, required, tooMany } from "../validation/field-error.ts";
import type { Errors } from "../validation/rules.ts";

type Capacity = Decoded<api.DeviceCapacity>;
type Range = Decoded<api.CapacityRequestPolicyRange>;

interface PolicyContext {
  readonly path: string;
  readonly errors: Errors;
  /** The whole capacity. */
  readonly capacity: string;
  readonly defaultValue: string;
}

export function validateRequestPolicy(
  { value = "0", requestPolicy: policy }: Capacity,
  path: string,
  errors: Errors,
): void {
  if (policy === undefined) return;
  const { validValues: values = [], validRange: range } = policy;
  const defaultValue = policy.default ?? undefined;
  if (values.length > 0 && range !== undefined) {
    const detail =
      'exactly one policy can be specified, cannot specify "validValues" and "validRange" at the same time';
    return void errors.push(forbidden(path, detail));
  }
  if (values.length === 0 && range === undefined) return;
  const kind = values.length > 0 ? "validValues" : "validRange";
  if (defaultValue === undefined)
    return void errors.push(required(`${path}.default`, `required when ${kind} is defined`));
  const context = { path: `${path}.${kind}`, errors, capacity: value, defaultValue };
  if (range === undefined) validateValues(values, context);
  else validateRange(range, context);
}

function isGreater(left: string, right: string): boolean {
  return compareQuantities(quantityOf(left), quantityOf(right)) > 0;
}

/** Source: CapacityRequestPolicyDiscreteMaxOptions. */
const VALUES_MAX = 10;

function validateValues(values: readonly string[], { path, errors, capacity, defaultValue }: PolicyContext): void {
  for (const [index, value] of values.entries()) {
    const before = values[index - 1];
    if (before !== undefined && isGreater(before, value))
      errors.push(invalid(`${path}[${index}]`, value, "values must be sorted in ascending order"));
  }
  if (values.length > VALUES_MAX) errors.push(tooMany(path, values.length, VALUES_MAX));
  else {
    for (const [index, value] of values.entries())
      if (isGreater(value, capacity))
        errors.push(invalid(`${path}[${index}]`, value, `option is larger than capacity value: ${capacity}`));
    const whole = values.map(wholeValue);
    for (const [index, value] of whole.entries())
      if (whole.indexOf(value) < index) errors.push(duplicate(`${path}[${index}]`, String(value)));
  }
  const includesDefault =
    values.length <= VALUES_MAX &&
    values.some((value) => !isGreater(value, defaultValue) && !isGreater(defaultValue, value));
  if (!includesDefault)
    errors.push(invalid(path, defaultValue, "default value is not valid according to the requestPolicy"));
}

function validateRange({ min, max, step }: Range, context: PolicyContext): void {
  const { path, errors, capacity, defaultValue } = context;
  if (min === undefined) return void errors.push(required(`${path}.min`, "required when validRange is defined"));
  if (isGreater(min, capacity))
    errors.push(invalid(`${path}.min`, min, `min is larger than capacity value: ${capacity}`));
  if (isGreater(min, defaultValue))
    errors.push(invalid(`${path}.default`, defaultValue, `default is less than min: ${min}`));
  if (max !== undefined) {
    if (isGreater(min, max)) errors.push(invalid(`${path}.max`, min, `min is larger than max: ${max}`));
    if (isGreater(max, capacity))
      errors.push(invalid(`${path}.max`, max, `max is larger than capacity value: ${capacity}`));
    if (isGreater(defaultValue, max))
      errors.push(invalid(`${path}.default`, defaultValue, `default is more than max: ${max}`));
  }
  if (step !== undefined) validateStep({ min, step, ...(max === undefined ? {} : { max }) }, context);
}

function validateStep(
  { min, max, step }: { readonly min: string; readonly max?: string; readonly step: string },
  { path, errors, capacity, defaultValue }: PolicyContext,
): void {
  const at = `${path}.step`;
  if (compareQuantities(quantityOf(step), ZERO_QUANTITY) <= 0)
    return void errors.push(invalid(at, step, "must be greater than zero"));
  const first = formatQuantity(addQuantities(quantityOf(min), quantityOf(step)));
  if (isGreater(first, capacity))
    errors.push(invalid(at, step, `one step ${first} is larger than capacity value: ${capacity}`));
  for (const value of [defaultValue, ...(max === undefined ? [] : [max])]) {
    if ((wholeValue(value) - wholeValue(min)) % wholeValue(step) === 0) continue;
    errors.push(invalid(at, value, `value is not a multiple of a given step (${step}) from (${min})`));
  }
}
