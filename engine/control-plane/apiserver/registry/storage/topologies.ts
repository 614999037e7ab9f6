// After kubernetes v1.36 pkg/apis/storage/validation/validation.go validateAllowedTopologies and core ValidateTopologySelectorTerm.
import type * as api from "../../../../api/generated/types.ts";
import { isEqual } from "../../../../api/semantic-equal.ts";
import type { Decoded } from "../decoding/decoded.ts";
import { duplicate, required } from "../validation/field-error.ts";
import { validateLabelName } from "../metadata.ts";
import type { Errors } from "../validation/rules.ts";

type Term = Decoded<api.TopologySelectorTerm>;

/** Validates a StorageClass's `allowedTopologies`. */
export function validateTopologies(terms: readonly Term[], errors: Errors): void {
  // Upstream begins with as many empty terms as there are terms, so that an empty one is a duplicate.
  const seen: Readonly<Record<string, readonly string[]>>[] = terms.map(() => ({}));
  for (const [index, term] of terms.entries()) {
    const values = validateTerm(term, `allowedTopologies[${index}]`, errors);
    for (const other of seen) {
      if (!isEqual(values, other)) continue;
      errors.push(duplicate(`allowedTopologies[${index}].matchLabelExpressions`, ""));
    }
    seen.push(values);
  }
}

/** Returns the sorted values of each key, for comparing terms. */
function validateTerm(
  { matchLabelExpressions = [] }: Term,
  termPath: string,
  errors: Errors,
): Readonly<Record<string, readonly string[]>> {
  const valuesByKey: Record<string, readonly string[]> = {};
  for (const [index, expression] of matchLabelExpressions.entries()) {
    const path = `${termPath}.matchLabelExpressions[${index}]`;
    const key = expression.key ?? "";
    const values = expression.values ?? [];
    if (values.length === 0) errors.push(required(`${path}.values`));
    for (const [at, value] of values.entries()) {
      if (values.indexOf(value) < at) errors.push(duplicate(`${path}.values[${at}]`, value));
    }
    validateLabelName(key, `${path}.key`, errors);
    if (Object.hasOwn(valuesByKey, key)) errors.push(duplicate(`${path}.key`, key));
    valuesByKey[key] = values.toSorted();
  }
  return valuesByKey;
}
