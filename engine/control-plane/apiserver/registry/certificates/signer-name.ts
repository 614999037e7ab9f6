// After kubernetes v1.36 pkg/apis/core/validation/names.go ValidateSignerName.
import { goQuote } from "../../../../api/go/quote.ts";
import { dnsLabelProblems, dnsSubdomainProblems } from "../../../../api/names.ts";
import { invalid, required, tooLong } from "../validation/field-error.ts";
import type { Errors } from "../validation/rules.ts";

/** The longest domain, and the longest name with a domain, a namespace and a resource. */
const DOMAIN_MAX = 253;
const NAME_MAX = 571;

/** Requires the form `example.com/signer-name`. */
export function validateSignerName(name: string, path: string, errors: Errors): void {
  if (name === "") return void errors.push(required(path));
  const [domain, rest = "", ...more] = name.split("/");
  if (!name.includes("/") || more.length > 0) {
    const detail = "must be a fully qualified domain and path of the form 'example.com/signer-name'";
    return void errors.push(invalid(path, name, detail));
  }
  if (domain.length > DOMAIN_MAX) errors.push(tooLong(path, DOMAIN_MAX));
  validateLabels(domain, { path, problemsOf: dnsLabelProblems, errors });
  if (!domain.includes("."))
    errors.push(invalid(path, domain, "should be a domain with at least two segments separated by dots"));
  validateLabels(rest, { path, problemsOf: dnsSubdomainProblems, errors });
  if (name.length > NAME_MAX) errors.push(tooLong(path, NAME_MAX));
}

interface LabelValidation {
  readonly path: string;
  readonly problemsOf: (label: string) => readonly string[];
  readonly errors: Errors;
}

/** Reports only the first invalid label. */
function validateLabels(text: string, { path, problemsOf, errors }: LabelValidation): void {
  const invalidLabel = text.split(".").find((label) => problemsOf(label).length > 0);
  if (invalidLabel === undefined) return;
  for (const problem of problemsOf(invalidLabel))
    errors.push(invalid(path, text, `validating label ${goQuote(invalidLabel)}: ${problem}`));
}
