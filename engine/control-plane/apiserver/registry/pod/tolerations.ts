// After kubernetes v1.36 pkg/apis/core/validation/validation.go ValidateTolerations, validateTaintEffect.
import type * as api from "../../../../api/generated/types.ts";
import { labelValueProblems } from "../../../../api/names.ts";
import type { Decoded } from "../decoding/decoded.ts";
import { invalid, notSupported, required } from "../validation/field-error.ts";
import { validateLabelName } from "../metadata.ts";
import type { Errors } from "../validation/rules.ts";

export function validateTolerations(
  tolerations: readonly Decoded<api.Toleration>[],
  path: string,
  errors: Errors,
): void {
  for (const [index, toleration] of tolerations.entries()) validateToleration(toleration, `${path}[${index}]`, errors);
}

function validateToleration(toleration: Decoded<api.Toleration>, path: string, errors: Errors): void {
  const { key = "", operator = "", value = "", effect = "" } = toleration;
  if (key !== "") validateLabelName(key, `${path}.key`, errors);
  else if (operator !== "Exists") {
    const detail = 'operator must be Exists when `key` is empty, which means "match all values and all keys"';
    errors.push(invalid(`${path}.operator`, operator, detail));
  }
  if (toleration.tolerationSeconds !== undefined && effect !== "NoExecute") {
    errors.push(invalid(`${path}.effect`, effect, "effect must be 'NoExecute' when `tolerationSeconds` is set"));
  }
  validateTolerationValue(operator, value, `${path}.operator`, errors);
  if (effect !== "") validateTaintEffect(effect, `${path}.effect`, errors);
}

function validateTolerationValue(operator: string, value: string, path: string, errors: Errors): void {
  switch (operator) {
    case "Exists":
      if (value !== "") errors.push(invalid(path, value, "value must be empty when `operator` is 'Exists'"));
      return;
    case "":
    case "Equal": {
      const problems = labelValueProblems(value);
      if (problems.length > 0) errors.push(invalid(path, value, problems.join(";")));
      return;
    }
    // Numeric comparisons are known, but off: TaintTolerationComparisonOperators.
    case "Lt":
    case "Gt":
      return void errors.push(notSupported(path, operator, ["Equal", "Exists", "Lt", "Gt"]));
    default:
      errors.push(notSupported(path, operator, ["Equal", "Exists"]));
  }
}

export function validateTaintEffect(effect: string, path: string, errors: Errors): void {
  const effects = ["NoSchedule", "PreferNoSchedule", "NoExecute"];
  if (effect === "") errors.push(required(path));
  else if (!effects.includes(effect)) errors.push(notSupported(path, effect, effects));
}
