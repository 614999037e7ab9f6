// After kubernetes v1.36 pkg/apis/core/validation/validation.go ValidateServiceUpdate.
import { type FieldError, forbidden, invalid } from "../validation/field-error.ts";
import type { Errors } from "../validation/rules.ts";
import { isHeadless, needsHealthCheck, type Service, type ServiceSpec } from "./scope.ts";
import { validateLoadBalancerClass, validateService } from "./validate.ts";

export function validateServiceUpdate(service: Service, old: Service): readonly FieldError[] {
  if (service.spec === old.spec && service.metadata.annotations === old.metadata.annotations) return [];
  const errors: Errors = [];
  const { spec = {} } = service;
  const { spec: before = {} } = old;
  if (spec.type !== "ExternalName" && before.type !== "ExternalName") {
    if (!isHeadless(spec) || !isHeadless(before)) validateAddresses(spec, before, errors);
    if (!isHeadless(spec) && !isHeadless(before)) validateFamilies(spec, before, errors);
  }
  validateClass(spec, before, errors);
  const keepsHealthCheck = needsHealthCheck(before) && needsHealthCheck(spec);
  if (keepsHealthCheck && spec.healthCheckNodePort !== before.healthCheckNodePort)
    errors.push(forbidden("spec.healthCheckNodePort", "field is immutable"));
  return [...errors, ...validateService(service, old)];
}

function validateClass(spec: ServiceSpec, old: ServiceSpec, errors: Errors): void {
  const { loadBalancerClass: name } = spec;
  const isBalancer = spec.type === "LoadBalancer" && old.type === "LoadBalancer";
  if (isBalancer && name !== old.loadBalancerClass)
    errors.push(invalid("spec.loadBalancerClass", name, "may not change once set"));
  validateLoadBalancerClass(spec, errors);
}

/** The secondary cluster IP may be added or removed. The primary one is immutable. */
function validateAddresses(spec: ServiceSpec, old: ServiceSpec, errors: Errors): void {
  const { clusterIPs: ips = [] } = spec;
  const { clusterIPs: before = [] } = old;
  const path = "spec.clusterIPs";
  if (ips.length === before.length) {
    for (const [index, ip] of before.entries()) {
      if (ip !== ips[index]) errors.push(invalid(`${path}[${index}]`, ips, "may not change once set"));
    }
    return;
  }
  if (ips.length === 0) errors.push(invalid(`${path}[0]`, spec.clusterIPs, "primary clusterIP can not be unset"));
  else if (before.length > 0 && ips[0] !== before[0])
    errors.push(invalid(`${path}[0]`, ips, "may not change once set"));
  if (before.length > ips.length && ips.length === 1) validateRelease(spec, "clusterIP", errors);
}

/** The same for the families; upstream prints the addresses with some of these errors. */
function validateFamilies(spec: ServiceSpec, old: ServiceSpec, errors: Errors): void {
  const { ipFamilies: families = [], clusterIPs } = spec;
  const { ipFamilies: before = [] } = old;
  const path = "spec.ipFamilies[0]";
  if (families.length === before.length) {
    for (const [index, family] of before.entries())
      if (family !== families[index]) errors.push(invalid(path, families, "may not change once set"));
    return;
  }
  const isDowngrade = families.length < before.length;
  if (isDowngrade && (clusterIPs ?? []).length === 0)
    errors.push(invalid(path, spec.ipFamilies, "primary ipFamily can not be unset"));
  const changesPrimary = families.length > 0 && before.length > 0 && families[0] !== before[0];
  if (changesPrimary) errors.push(invalid(path, clusterIPs, "may not change once set"));
  if (isDowngrade && families.length === 1) validateRelease(spec, "ipFamily", errors);
}

function validateRelease({ ipFamilyPolicy: policy }: ServiceSpec, what: string, errors: Errors): void {
  if (policy === "SingleStack") return;
  errors.push(
    invalid("spec.ipFamilyPolicy", policy, `must be set to 'SingleStack' when releasing the secondary ${what}`),
  );
}
