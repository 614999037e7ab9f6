// After kubernetes v1.36 pkg/apis/resource/validation/validation.go and apimachinery/pkg/api/validate/content/identifier.go: the names of device requests.
import { dnsLabelProblems, dnsSubdomainProblems, regexProblem } from "../../../../api/names.ts";
import { invalid, required, tooLong } from "../validation/field-error.ts";
import { validateDriverName } from "../pod/volume-sources.ts";
import { type Errors, addInvalidErrors } from "../validation/rules.ts";

/** Source: PoolNameMaxLength, DeviceMaxIDLength. */
const POOL_MAX = 253;
const ID_MAX = 32;

/** Subdomains with slashes between them. */
export function validatePoolName(name: string, path: string, errors: Errors): void {
  if (name === "") return void errors.push(required(path));
  if (name.length > POOL_MAX) errors.push(tooLong(path, POOL_MAX));
  for (const part of name.split("/")) addInvalidErrors(dnsSubdomainProblems(part), part, path, errors);
}

/** The name of a request, of a device, of a set of counters. */
export function validateDnsLabel(name: string, path: string, errors: Errors): void {
  addInvalidErrors(dnsLabelProblems(name), name, path, errors);
}

const IDENTIFIER = "[A-Za-z_][A-Za-z0-9_]*";
const IDENTIFIER_PATTERN = new RegExp(`^${IDENTIFIER}$`);
const IDENTIFIER_PROBLEM = regexProblem(
  "a valid C identifier must start with alphabetic character or '_', followed by a string of alphanumeric characters or '_'",
  IDENTIFIER,
  ["my_name", "MY_NAME", "MyName"],
);

function validateIdentifier(id: string, path: string, errors: Errors): void {
  if (id.length > ID_MAX) errors.push(tooLong(path, ID_MAX));
  if (!IDENTIFIER_PATTERN.test(id)) errors.push(invalid(path, id, IDENTIFIER_PROBLEM));
}

/** Accepts `model` or `gpu.example.com/model`. Like upstream, does not validate a name with more slashes. */
export function validateQualifiedName(name: string, path: string, errors: Errors): void {
  const [first, second, ...more] = name.split("/");
  if (second === undefined) return validateIdentifier(first, path, errors);
  if (more.length > 0) return;
  if (first === "") errors.push(invalid(path, "", "the domain must not be empty"));
  else validateDriverName(first, path, errors);
  if (second === "") errors.push(invalid(path, "", "the name must not be empty"));
  else validateIdentifier(second, path, errors);
}

export function validateFullName(name: string, path: string, errors: Errors): void {
  validateQualifiedName(name, path, errors);
  if (!name.includes("/")) {
    errors.push(invalid(path, name, "a fully qualified name must be a domain and a name separated by a slash"));
  }
}
