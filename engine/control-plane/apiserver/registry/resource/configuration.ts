// After kubernetes v1.36 pkg/apis/resource/validation/validation.go and dynamic-resource-allocation/cel/compile.go: selectors, configuration, tolerations; not modelled: cost limits.
import type * as api from "../../../../api/generated/types.ts";
import { byteLength, labelValueProblems } from "../../../../api/names.ts";
import { cel } from "../../cel/cel.ts";
import { dyn, type CelShape } from "../../cel/shape.ts";
import type { Decoded } from "../decoding/decoded.ts";
import { invalid, notSupported, required, tooLong } from "../validation/field-error.ts";
import { validateLabelName } from "../metadata.ts";
import { validateDriverName } from "../pod/volume-sources.ts";
import { type Errors, addInvalidErrors } from "../validation/rules.ts";
import { validateList } from "./lists.ts";

/** Source: DeviceSelectorsMaxSize, CELSelectorExpressionMaxLength, OpaqueParametersMaxLength. */
const SELECTORS_MAX = 32;
const EXPRESSION_MAX = 10_240;
const PARAMETERS_MAX = 10_240;

/** The type of the `device` variable in a CEL selector. */
const device: CelShape = {
  kind: "record",
  members: new Map<string, CelShape>([
    ["driver", { kind: "scalar", type: "string" }],
    ["attributes", { kind: "map", values: { kind: "map", values: dyn } }],
    ["capacity", { kind: "map", values: { kind: "map", values: dyn } }],
    ["allowMultipleAllocations", { kind: "scalar", type: "bool" }],
  ]),
};

export function validateSelectors(
  selectors: readonly Decoded<api.DeviceSelector>[] | undefined,
  path: string,
  errors: Errors,
): void {
  validateList(selectors, {
    path,
    errors,
    max: SELECTORS_MAX,
    validate: ({ cel }, at) => {
      if (cel === undefined) errors.push(required(`${at}.cel`));
      else validateExpression(cel.expression ?? "", `${at}.cel.expression`, errors);
    },
  });
}

function validateExpression(expression: string, path: string, errors: Errors): void {
  if (byteLength(expression) > EXPRESSION_MAX) return void errors.push(tooLong(path, EXPRESSION_MAX));
  const problem = cel.expressionProblem(expression, { variables: { device }, returns: ["bool"] });
  // A selector may also return `dyn`, and upstream's message mentions that.
  if (problem?.endsWith(" but got dyn") === false)
    errors.push(invalid(path, expression, problem.replace(" but got ", " or the unknown type, not ")));
}

/** Validates configuration that is passed to a driver uninterpreted. */
export function validateOpaque(
  opaque: Decoded<api.OpaqueDeviceConfiguration> | undefined,
  path: string,
  errors: Errors,
): void {
  if (opaque === undefined) return void errors.push(required(`${path}.opaque`));
  validateDriverName(opaque.driver, `${path}.opaque.driver`, errors);
  validateRaw(opaque.parameters, `${path}.opaque.parameters`, errors);
}

/** Any JSON object. Source: validateRawExtension. */
export function validateRaw(value: unknown, path: string, errors: Errors): void {
  if (value === undefined || value === null) errors.push(required(path));
  else if (byteLength(JSON.stringify(value)) > PARAMETERS_MAX) errors.push(tooLong(path, PARAMETERS_MAX));
  else if (typeof value !== "object" || Array.isArray(value))
    errors.push(invalid(path, "<value omitted>", "must be a valid JSON object"));
}

/** Printed sorted. Source: validDeviceTaintEffects. */
const effects = ["NoExecute", "NoSchedule", "None"];

export function validateToleration(toleration: Decoded<api.DeviceToleration>, path: string, errors: Errors): void {
  const { key = "", operator = "", value = "", effect = "" } = toleration;
  if (key !== "") validateLabelName(key, `${path}.key`, errors);
  if (operator === "Exists") {
    if (value !== "") errors.push(invalid(`${path}.value`, value, "must be empty for operator `Exists`"));
  } else if (operator === "Equal") addInvalidErrors(labelValueProblems(value), value, `${path}.value`, errors);
  else if (operator === "") errors.push(required(`${path}.operator`));
  else errors.push(notSupported(`${path}.operator`, operator, ["Equal", "Exists"]));
  if (effect !== "" && !effects.includes(effect)) errors.push(notSupported(`${path}.effect`, effect, effects));
}

export function validateTaint(taint: Decoded<api.DeviceTaint>, path: string, errors: Errors): void {
  const { key = "", value = "", effect = "" } = taint;
  validateLabelName(key, `${path}.key`, errors);
  if (value !== "") addInvalidErrors(labelValueProblems(value), value, `${path}.value`, errors);
  if (effect === "") errors.push(required(`${path}.effect`));
  else if (!effects.includes(effect)) errors.push(notSupported(`${path}.effect`, effect, effects));
}
