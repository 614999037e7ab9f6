// After kubernetes v1.36 apiextensions-apiserver/pkg/apis/apiextensions/validation/validation.go ValidateCustomResourceDefinitionNames.
import { dns1035LabelProblems, kindNameProblems } from "../../../../api/names.ts";
import { invalid, required } from "../validation/field-error.ts";
import { type Errors, isSet, addInvalidErrors } from "../validation/rules.ts";
import type { Spec } from "./internal-form.ts";

/** Validates a CustomResourceDefinition's `spec.names`. */
export function validateNames(names: NonNullable<Spec["names"]>, errors: Errors): void {
  const { plural, singular, kind, listKind, shortNames = [], categories = [] } = names;
  for (const [key, value] of Object.entries({ plural, singular, kind, listKind }))
    if (!isSet(value)) errors.push(required(`spec.names.${key}`));
  for (const [key, value] of Object.entries({ plural, singular })) if (isSet(value)) validateLabel(value, key, errors);
  for (const [key, value] of Object.entries({ kind, listKind }))
    if (isSet(value)) addInvalidErrors(kindNameProblems(value), value, `spec.names.${key}`, errors);
  for (const [index, value] of shortNames.entries()) validateLabel(value, `shortNames[${index}]`, errors);
  if (isSet(kind) && kind === listKind)
    errors.push(invalid("spec.names.listKind", listKind, "kind and listKind may not be the same"));
  for (const [index, value] of categories.entries()) validateLabel(value, `categories[${index}]`, errors);
}

function validateLabel(value: string, key: string, errors: Errors): void {
  const problems = dns1035LabelProblems(value);
  if (problems.length > 0) errors.push(invalid(`spec.names.${key}`, value, problems.join(",")));
}
