// After kubernetes v1.36 pkg/apis/core/validation/validation.go ValidateServiceClusterIPsRelatedFields.
import { duplicate, invalid, notSupported, required } from "../validation/field-error.ts";
import { isIpv4, validateIp } from "../validation/ip-address.ts";
import { type Errors, isSet } from "../validation/rules.ts";
import { isHeadless, type ServiceSpec } from "./scope.ts";

const IPS = "spec.clusterIPs";

/** `accepted` are the addresses that the Service has already. */
export function validateClusterIps(spec: ServiceSpec, errors: Errors, accepted?: readonly string[]): void {
  if (spec.type === "ExternalName") return;
  const { clusterIPs = [], ipFamilies = [] } = spec;
  validatePrimaryIp(spec, errors);
  validateFamilies(ipFamilies, errors);
  const policies = ["PreferDualStack", "RequireDualStack", "SingleStack"];
  if (spec.ipFamilyPolicy !== undefined && !policies.includes(spec.ipFamilyPolicy)) {
    errors.push(notSupported("spec.ipFamilyPolicy", spec.ipFamilyPolicy, policies));
  }
  const hasInvalidIp = validateAddresses(clusterIPs, errors, accepted);
  if (clusterIPs.length > 2) errors.push(invalid(IPS, clusterIPs, "may only hold up to 2 values"));
  if (hasInvalidIp) return;
  if (clusterIPs.length > 1 && new Set(clusterIPs.map(isIpv4)).size < 2) {
    errors.push(invalid(IPS, clusterIPs, "may specify no more than one IP for each IP family"));
  }
  if (!isHeadless(spec)) validateIpsMatchFamilies(clusterIPs, ipFamilies, errors);
}

function validatePrimaryIp({ clusterIP, clusterIPs = [] }: ServiceSpec, errors: Errors): void {
  if (!isSet(clusterIP)) {
    if (clusterIPs.length > 0) errors.push(invalid(IPS, clusterIPs, "must be empty when `clusterIP` is not specified"));
  } else if (clusterIPs.length === 0) errors.push(required(IPS));
  else if (clusterIPs[0] !== clusterIP) errors.push(invalid(IPS, clusterIPs, "first value must match `clusterIP`"));
}

function validateFamilies(families: readonly string[], errors: Errors): void {
  const seen = new Set<string>();
  for (const [index, family] of families.entries()) {
    const path = `spec.ipFamilies[${index}]`;
    if (family !== "IPv4" && family !== "IPv6") errors.push(notSupported(path, family, ["IPv4", "IPv6"]));
    if (seen.has(family)) errors.push(duplicate(path, family));
    seen.add(family);
  }
}

/** Returns true if any address is invalid. */
function validateAddresses(addresses: readonly string[], errors: Errors, accepted?: readonly string[]): boolean {
  let hasInvalidIp = false;
  for (const [index, address] of addresses.entries()) {
    if (index === 0 && address === "None") {
      if (addresses.length > 1) {
        hasInvalidIp = true;
        errors.push(invalid(IPS, addresses, "'None' must be the first and only value"));
      }
      continue;
    }
    const ipErrors: Errors = [];
    validateIp(address, `${IPS}[${index}]`, ipErrors, accepted);
    hasInvalidIp = hasInvalidIp || ipErrors.length > 0;
    errors.push(...ipErrors);
  }
  return hasInvalidIp;
}

function validateIpsMatchFamilies(addresses: readonly string[], families: readonly string[], errors: Errors): void {
  for (const [index, address] of addresses.entries()) {
    const family = families[index];
    if ((family !== "IPv4" && family !== "IPv6") || (family === "IPv4") === isIpv4(address)) continue;
    errors.push(
      invalid(`${IPS}[${index}]`, address, `expected an ${family} value as indicated by \`ipFamilies[${index}]\``),
    );
  }
}
