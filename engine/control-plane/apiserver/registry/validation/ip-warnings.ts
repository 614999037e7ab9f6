// Follows kubernetes v1.36 apimachinery/pkg/util/validation/ip.go GetWarningsForIP, GetWarningsForCIDR.
import { canonicalIp, isCidr, isIp, isIpv4, isCanonicalIpv4, maskedIp } from "./ip-address.ts";

/** Warns about an address in a legacy or non-canonical form, which existing objects may keep. */
export function ipWarnings(text: string, path: string): readonly string[] {
  if (isCanonicalIpv4(text) || !isIp(text)) return [];
  const canonical = canonicalIp(text);
  if (isLegacyForm(text)) return [`${path}: non-standard IP address "${text}" is invalid: use "${canonical}"`];
  if (isIpv4(text) || canonical === text) return [];
  return [`${path}: IPv6 address "${text}" should be in RFC 5952 canonical format ("${canonical}")`];
}

/** Warns about a CIDR in a legacy or non-canonical form, or with bits set beyond its prefix length. */
export function cidrWarnings(text: string, path: string): readonly string[] {
  if (!isCidr(text)) return [];
  const [address, length = "0"] = text.split("/");
  const canonical = canonicalIp(address);
  const range = `${maskedIp(address, Number(length))}/${Number(length)}`;
  const hostRange = `${canonical}/${isIpv4(canonical) ? 32 : 128}`;
  const isAmbiguous = maskedIp(address, Number(length)) !== canonical;
  const warnings = [
    ...(isAmbiguous
      ? [`${path}: CIDR value "${text}" is ambiguous in this context (should be "${range}" or "${hostRange}"?)`]
      : []),
    ...(isLegacyForm(address) || hasLeadingZero(length)
      ? [`${path}: non-standard CIDR value "${text}" is invalid: use "${range}"`]
      : []),
  ];
  if (warnings.length > 0 || isIpv4(address) || `${canonical}/${length}` === text) return warnings;
  return [`${path}: IPv6 CIDR value "${text}" should be in RFC 5952 canonical format ("${canonical}/${length}")`];
}

const ipv4MappedPattern = /^::ffff:(\d+\.|[0-9a-f]{1,4}:[0-9a-f]{1,4}$)/i;

function isLegacyForm(text: string): boolean {
  return isIpv4(text) ? text.split(".").some(hasLeadingZero) : ipv4MappedPattern.test(text);
}

function hasLeadingZero(number: string): boolean {
  return number.length > 1 && number.startsWith("0");
}
