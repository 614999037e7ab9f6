// After kubernetes v1.36 pkg/apis/core/validation/validation.go validateResourceRequirements.
import type * as api from "../../../../api/generated/types.ts";
import { dnsLabelProblems } from "../../../../api/names.ts";
import { compareQuantities, quantityOf, wholeValue } from "../../../../api/quantity.ts";
import type { Decoded } from "../decoding/decoded.ts";
import { duplicate, forbidden, invalid, notFound, required } from "../validation/field-error.ts";
import {
  isHugePages,
  isOvercommitAllowed,
  validateContainerResourceName,
  validateResourceValue,
} from "../validation/resource-names.ts";
import { type Errors, addInvalidErrors } from "../validation/rules.ts";
import type { PodSpecScope } from "./scope.ts";

export type Requirements = Decoded<api.ResourceRequirements>;
type Amounts = Readonly<Record<string, string>>;
type CheckName = (name: string, path: string, errors: Errors) => void;

const NONE: Amounts = {};

/** The resources of a container or, with another rule for names, of a pod or claim. */
export function validateRequirements(
  resources: Requirements,
  path: string,
  scope: Pick<PodSpecScope, "errors" | "claims">,
  checkName: CheckName = validateContainerResourceName,
): void {
  const { errors } = scope;
  const { limits = NONE, requests = NONE } = resources;
  for (const name in limits)
    validateAmount(name, limits[name] ?? "0", { path: `${path}.limits[${name}]`, errors, checkName });
  for (const name in requests) {
    const value = requests[name] ?? "0";
    validateAmount(name, value, { path: `${path}.requests[${name}]`, errors, checkName });
    validateAgainstLimit(name, value, { limit: limits[name], path, errors });
  }
  if (needsCompute(limits, requests)) errors.push(forbidden(path, "HugePages require cpu or memory"));
  if (resources.claims !== undefined) validateClaims(resources.claims, `${path}.claims`, scope);
}

interface AmountContext {
  readonly path: string;
  readonly errors: Errors;
  readonly checkName: CheckName;
}

function validateAmount(name: string, value: string, { path, errors, checkName }: AmountContext): void {
  checkName(name, path, errors);
  validateResourceValue(name, value, path, errors);
  if (!isHugePages(name)) return;
  const page = wholeValue(name.slice("hugepages-".length));
  if (page > 0 && wholeValue(value) % page === 0) return;
  errors.push(invalid(path, value, `${value} is not positive integer multiple of ${name}`));
}

interface LimitContext {
  readonly limit: string | undefined;
  readonly path: string;
  readonly errors: Errors;
}

function validateAgainstLimit(name: string, value: string, { limit, path, errors }: LimitContext): void {
  if (limit === undefined) {
    if (isOvercommitAllowed(name)) return;
    return void errors.push(required(`${path}.limits`, "Limit must be set for non overcommitable resources"));
  }
  if (limit === value) return;
  const order = compareQuantities(quantityOf(value), quantityOf(limit));
  if (order !== 0 && !isOvercommitAllowed(name)) {
    errors.push(invalid(`${path}.requests`, value, `must be equal to ${name} limit of ${limit}`));
  } else if (order > 0) {
    errors.push(invalid(`${path}.requests`, value, `must be less than or equal to ${name} limit of ${limit}`));
  }
}

function needsCompute(limits: Amounts, requests: Amounts): boolean {
  const names = [...Object.keys(limits), ...Object.keys(requests)];
  return names.some(isHugePages) && !names.some((name) => name === "cpu" || name === "memory");
}

function validateClaims(
  claims: readonly Decoded<api.ContainerResourceClaim>[],
  path: string,
  scope: Pick<PodSpecScope, "errors" | "claims">,
): void {
  const { errors } = scope;
  const seen = new Set<string>();
  for (const [index, { name = "", request }] of claims.entries()) {
    const at = `${path}[${index}]`;
    if (name === "") {
      errors.push(required(at));
      continue;
    }
    if (seen.has(name)) errors.push(duplicate(at, name));
    else validateClaim(name, request ?? "", { path: at, seen, errors });
    if (!scope.claims.has(name)) errors.push({ ...notFound(at, name), detail: claimDetail(scope.claims) });
  }
}

interface SeenClaims {
  readonly path: string;
  /** `claim` or `claim/request`. */
  readonly seen: Set<string>;
  readonly errors: Errors;
}

/** A whole claim and one of its requests would overlap. */
function validateClaim(name: string, request: string, { path, seen, errors }: SeenClaims): void {
  const key = request === "" ? name : `${name}/${request}`;
  if (request !== "") addInvalidErrors(dnsLabelProblems(request), request, `${path}.request`, errors);
  if (seen.has(key)) errors.push(duplicate(path, key));
  else if (request === "")
    for (const earlier of seen) if (earlier.startsWith(`${name}/`)) errors.push(duplicate(path, name));
  seen.add(key);
}

function claimDetail(claims: ReadonlySet<string>): string {
  const head = "must be one of the names in pod.spec.resourceClaims";
  return claims.size === 0 ? `${head} which is empty` : `${head}: ${[...claims].toSorted().join(", ")}`;
}
