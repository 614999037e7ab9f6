// Parses and validates IP addresses and CIDRs. Zones are not modeled.
// Follows kubernetes v1.36 apimachinery/pkg/util/validation/ip.go: IsValidIPForLegacyField, IsValidCIDRForLegacyField.
import { invalid } from "./field-error.ts";
import type { Errors } from "./rules.ts";

const octetPattern = "(?:25[0-5]|2[0-4]\\d|1?\\d?\\d)";
const ipv4Pattern = new RegExp(`^0*${octetPattern}(?:\\.0*${octetPattern}){3}$`);
const hexGroupPattern = /^[0-9A-Fa-f]{1,4}$/;

/** Matches IPv4 without leading zeros. This is the fast path for nearly every address. */
const canonicalIpv4Pattern = /^(?:25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)(?:\.(?:25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)){3}$/;

export function isCanonicalIpv4(text: string): boolean {
  return canonicalIpv4Pattern.test(text);
}

/** Accepts leading zeros, as upstream's ParseIPSloppy does. */
export function isIpv4(text: string): boolean {
  return ipv4Pattern.test(text);
}

export function isIpv6(text: string): boolean {
  return text.includes(":") && ipv6Groups(text) !== undefined;
}

/** Returns the eight 16-bit groups, or undefined if the text is not an IPv6 address. */
function ipv6Groups(text: string): readonly number[] | undefined {
  const halves = text.split("::");
  if (halves.length > 2) return undefined;
  const head = parseGroups(halves[0] ?? "");
  const tail = halves.length === 2 ? parseGroups(halves[1] ?? "") : [];
  if (head === undefined || tail === undefined) return undefined;
  const missing = 8 - head.length - tail.length;
  if (halves.length === 2 ? missing < 1 : missing !== 0) return undefined;
  return [...head, ...Array.from({ length: halves.length === 2 ? missing : 0 }, () => 0), ...tail];
}

function parseGroups(text: string): number[] | undefined {
  if (text === "") return [];
  const groups: number[] = [];
  const segments = text.split(":");
  for (const [index, segment] of segments.entries()) {
    if (hexGroupPattern.test(segment)) groups.push(Number.parseInt(segment, 16));
    else if (index === segments.length - 1 && isIpv4(segment)) groups.push(...ipv4ToGroups(segment));
    else return undefined;
  }
  return groups;
}

function ipv4ToGroups(address: string): [number, number] {
  const [first = 0, second = 0, third = 0, fourth = 0] = address.split(".").map(Number);
  return [first * 256 + second, third * 256 + fourth];
}

export function isIp(text: string): boolean {
  return isIpv4(text) || isIpv6(text);
}

/** `10.0.0.0/8`, `fd00::/64`. */
export function isCidr(text: string): boolean {
  const slash = text.indexOf("/");
  if (slash < 0) return false;
  const address = text.slice(0, slash);
  const length = text.slice(slash + 1);
  if (!prefixLengthPattern.test(length)) return false;
  return isIpv4(address) ? Number(length) <= 32 : isIpv6(address) && Number(length) <= 128;
}

const prefixLengthPattern = /^\d{1,3}$/;

/** Validates an address strictly, unless it is in `accepted`: the addresses that the old object already had. */
export function validateIp(text: string, path: string, errors: Errors, accepted: readonly string[] = []): void {
  if (isCanonicalIpv4(text) || accepted.includes(text)) return;
  const detail = isIp(text) ? legacyIpError(text) : "must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)";
  if (detail !== undefined) errors.push(invalid(path, text, detail));
}

function legacyIpError(text: string): string | undefined {
  if (isIpv4(text)) return hasLeadingZero(text.split(".")) ? "must not have leading 0s" : undefined;
  return isIpv4Mapped(ipv6Groups(text) ?? []) ? "must not be an IPv4-mapped IPv6 address" : undefined;
}

function hasLeadingZero(numbers: readonly string[]): boolean {
  return numbers.some((number) => number.length > 1 && number.startsWith("0"));
}

export function validateCidr(text: string, path: string, errors: Errors, accepted: readonly string[] = []): void {
  if (accepted.includes(text)) return;
  const detail = isCidr(text)
    ? legacyCidrError(text)
    : "must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)";
  if (detail !== undefined) errors.push(invalid(path, text, detail));
}

function legacyCidrError(text: string): string | undefined {
  const [address, length = "0"] = text.split("/");
  if (hasLeadingZero(isIpv4(address) ? [...address.split("."), length] : [length]))
    return "must not have leading 0s in IP or prefix length";
  if (!isIpv4(address) && isIpv4Mapped(ipv6Groups(address) ?? [])) return "must not have an IPv4-mapped IPv6 address";
  const isNetworkAddress = maskedIp(address, Number(length)) === canonicalIp(address);
  return isNetworkAddress ? undefined : "must not have bits set beyond the prefix length";
}

export function validateCanonicalIp(text: string, path: string, errors: Errors): void {
  const syntaxErrors: Errors = [];
  validateIp(text, path, syntaxErrors);
  if (syntaxErrors.length === 0) validateCanonicalForm(text, { canonical: canonicalIp(text), path, errors });
  errors.push(...syntaxErrors);
}

interface CanonicalFormCheck {
  readonly canonical: string;
  readonly path: string;
  readonly errors: Errors;
}

function validateCanonicalForm(text: string, { canonical, path, errors }: CanonicalFormCheck): void {
  if (text !== canonical) errors.push(invalid(path, text, `must be in canonical form ("${canonical}")`));
}

export function validateCanonicalCidr(text: string, path: string, errors: Errors): void {
  const syntaxErrors: Errors = [];
  validateCidr(text, path, syntaxErrors);
  const [address, length = ""] = text.split("/");
  if (syntaxErrors.length === 0)
    validateCanonicalForm(text, { canonical: `${canonicalIp(address)}/${length}`, path, errors });
  errors.push(...syntaxErrors);
}

/** Validates an address with a prefix length, such as `10.9.8.7/24`. Source: IsValidInterfaceAddress. */
export function validateInterfaceAddress(text: string, path: string, errors: Errors): void {
  const [address, length = ""] = text.split("/");
  if (isCidr(text))
    validateCanonicalForm(text, { canonical: `${canonicalIp(address)}/${Number(length)}`, path, errors });
  else errors.push(invalid(path, text, "must be a valid address in CIDR form, (e.g. 10.9.8.7/24 or 2001:db8::1/64)"));
}

/** Rejects addresses that an endpoint may not use. Source: ValidateNonSpecialIP. */
export function validateNonSpecialIp(text: string, path: string, errors: Errors): void {
  if (!isIp(text)) return void errors.push(invalid(path, text, "must be a valid IP address"));
  const kind = specialIp(text);
  const details: Readonly<Record<string, string>> = {
    unspecified: `may not be unspecified (${text})`,
    loopback: "may not be in the loopback range (127.0.0.0/8, ::1/128)",
    local: "may not be in the link-local range (169.254.0.0/16, fe80::/10)",
    multicast: "may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)",
  };
  const detail = kind === undefined ? undefined : details[kind];
  if (detail !== undefined) errors.push(invalid(path, text, detail));
}

export type SpecialIp = "unspecified" | "loopback" | "local" | "multicast";

/** Classifies a reserved address. Returns undefined for an ordinary one. */
export function specialIp(text: string): SpecialIp | undefined {
  return isIpv4(text) ? specialIpv4(text) : specialIpv6(ipv6Groups(text) ?? []);
}

function specialIpv4(text: string): SpecialIp | undefined {
  const address = canonicalIp(text);
  if (address === "0.0.0.0") return "unspecified";
  if (address.startsWith("127.")) return "loopback";
  if (address.startsWith("169.254.")) return "local";
  return address.startsWith("224.0.0.") ? "multicast" : undefined;
}

function specialIpv6(groups: readonly number[]): SpecialIp | undefined {
  const [first = 0] = groups;
  const hasZeroPrefix = groups.slice(0, 7).every((value) => value === 0);
  if (hasZeroPrefix && groups[7] === 0) return "unspecified";
  if (hasZeroPrefix && groups[7] === 1) return "loopback";
  if ((first & 0xffc0) === 0xfe80) return "local";
  return (first & 0xff0f) === 0xff02 ? "multicast" : undefined;
}

/** Whether the first range lies in the second and is smaller. */
export function isStrictSubset(inner: string, outer: string): boolean {
  const innerRange = parseCidrBits(inner);
  const outerRange = parseCidrBits(outer);
  if (innerRange.bits.length !== outerRange.bits.length || innerRange.length <= outerRange.length) return false;
  return innerRange.bits.slice(0, outerRange.length) === outerRange.bits.slice(0, outerRange.length);
}

function parseCidrBits(cidr: string): { readonly bits: string; readonly length: number } {
  const [address, length = "0"] = cidr.split("/");
  const bits = isIpv4(address)
    ? address.split(".").map((part) => Number(part).toString(2).padStart(8, "0"))
    : (ipv6Groups(address) ?? []).map((value) => value.toString(2).padStart(16, "0"));
  return { bits: bits.join(""), length: Number(length) };
}

/** Returns the canonical form: no leading zeros, RFC 5952 for IPv6, and IPv4 for an IPv4-mapped address. */
export function canonicalIp(text: string): string {
  if (isCanonicalIpv4(text)) return text;
  if (isIpv4(text)) return text.split(".").map(Number).join(".");
  const groups = ipv6Groups(text) ?? [];
  return isIpv4Mapped(groups) ? formatIpv4(groups.slice(6)) : formatIpv6(groups);
}

/** The address with the bits beyond the length cleared. */
export function maskedIp(text: string, length: number): string {
  if (isIpv4(text)) return maskedParts(text.split(".").map(Number), 8, length).join(".");
  return formatIpv6(maskedParts(ipv6Groups(text) ?? [], 16, length));
}

function maskedParts(parts: readonly number[], width: number, length: number): readonly number[] {
  return parts.map((part, index) => {
    const prefixBits = Math.min(width, Math.max(0, length - index * width));
    return part & ((0xffff << (width - prefixBits)) & (2 ** width - 1));
  });
}

function isIpv4Mapped(groups: readonly number[]): boolean {
  return groups.length === 8 && groups.slice(0, 5).every((group) => group === 0) && groups[5] === 0xffff;
}

function formatIpv4([high = 0, low = 0]: readonly number[]): string {
  return [high >> 8, high & 255, low >> 8, low & 255].join(".");
}

/** Replaces the first longest run of two or more zero groups with `::`. */
function formatIpv6(groups: readonly number[]): string {
  const texts = groups.map((group) => group.toString(16));
  let longestZeroRun = { start: 0, length: 1 };
  for (let start = 0; start < groups.length; start++) {
    let length = 0;
    while (start + length < groups.length && groups[start + length] === 0) length++;
    if (length > longestZeroRun.length) longestZeroRun = { start, length };
  }
  if (longestZeroRun.length < 2) return texts.join(":");
  return `${texts.slice(0, longestZeroRun.start).join(":")}::${texts.slice(longestZeroRun.start + longestZeroRun.length).join(":")}`;
}
