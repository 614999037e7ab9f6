// After kubernetes v1.36 pkg/apis/batch/validation/validation.go validateSuccessPolicy.
import type * as api from "../../../../api/generated/types.ts";
import type { Decoded } from "../decoding/decoded.ts";
import { invalid, required, tooLong, tooMany } from "../validation/field-error.ts";
import { goStruct } from "../decoding/go-struct.ts";
import { type Errors, requireNonNegative } from "../validation/rules.ts";
import { countIndexes } from "./indexes.ts";
import type { JobSpec } from "./job-spec.ts";

/** Source: maxJobSuccessPolicySucceededIndexesLimit, maxSuccessPolicyRule. */
const INDEXES_LENGTH_MAX = 65_536;
const RULES_MAX = 20;

export function validateSuccessPolicy(spec: JobSpec, path: string, errors: Errors): void {
  const { successPolicy } = spec;
  if (spec.completionMode !== "Indexed")
    return void errors.push(
      invalid(path, goStruct("SuccessPolicy", successPolicy), "requires indexed completion mode"),
    );
  const rules = successPolicy?.rules ?? [];
  if (rules.length === 0)
    errors.push(required(`${path}.rules`, "at least one rules must be specified when the successPolicy is specified"));
  if (rules.length > RULES_MAX) errors.push(tooMany(`${path}.rules`, rules.length, RULES_MAX));
  for (const [index, rule] of rules.entries())
    validateRule(rule, { completions: spec.completions ?? 0, path: `${path}.rules[${index}]`, errors });
}

interface RuleContext {
  readonly completions: number;
  readonly path: string;
  readonly errors: Errors;
}

function validateRule(rule: Decoded<api.SuccessPolicyRule>, context: RuleContext): void {
  const { succeededCount: count, succeededIndexes: indexes } = rule;
  const { completions, path, errors } = context;
  if (count === undefined && indexes === undefined)
    errors.push(required(path, "at least one of succeededCount or succeededIndexes must be specified"));
  const indexCount = indexes === undefined ? undefined : validateIndexes(indexes, context);
  if (count === undefined) return;
  const at = `${path}.succeededCount`;
  const atMost = (most: number, what: string): string =>
    `must be less than or equal to ${most} (the number of ${what})`;
  requireNonNegative(count, at, errors);
  if (count > completions) errors.push(invalid(at, count, atMost(completions, "specified completions")));
  if (indexCount !== undefined && count > indexCount)
    errors.push(invalid(at, count, atMost(indexCount, "indexes in the specified succeededIndexes field")));
}

/** Returns the number of indexes in `text`, or 0 if it is invalid. */
function validateIndexes(text: string, { completions, path, errors }: RuleContext): number {
  const at = `${path}.succeededIndexes`;
  if (text.length > INDEXES_LENGTH_MAX) errors.push(tooLong(at, INDEXES_LENGTH_MAX));
  const counted = countIndexes(text, completions);
  if (typeof counted === "number") return counted;
  errors.push(invalid(at, text, `error parsing succeededIndexes: ${counted}`));
  return 0;
}
