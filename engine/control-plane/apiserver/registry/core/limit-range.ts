// After kubernetes v1.36 pkg/registry/core/limitrange/strategy.go, pkg/apis/core/v1/defaults.go, pkg/apis/core/validation ValidateLimitRange.
import type * as api from "../../../../api/generated/types.ts";
import { labelKeyProblems } from "../../../../api/names.ts";
import { compareQuantities, milliValue, quantityOf } from "../../../../api/quantity.ts";
import { nameOf } from "../cells.ts";
import type { Decoded, DecodedObject } from "../decoding/decoded.ts";
import { duplicate, type FieldError, forbidden, invalid, required } from "../validation/field-error.ts";
import { kindStrategy } from "../kind-strategy.ts";
import { roundAmounts } from "../validation/resource-amounts.ts";
import {
  isOvercommitAllowed,
  validateContainerResourceName,
  validateResourceName,
} from "../validation/resource-names.ts";
import { type Errors, addInvalidErrors } from "../validation/rules.ts";
import { mapShared, withParts } from "../copy-on-write.ts";
import type { Strategy } from "../strategy.ts";

type LimitRange = DecodedObject<api.LimitRange>;
type Item = Decoded<api.LimitRangeItem>;
type Amounts = Readonly<Record<string, string>>;

export const limitRanges: Strategy<LimitRange> = kindStrategy<LimitRange>({
  place: ["", "v1", "limitranges"],
  createOnUpdate: true,
  // An unnamed LimitRange takes its UID as its name.
  prepareForCreate: (range, { uid }) =>
    (range.metadata.name ?? "") === "" ? { ...range, metadata: { ...range.metadata, name: uid } } : range,
  defaults: (range) =>
    withParts(range, { spec: (spec) => withParts(spec, { limits: (list) => mapShared(list ?? [], defaultItem) }) }),
  validate: (range) => {
    const errors: Errors = [];
    const types = new Set<string>();
    for (const [index, item] of (range.spec?.limits ?? []).entries()) {
      validateItem(item, `spec.limits[${index}]`, { types, errors });
    }
    return errors;
  },
  cells: (range) => [nameOf(range), range.metadata.creationTimestamp ?? ""],
});

function defaultItem(item: Item): Item {
  const rounded = withParts(item, {
    max: roundAmounts,
    min: roundAmounts,
    default: roundAmounts,
    defaultRequest: roundAmounts,
    maxLimitRequestRatio: roundAmounts,
  });
  if (rounded.type !== "Container") return rounded;
  const limits = fillMissing(rounded.default, rounded.max);
  const requests = fillMissing(fillMissing(rounded.defaultRequest, limits), rounded.min);
  if (limits === rounded.default && requests === rounded.defaultRequest) return rounded;
  return {
    ...rounded,
    ...(limits === undefined ? {} : { default: limits }),
    ...(requests === undefined ? {} : { defaultRequest: requests }),
  };
}

/** Returns `amounts` with its missing resources taken from `from`. */
function fillMissing(amounts: Amounts | undefined, from: Amounts | undefined): Amounts | undefined {
  const missing = Object.keys(from ?? {}).filter((name) => amounts?.[name] === undefined);
  return missing.length === 0 ? amounts : { ...from, ...amounts };
}

/** Source: standardLimitRangeTypes. */
const types: ReadonlySet<string> = new Set(["Pod", "Container", "PersistentVolumeClaim"]);

interface ItemContext {
  readonly types: Set<string>;
  readonly errors: Errors;
}

type AmountsField = "max" | "min" | "default" | "defaultRequest" | "maxLimitRequestRatio";

function validateItem(item: Item, path: string, { types: seen, errors }: ItemContext): void {
  const { type = "" } = item;
  const problems = labelKeyProblems(type);
  addInvalidErrors(problems, type, `${path}.type`, errors);
  if (problems.length === 0 && !type.includes("/") && !types.has(type)) {
    errors.push(invalid(`${path}.type`, type, "must be a standard limit type or fully qualified"));
  }
  if (seen.has(type)) errors.push(duplicate(`${path}.type`, type));
  seen.add(type);
  const names = new Set<string>();
  for (const list of ["max", "min", "default", "defaultRequest"] as const)
    validateNames(item, list, path, { names, errors });
  if (type === "PersistentVolumeClaim" && item.min?.["storage"] === undefined && item.max?.["storage"] === undefined) {
    errors.push(
      required(`${path}.limits`, "either minimum or maximum storage value is required, but neither was provided"),
    );
  }
  validateNames(item, "maxLimitRequestRatio", path, { names, errors });
  for (const name of names) errors.push(...amountErrors(item, name, path));
}

interface NameContext {
  readonly names: Set<string>;
  readonly errors: Errors;
}

function validateNames(item: Item, list: AmountsField, path: string, { names, errors }: NameContext): void {
  const amounts = item[list];
  const isDefault = list === "default" || list === "defaultRequest";
  if (item.type === "Pod" && isDefault) {
    if (amounts !== undefined) errors.push(forbidden(`${path}.${list}`, "may not be specified when `type` is 'Pod'"));
    return;
  }
  const isCompute = item.type === "Pod" || item.type === "Container";
  for (const name in amounts) {
    const at = `${path}.${list}[${name}]`;
    if (isCompute) validateContainerResourceName(name, at, errors);
    else validateResourceName(name, at, errors);
    names.add(name);
  }
}

function isGreater(left: string | undefined, right: string | undefined): boolean {
  return left !== undefined && right !== undefined && compareQuantities(quantityOf(left), quantityOf(right)) > 0;
}

function amountErrors(item: Item, name: string, path: string): readonly FieldError[] {
  const min = item.min?.[name];
  const max = item.max?.[name];
  const isPod = item.type === "Pod";
  const limit = isPod ? undefined : item.default?.[name];
  const request = isPod ? undefined : item.defaultRequest?.[name];
  const errors: Errors = [];
  const report = (list: string, found: string | undefined, detail: string): void =>
    void errors.push(invalid(`${path}.${list}[${name}]`, found, detail));
  if (isGreater(min, max)) report("min", min, `min value ${min} is greater than max value ${max}`);
  if (isGreater(min, request))
    report("defaultRequest", request, `min value ${min} is greater than default request value ${request}`);
  if (isGreater(request, max))
    report("defaultRequest", request, `default request value ${request} is greater than max value ${max}`);
  if (isGreater(request, limit))
    report("defaultRequest", request, `default request value ${request} is greater than default limit value ${limit}`);
  if (isGreater(min, limit)) report("default", min, `min value ${min} is greater than default value ${limit}`);
  if (isGreater(limit, max)) report("default", max, `default value ${limit} is greater than max value ${max}`);
  errors.push(...ratioErrors(item, name, path));
  const isUnequal = isGreater(limit, request) || isGreater(request, limit);
  if (isUnequal && !isOvercommitAllowed(name)) {
    report(
      "defaultRequest",
      request,
      `default value ${limit} must equal to defaultRequest value ${request} in ${name}`,
    );
  }
  return errors;
}

function ratioErrors(item: Item, name: string, path: string): readonly FieldError[] {
  const ratio = item.maxLimitRequestRatio?.[name];
  if (ratio === undefined) return [];
  const field = `${path}.maxLimitRequestRatio[${name}]`;
  const errors: Errors = [];
  if (milliValue(ratio) < 1000) errors.push(invalid(field, ratio, `ratio ${ratio} is less than 1`));
  const min = item.min?.[name];
  const max = item.max?.[name];
  if (min === undefined || max === undefined) return errors;
  const maxRatio = milliValue(max) / milliValue(min);
  if (milliValue(ratio) / 1000 > maxRatio)
    errors.push(invalid(field, ratio, `ratio ${ratio} is greater than max/min = ${maxRatio.toFixed(6)}`));
  return errors;
}
