// After kubernetes v1.36 pkg/apis/core/v1/defaults.go defaultPodRequests and pkg/apis/core/validation/validation.go validatePodResources.
import { containerSums, isPodLevel } from "../../../../api/pod-amounts.ts";
import { compareQuantities, formatQuantity, quantityOf } from "../../../../api/quantity.ts";
import { forbidden, invalid, notSupported } from "../validation/field-error.ts";
import { isHugePages, isOvercommitAllowed, validateResourceName } from "../validation/resource-names.ts";
import type { Errors } from "../validation/rules.ts";
import { type Requirements, validateRequirements } from "./resources.ts";
import type { PodSpec, PodSpecScope } from "./scope.ts";

type Amounts = Readonly<Record<string, string>>;

/** Defaults Pod-level resources. A missing value comes from the sum over the containers, or else from the limit. */
export function defaultPodResources(spec: PodSpec): PodSpec {
  const { resources } = spec;
  if (resources?.limits === undefined && resources?.requests === undefined) return spec;
  const limits = withSums(resources.limits, spec, "limits", (name) => {
    return isHugePages(name) && resources.requests?.[name] === undefined;
  });
  if (limits === undefined) return spec;
  const summed = withSums(
    resources.requests,
    spec,
    "requests",
    (name) => isPodLevel(name) && isOvercommitAllowed(name),
  );
  const missing = Object.keys(limits).filter((name) => isPodLevel(name) && summed?.[name] === undefined);
  const requests =
    missing.length === 0 ? summed : { ...summed, ...Object.fromEntries(missing.map((name) => [name, limits[name]])) };
  if (limits === resources.limits && requests === resources.requests) return spec;
  return { ...spec, resources: { ...resources, limits, requests: requests as Amounts } };
}

function withSums(
  amounts: Amounts | undefined,
  spec: PodSpec,
  part: "requests" | "limits",
  appliesTo: (name: string) => boolean,
): Amounts | undefined {
  const missing = Object.entries(containerSums(spec, part)).filter(
    ([name]) => amounts?.[name] === undefined && appliesTo(name),
  );
  if (missing.length === 0) return amounts;
  return { ...amounts, ...Object.fromEntries(missing.map(([name, sum]) => [name, formatQuantity(sum)])) };
}

export function validatePodResources(resources: Requirements, scope: PodSpecScope): void {
  const { errors, spec } = scope;
  const path = `${scope.path}.resources`;
  if (spec.os?.name === "windows") return void errors.push(forbidden(path, "may not be set for a windows pod"));
  if (resources.claims !== undefined)
    errors.push(forbidden(`${path}.claims`, "claims may not be set for Resources at pod-level"));
  validateRequirements(resources, path, scope, validateName);
  validateSums(resources, scope, "requests", () => true);
  validateSums(resources, scope, "limits", isHugePages);
  validateContainerLimits(resources, scope);
}

function validateName(name: string, path: string, errors: Errors): void {
  if (!validateResourceName(name, path, errors) || isPodLevel(name)) return;
  errors.push(notSupported(path, name, ["cpu", "hugepages-", "memory"]));
}

function validateSums(
  resources: Requirements,
  { spec, path, errors }: PodSpecScope,
  part: "requests" | "limits",
  appliesTo: (name: string) => boolean,
): void {
  for (const [name, sum] of Object.entries(containerSums(spec, part))) {
    const podAmount = resources[part]?.[name];
    if (podAmount === undefined || !appliesTo(name) || compareQuantities(sum, quantityOf(podAmount)) <= 0) continue;
    const detail = `must be greater than or equal to aggregate container ${part} of ${formatQuantity(sum)}`;
    errors.push(invalid(`${path}.resources.${part}[${name}]`, podAmount, detail));
  }
}

function validateContainerLimits(resources: Requirements, { spec, path, errors }: PodSpecScope): void {
  for (const [index, container] of (spec.containers ?? []).entries()) {
    for (const [name, limit] of Object.entries(container.resources?.limits ?? {})) {
      const podAmount = resources.limits?.[name];
      if (podAmount === undefined || compareQuantities(quantityOf(limit), quantityOf(podAmount)) <= 0) continue;
      const detail = `must be less than or equal to pod limits of ${podAmount}`;
      errors.push(invalid(`${path}.resources.containers[${index}][${name}].limits`, limit, detail));
    }
  }
}
