// Follows kube-openapi v1.36 pkg/validation/strfmt and apiextensions-apiserver/pkg/apiserver/validation/formats.go: the formats that a schema can ask for.
import { dnsLabelProblems, dnsSubdomainProblems } from "../../../api/names.ts";
import { parseTime } from "../../../foundations/formats/time.ts";
import { isCidr, isIpv4, isIpv6 } from "../registry/validation/ip-address.ts";
import { parseDuration } from "../../../foundations/formats/duration.ts";

/** The validators of string formats. Dashes in a format's name are ignored, so `date-time` is `datetime`. */
const STRING_FORMATS: Readonly<Record<string, (text: string) => boolean>> = {
  bsonobjectid: matches(/^[0-9a-f]{24}$/i),
  byte: matches(/^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=|[A-Za-z0-9+/]{4})$/),
  cidr: isCidr,
  creditcard: isCreditCard,
  date: isDate,
  datetime: isDateTime,
  duration: isDuration,
  email: matches(/^(?:[^<>@]*<)?[\w.!#$%&'*+/=?^`{|}~-]+@(?:[\w!#$%&'*+/=?^`{|}~-]+\.)*[\w!#$%&'*+/=?^`{|}~-]+>?$/),
  hexcolor: matches(/^#?(?:[0-9a-f]{3}|[0-9a-f]{6})$/i),
  hostname: isHostname,
  ipv4: (text) => isIpv4(text) || (isIpv6(text) && text.includes(".")),
  ipv6: isIpv6,
  isbn: (text) => isIsbn10(text) || isIsbn13(text),
  isbn10: isIsbn10,
  isbn13: isIsbn13,
  k8slongname: (text) => dnsSubdomainProblems(text).length === 0,
  k8sshortname: (text) => dnsLabelProblems(text).length === 0,
  mac: matches(
    /^(?:[0-9a-f]{2}([:-])(?:[0-9a-f]{2}\1){4}(?:(?:[0-9a-f]{2}\1){2}|(?:[0-9a-f]{2}\1){14})?[0-9a-f]{2}|(?:[0-9a-f]{4}\.){2}(?:[0-9a-f]{4}\.|(?:[0-9a-f]{4}\.){7})?[0-9a-f]{4})$/i,
  ),
  password: () => true,
  rgbcolor: isRgbColor,
  ssn: (text) => text.length === 11 && /^\d{3}[- ]?\d{2}[- ]?\d{4}$/.test(text),
  uri: isRequestUri,
  uuid: uuidOf("[0-9a-f]", "[0-9a-f]"),
  uuid3: uuidOf("3", "[0-9a-f]"),
  uuid4: uuidOf("4", "[89ab]"),
  uuid5: uuidOf("5", "[89ab]"),
};

const NUMERIC_FORMATS: Readonly<Record<string, readonly string[]>> = {
  integer: ["int32", "int64"],
  number: ["float", "double"],
};

/** Whether the format is supported for this type. Validation ignores an unsupported one. */
export function isFormat(format: string, type: string | undefined): boolean {
  if (type === undefined || type === "" || type === "string")
    return Object.hasOwn(STRING_FORMATS, withoutDashes(format));
  return NUMERIC_FORMATS[type]?.includes(format) === true;
}

/** Whether the text is of the format; `format` is one that `isFormat` knows. */
export function hasFormat(text: string, format: string): boolean {
  return STRING_FORMATS[withoutDashes(format)]?.(text) !== false;
}

function withoutDashes(format: string): string {
  return format.replaceAll("-", "");
}

function matches(pattern: RegExp): (text: string) => boolean {
  return (text) => pattern.test(text);
}

function uuidOf(version: string, variant: string): (text: string) => boolean {
  return matches(
    new RegExp(`^[0-9a-f]{8}-?[0-9a-f]{4}-?${version}[0-9a-f]{3}-?${variant}[0-9a-f]{3}-?[0-9a-f]{12}$`, "i"),
  );
}

function isDate(text: string): boolean {
  return parseTime(`${text}T00:00:00Z`) !== undefined;
}

function isDateTime(text: string): boolean {
  const [date, time = ""] = text.toLowerCase().split("t");
  const found = /^(\d{2}):(\d{2}):(\d{2})(?:.\d+)?(?:z|[+-]\d{2}:\d{2})$/.exec(time);
  if (found === null || !isDate(date)) return false;
  const [hour = 0, minute = 0, second = 0] = found.slice(1).map(Number);
  return hour <= 23 && minute <= 59 && second <= 59;
}

/** As Go reads it (`1h30m`), or in words (`5 minutes`). */
function isDuration(text: string): boolean {
  if (text !== "" && parseDuration(text).kind === "duration") return true;
  return [...text.matchAll(/\d+\s*([A-Za-zµ]+)/g)].some(([, unit = ""]) => isUnit(unit.toLowerCase()));
}

const UNITS = ["ns", "us", "µs", "ms", "s", "m", "h", "hr", "d", "w", "wk"];
/** Long unit names match by prefix, so `sec` covers `seconds`. */
const UNIT_PREFIXES = ["nano", "micro", "milli", "sec", "min", "hour", "day", "week"];

function isUnit(unit: string): boolean {
  return UNITS.includes(unit) || UNIT_PREFIXES.some((prefix) => unit.startsWith(prefix));
}

const HOSTNAME =
  /^(?:[a-zA-Z0-9\p{S}\p{L}](?:-?[a-zA-Z0-9\p{S}\p{L}]{0,62})?|(?:[a-zA-Z0-9\p{S}\p{L}](?:[a-zA-Z0-9\p{S}\p{L}-]{0,61}[a-zA-Z0-9\p{S}\p{L}])?\.)+[a-zA-Z\p{L}]{2,63})$/u;

function isHostname(text: string): boolean {
  return text.length <= 255 && HOSTNAME.test(text) && text.split(".").every((label) => label.length <= 63);
}

/** Accepts an absolute path or an absolute URI. Source: net/url ParseRequestURI. */
function isRequestUri(text: string): boolean {
  // eslint-disable-next-line no-control-regex -- Control characters are what it refuses.
  if (text === "" || /[\u0000-\u001F\u007F]/.test(text) || /%(?![0-9a-f]{2})/i.test(text)) return false;
  if (text === "*" || text.startsWith("/")) return true;
  const found = /^[a-z][a-z0-9+.-]*:(.*)$/i.exec(text);
  const host = /^\/\/(?:[^/?@]*@)?([^/?]*)/.exec(found?.[1] ?? "")?.[1] ?? "";
  return found !== null && !/[\s<>"\\^`{|}]/.test(host) && /^(?:\[[^\]]*\]|[^:]*)(?::\d*)?$/.test(host);
}

function isRgbColor(text: string): boolean {
  const found = /^rgb\(\s*(\d+)\s*,\s*(\d+)\s*,\s*(\d+)\s*\)$/.exec(text);
  return found !== null && found.slice(1).every((part) => String(Number(part)) === part && Number(part) <= 255);
}

const CARD =
  /^(?:4\d{12}(?:\d{3})?|5[1-5]\d{14}|6(?:011|5\d\d)\d{12}|3[47]\d{13}|3(?:0[0-5]|[68]\d)\d{11}|(?:2131|1800|35\d{3})\d{11})$/;

/** The digits of a known issuer with a right check digit (Luhn). */
function isCreditCard(text: string): boolean {
  const digits = text.replaceAll(/\D+/g, "");
  const sum = [...digits].toReversed().reduce((total, digit, index) => {
    const value = Number(digit) * (index % 2 === 0 ? 1 : 2);
    return total + (value > 9 ? value - 9 : value);
  }, 0);
  return CARD.test(digits) && sum % 10 === 0;
}

function isIsbn10(text: string): boolean {
  const digits = text.replaceAll(/[\s-]+/g, "");
  const value = (digit: string): number => (digit === "X" ? 10 : Number(digit));
  return (
    /^\d{9}[\dX]$/.test(digits) &&
    [...digits].reduce((sum, digit, index) => sum + (index + 1) * value(digit), 0) % 11 === 0
  );
}

function isIsbn13(text: string): boolean {
  const digits = text.replaceAll(/[\s-]+/g, "");
  return (
    /^\d{13}$/.test(digits) &&
    [...digits].reduce((sum, digit, index) => sum + Number(digit) * (index % 2 === 0 ? 1 : 3), 0) % 10 === 0
  );
}
