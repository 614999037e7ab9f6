// Follows kubernetes v1.36 apimachinery/pkg/util/validation/validation.go IsDomainPrefixedPath.
import { dnsSubdomainProblems } from "../../../../api/names.ts";
import { invalid, required } from "./field-error.ts";
import { type Errors, addInvalidErrors } from "./rules.ts";

const httpPath = /^[A-Za-z0-9/\-._~%!$&'()*+,;=:]+$/;

/** Validates a domain-prefixed path, such as `acme.io/foo`. */
export function validateDomainPath(text: string, path: string, errors: Errors): void {
  if (text === "") return void errors.push(required(path));
  const slash = text.indexOf("/");
  const host = text.slice(0, Math.max(slash, 0));
  const rest = text.slice(slash + 1);
  if (slash < 0 || host === "" || rest === "") {
    return void errors.push(invalid(path, text, 'must be a domain-prefixed path (such as "acme.io/foo")'));
  }
  addInvalidErrors(dnsSubdomainProblems(host), host, path, errors);
  if (!httpPath.test(rest)) {
    errors.push(invalid(path, rest, "Invalid path (regex used for validation is '[A-Za-z0-9/\\-._~%!$&'()*+,;=:]+')"));
  }
}
