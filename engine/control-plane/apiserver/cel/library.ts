// Follows kubernetes v1.36 staging/src/k8s.io/apiserver/pkg/cel/library (quantity.go, regex.go, lists.go, urls.go, ip.go, cidr.go, authz.go, format.go, semver.go) and cel-go's ext/strings.go and ext/sets.go; not modeled: jsonpatch.escapeKey.
import {
  addQuantities,
  compareQuantities,
  isFractional,
  parseQuantity,
  type Quantity,
  subtractQuantities,
} from "../../../api/quantity.ts";
import { isEqual } from "../../../api/semantic-equal.ts";
import { compileRe2, type Re2 } from "../../../foundations/formats/regexp/re2.ts";
import { authorizerFunctions } from "./authorizer.ts";
import { formatText, textOfTime } from "./format-text.ts";
import { MATCHES } from "./meter.ts";
import { namedFormats } from "./named-formats.ts";
import { pairs } from "./two-variables.ts";
import { compareVersions, type SemanticVersion, parseSemver } from "./versions.ts";
import { isCidr, isIp, isIpv4, maskedIp, specialIp } from "../registry/validation/ip-address.ts";

/** Registers Kubernetes' CEL functions. Upstream's opaque types, such as quantities and URLs, are maps here. */
export function withLibrary<Language extends Extensible<Language>>(
  language: Language,
  optionalOf: (value: unknown) => unknown,
): Language {
  let extended = language;
  for (const [name, value] of Object.entries(NAMESPACES)) extended = extended.registerConstant(name, "map", value);
  const all = {
    ...quantities,
    ...texts,
    ...lists,
    ...networkFunctions,
    ...pairs,
    ...versions,
    ...authorizerFunctions,
    ...formatsWith(optionalOf),
  };
  for (const [signature, handler] of Object.entries(all)) extended = extended.registerFunction(signature, handler);
  return extended;
}

/** Function namespaces, such as `sets` in `sets.contains`, which are registered as empty maps. */
const NAMESPACES: Readonly<Record<string, object>> = { sets: {}, format: {}, strings: {}, ip: {} };

/** The registration methods of a cel-js environment. */
interface Extensible<Language> {
  registerConstant(name: string, type: string, value: object): Language;
  registerFunction(signature: string, handler: Handler): Language;
}

type Handler = (...args: never[]) => unknown;
type Library = Readonly<Record<string, Handler>>;
type List = readonly unknown[];

/** Throws for an invalid quantity. `evaluate` turns the exception into a result. */
function quantityOf(text: string): Quantity {
  const parsed = parseQuantity(text);
  if (typeof parsed === "string") throw new RangeError(parsed);
  return parsed;
}

const quantities: Library = {
  "quantity(string): map": quantityOf,
  "isQuantity(string): bool": (text: string) => typeof parseQuantity(text) !== "string",
  "map.isGreaterThan(map): bool": (left: Ordered, other: Ordered) => compareOrdered(left, other) > 0n,
  "map.isLessThan(map): bool": (left: Ordered, other: Ordered) => compareOrdered(left, other) < 0n,
  "map.compareTo(map): int": compareOrdered,
  "map.add(int): map": (quantity: Quantity, other: bigint) => addQuantities(quantity, quantityOf(String(other))),
  "map.sub(int): map": (quantity: Quantity, other: bigint) => subtractQuantities(quantity, quantityOf(String(other))),
  "map.add(map): map": addQuantities,
  "map.sub(map): map": subtractQuantities,
  "map.sign(): int": ({ value }: Quantity) => (value > 0n ? 1n : value < 0n ? -1n : 0n),
  "map.isInteger(): bool": (quantity: Quantity) => !isFractional(quantity),
  "map.asInteger(): int": ({ value, scale }: Quantity) =>
    scale >= 0 ? value * 10n ** BigInt(scale) : value / 10n ** BigInt(-scale),
  "map.asApproximateFloat(): double": ({ value, scale }: Quantity) => Number(value) * 10 ** scale,
};

/** Quantities and versions can both be compared. */
type Ordered = Quantity | SemanticVersion;

function compareOrdered(left: Ordered, other: Ordered): bigint {
  if ("major" in left && "major" in other) return compareVersions(left, other);
  if ("major" in left || "major" in other) throw new RangeError("no such overload");
  return BigInt(Math.sign(compareQuantities(left, other)));
}

function requireVersion(text: string, isLoose = false): SemanticVersion {
  const version = parseSemver(text, isLoose);
  if (typeof version === "string") throw new RangeError(version);
  return version;
}

const versions: Library = {
  "semver(string): map": (text: string) => requireVersion(text),
  "semver(string, bool): map": requireVersion,
  "isSemver(string): bool": (text: string) => typeof parseSemver(text) !== "string",
  "isSemver(string, bool): bool": (text: string, isLoose: boolean) => typeof parseSemver(text, isLoose) !== "string",
  "map.major(): int": ({ major }: SemanticVersion) => major,
  "map.minor(): int": ({ minor }: SemanticVersion) => minor,
  "map.patch(): int": ({ patch }: SemanticVersion) => patch,
};

/** The `format` library. `format.dns1123Label().validate("a_b")` returns an optional list of errors. */
function formatsWith(optionalOf: (value: unknown) => unknown): Library {
  const constructors = Object.keys(namedFormats).map(
    (name) => [`map.${name}(): map`, () => ({ format: name })] as const,
  );
  return {
    ...Object.fromEntries(constructors),
    "map.named(string): dyn": (_: unknown, name: string) =>
      optionalOf(Object.hasOwn(namedFormats, name) ? { format: name } : undefined),
    "map.validate(string): dyn": ({ format }: { readonly format: string }, text: string) => {
      const problems = namedFormats[format]?.(text) ?? [];
      return optionalOf(problems.length === 0 ? undefined : problems);
    },
  };
}

const texts: Library = {
  "string(map): string": formatAddress,
  "string(google.protobuf.Duration): string": textOfTime,
  "string(google.protobuf.Timestamp): string": textOfTime,
  "map.quote(string): string": (_: unknown, text: string) => JSON.stringify(text),
  "string.replace(string, string, int): string": (text: string, from: string, to: string, limit: bigint) =>
    limit < 0n ? text.replaceAll(from, to) : replaceUpTo(text, [from, to], Number(limit)),

  [`string.${MATCHES}(string): bool`]: (text: string, pattern: string) =>
    compilePattern(pattern).find(text, 0) !== undefined,
  "string.find(string): string": (text: string, pattern: string) => findMatches(text, pattern, 1)[0] ?? "",
  "string.findAll(string): list<string>": (text: string, pattern: string) => findMatches(text, pattern),
  "string.findAll(string, int): list<string>": (text: string, pattern: string, limit: bigint) =>
    findMatches(text, pattern, limit < 0n ? undefined : Number(limit)),
  "string.charAt(int): string": (text: string, at: bigint) => text.charAt(Number(at)),
  "string.replace(string, string): string": (text: string, from: string, to: string) => text.replaceAll(from, to),
  "string.format(list): string": formatText,
};

/** Returns up to `limit` non-overlapping matches. */
function findMatches(text: string, pattern: string, limit: number = Number.POSITIVE_INFINITY): string[] {
  const expression = compilePattern(pattern);
  const texts: string[] = [];
  for (let at = 0; texts.length < limit && at <= text.length;) {
    const [span] = expression.find(text, at) ?? [];
    if (span === undefined) break;
    texts.push(text.slice(span[0], span[1]));
    at = Math.max(span[1], span[0] + 1);
  }
  return texts;
}

function compilePattern(pattern: string): Re2 {
  const expression = compileRe2(pattern);
  if ("problem" in expression) throw new RangeError(`error parsing regexp: ${expression.problem}`);
  return expression;
}

const lists: Library = {
  "list.isSorted(): bool": (list: List) => list.every((value, index) => index === 0 || !isLess(value, list[index - 1])),
  "list.sum(): dyn": (list: readonly (bigint | number)[]) => sumOf(list),
  "list.min(): dyn": (list: List) => extremum(list, isLess),
  "list.max(): dyn": (list: List) => extremum(list, (item, other) => isLess(other, item)),
  "list.indexOf(dyn): int": (list: List, target: unknown) => BigInt(list.findIndex((item) => isEqual(item, target))),
  "list.lastIndexOf(dyn): int": (list: List, target: unknown) =>
    BigInt(list.findLastIndex((item) => isEqual(item, target))),
  "map.contains(list, list): bool": (_: unknown, list: List, target: List) => target.every((item) => isIn(list, item)),
  "map.intersects(list, list): bool": (_: unknown, list: List, other: List) => other.some((item) => isIn(list, item)),
  "map.equivalent(list, list): bool": (_: unknown, list: List, other: List) =>
    other.every((item) => isIn(list, item)) && list.every((item) => isIn(other, item)),
};

function isIn(list: List, target: unknown): boolean {
  return list.some((item) => isEqual(item, target));
}

function isLess(item: unknown, other: unknown): boolean {
  return (item as bigint) < (other as bigint);
}

function sumOf(list: readonly (bigint | number)[]): bigint | number {
  const isWhole = list.every((item) => typeof item === "bigint");
  return isWhole
    ? list.reduce<bigint>((sum, item) => sum + item, 0n)
    : list.reduce<number>((sum, item) => sum + Number(item), 0);
}

function extremum(list: List, isBetter: (item: unknown, other: unknown) => boolean): unknown {
  if (list.length === 0) throw new RangeError("min/max called on empty list");
  return list.reduce((chosen, item) => (isBetter(item, chosen) ? item : chosen));
}

/** Formats an IP address or CIDR. Other maps cannot be converted to strings. */
function formatAddress(address: Partial<Range>): string {
  if (address.ip === undefined) throw new RangeError("no such overload");
  return address.length === undefined ? address.ip : `${address.ip}/${String(address.length)}`;
}

function replaceUpTo(text: string, [from, to]: readonly [string, string], limit: number): string {
  let next = "";
  let at = 0;
  for (let times = 0; times < limit; times++) {
    const found = text.indexOf(from, at);
    if (found < 0) break;
    next += text.slice(at, found) + to;
    at = found + from.length;
  }
  return next + text.slice(at);
}

const urlParts = /^([a-zA-Z][\w+.-]*):\/\/((\[[^\]]*\]|[^/:?#]*)(?::(\d+))?)(\/[^?#]*)?(?:\?([^#]*))?/;

const networkFunctions: Library = {
  "isURL(string): bool": (text: string) => urlParts.test(text) || text.startsWith("/"),
  "url(string): map": (text: string) => {
    const [, scheme, host, hostname, port = "", path = "", query = ""] = urlParts.exec(text) ?? [];
    if (scheme === undefined) throw new RangeError(`URL parse error during conversion from string: ${text}`);
    return { scheme, host, hostname, port, path, query };
  },
  "map.getScheme(): string": ({ scheme }: { readonly scheme: string }) => scheme,
  "map.getHost(): string": ({ host }: { readonly host: string }) => host,
  "map.getHostname(): string": ({ hostname }: { readonly hostname: string }) => hostname,
  "map.getPort(): string": ({ port }: { readonly port: string }) => port,
  "map.getEscapedPath(): string": ({ path }: { readonly path: string }) => path,
  "map.getQuery(): map": ({ query }: { readonly query: string }) => parseQuery(query),
  "isIP(string): bool": isIp,
  "map.isCanonical(string): bool": (_: unknown, text: string) => {
    if (!isIp(text)) throw new RangeError(`IP Address "${text}" parse error during conversion from string`);
    return maskedIp(text, isIpv4(text) ? 32 : 128) === text;
  },
  "isCIDR(string): bool": isCidr,
  "ip(string): map": (text: string) => {
    if (!isIp(text)) throw new RangeError(`IP Address "${text}" parse error during conversion from string`);
    return { ip: text };
  },
  "map.family(): int": ({ ip }: Ip) => (isIpv4(ip) ? 4n : 6n),
  "map.isUnspecified(): bool": ({ ip }: Ip) => specialIp(ip) === "unspecified",
  "map.isLoopback(): bool": ({ ip }: Ip) => specialIp(ip) === "loopback",
  "map.isLinkLocalUnicast(): bool": ({ ip }: Ip) => specialIp(ip) === "local",
  "map.isLinkLocalMulticast(): bool": ({ ip }: Ip) => specialIp(ip) === "multicast",
  "map.isGlobalUnicast(): bool": ({ ip }: Ip) => specialIp(ip) === undefined && !isMulticast(ip),
  "cidr(string): map": rangeOf,
  "map.ip(): map": ({ ip }: Range) => ({ ip }),
  "map.prefixLength(): int": ({ length }: Range) => length,
  "map.masked(): map": ({ ip, length }: Range) => ({ ip: maskedIp(ip, Number(length)), length }),
  "map.containsIP(string): bool": (range: Range, ip: string) => containsIp(range, ip),
  "map.containsIP(map): bool": (range: Range, { ip }: Ip) => containsIp(range, ip),
  "map.containsCIDR(string): bool": (range: Range, text: string) => containsCidr(range, rangeOf(text)),
  "map.containsCIDR(map): bool": (range: Range, inner: Range) => containsCidr(range, inner),
};

/** The values of each name in a query. */
function parseQuery(query: string): ReadonlyMap<string, readonly string[]> {
  const found = new Map<string, readonly string[]>();
  for (const part of query.split("&").filter((item) => item !== "")) {
    const [name = "", value = ""] = part.split(/=(.*)/s).map((text) => decodeURIComponent(text.replaceAll("+", " ")));
    found.set(name, [...(found.get(name) ?? []), value]);
  }
  return found;
}

interface Ip {
  readonly ip: string;
}

interface Range extends Ip {
  readonly length: bigint;
}

function rangeOf(text: string): Range {
  if (!isCidr(text)) throw new RangeError("network address parse error during conversion from string");
  const [ip, length = ""] = text.split("/");
  return { ip, length: BigInt(length) };
}

function containsIp({ ip, length }: Range, inner: string): boolean {
  return isIpv4(ip) === isIpv4(inner) && maskedIp(ip, Number(length)) === maskedIp(inner, Number(length));
}

function containsCidr(range: Range, inner: Range): boolean {
  return range.length <= inner.length && containsIp(range, inner.ip);
}

/** Also counts the IPv4 broadcast address. */
function isMulticast(ip: string): boolean {
  return ["224.0.0.0/4", "ff00::/8", "255.255.255.255/32"].some((text) => containsIp(rangeOf(text), ip));
}
