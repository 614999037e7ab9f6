// Follows kubernetes v1.36 apimachinery/pkg/apis/meta/v1/validation/validation.go ValidateConditions.
import type * as api from "../../../../api/generated/types.ts";
import { byteLength, regexProblem } from "../../../../api/names.ts";
import type { Decoded } from "../decoding/decoded.ts";
import { duplicate, invalid, notSupported, required, tooLong } from "./field-error.ts";
import { validateLabelName } from "../metadata.ts";
import type { Errors } from "./rules.ts";

type Condition = Decoded<api.Condition>;

/** Source: maxReasonLen, maxMessageLen. */
const REASON_MAX = 1024;
const MESSAGE_MAX = 32_768;

const REASON = "[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?";
const REASON_REGEX = new RegExp(`^${REASON}$`);
const REASON_PROBLEM = regexProblem(
  "a condition reason must start with alphabetic character, optionally followed by a string of alphanumeric characters or '_,:', and must end with an alphanumeric character or '_'",
  REASON,
  ["my_name", "MY_NAME", "MyName", "ReasonA,ReasonB", "ReasonA:ReasonB"],
);

/** Validates a list of standard `metav1.Condition` values. */
export function validateConditions(list: readonly Condition[] | null | undefined, path: string, errors: Errors): void {
  const seen = new Set<string>();
  for (const [index, condition] of (list ?? []).entries()) {
    const { type = "" } = condition;
    if (seen.has(type)) errors.push(duplicate(`${path}[${index}].type`, type));
    seen.add(type);
    validateCondition(condition, `${path}[${index}]`, errors);
  }
}

function validateCondition(condition: Condition, path: string, errors: Errors): void {
  const { type = "", status = "", observedGeneration: generation = 0, message = "" } = condition;
  validateLabelName(type, `${path}.type`, errors);
  const statuses = ["False", "True", "Unknown"];
  if (!statuses.includes(status)) errors.push(notSupported(`${path}.status`, status, statuses));
  if (generation < 0)
    errors.push(invalid(`${path}.observedGeneration`, generation, "must be greater than or equal to zero"));
  if ((condition.lastTransitionTime ?? undefined) === undefined) errors.push(required(`${path}.lastTransitionTime`));
  validateReason(condition.reason ?? "", `${path}.reason`, errors);
  if (byteLength(message) > MESSAGE_MAX) errors.push(tooLong(`${path}.message`, MESSAGE_MAX));
}

function validateReason(reason: string, path: string, errors: Errors): void {
  if (reason === "") return void errors.push(required(path));
  if (!REASON_REGEX.test(reason)) errors.push(invalid(path, reason, REASON_PROBLEM));
  if (byteLength(reason) > REASON_MAX) errors.push(tooLong(path, REASON_MAX));
}
