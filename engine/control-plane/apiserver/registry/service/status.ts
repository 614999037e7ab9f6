// After kubernetes v1.36 pkg/apis/core/validation/validation.go ValidateServiceStatusUpdate, ValidateLoadBalancerStatus.
import type * as api from "../../../../api/generated/types.ts";
import { dnsSubdomainProblems } from "../../../../api/names.ts";
import type { Decoded } from "../decoding/decoded.ts";
import { type FieldError, forbidden, invalid, notSupported, required } from "../validation/field-error.ts";
import { isIp, validateIp } from "../validation/ip-address.ts";
import { type Errors, isSet, addInvalidErrors } from "../validation/rules.ts";
import type { Service } from "./scope.ts";

export function validateServiceStatus({ spec, status }: Service, old: Service): readonly FieldError[] {
  const errors: Errors = [];
  const { ingress = [] } = status?.loadBalancer ?? {};
  const path = "status.loadBalancer.ingress";
  if (spec?.type !== "LoadBalancer") {
    return ingress.length === 0 ? [] : [forbidden(path, "may only be used when `spec.type` is 'LoadBalancer'")];
  }
  const accepted = (old.status?.loadBalancer?.ingress ?? []).flatMap(({ ip }) => (isSet(ip) ? [ip] : []));
  for (const [index, entry] of ingress.entries())
    validateIngress(entry, { path: `${path}[${index}]`, accepted, errors });
  return errors;
}

interface IngressContext {
  readonly path: string;
  readonly accepted: readonly string[];
  readonly errors: Errors;
}

function validateIngress(
  { ip, ipMode, hostname }: Decoded<api.LoadBalancerIngress>,
  { path, accepted, errors }: IngressContext,
): void {
  const modes = ["Proxy", "VIP"];
  if (isSet(ip)) validateIp(ip, `${path}.ip`, errors, accepted);
  if (ipMode === undefined) {
    if (isSet(ip)) errors.push(required(`${path}.ipMode`, "must be specified when `ip` is set"));
  } else if (!isSet(ip)) errors.push(forbidden(`${path}.ipMode`, "may not be specified when `ip` is not set"));
  else if (!modes.includes(ipMode)) errors.push(notSupported(`${path}.ipMode`, ipMode, modes));
  if (!isSet(hostname)) return;
  addInvalidErrors(dnsSubdomainProblems(hostname), hostname, `${path}.hostname`, errors);
  if (isIp(hostname)) errors.push(invalid(`${path}.hostname`, hostname, "must be a DNS name, not an IP address"));
}
