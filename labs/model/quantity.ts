// Parses numeric answers with their units, in the forms that learners type.
import type { Unit } from "./prediction.ts";
import { bareText } from "./plain-text.ts";

/** Milliseconds per unit, for durations such as `31 s`, `0.5 min`, `31000 ms` and `1m1s`. */
const MILLIS_PER_UNIT: Readonly<Record<string, number>> = {
  ms: 1,
  millisecond: 1,
  milliseconds: 1,
  毫秒: 1,
  s: 1000,
  sec: 1000,
  secs: 1000,
  second: 1000,
  seconds: 1000,
  秒: 1000,
  m: 60_000,
  min: 60_000,
  mins: 60_000,
  minute: 60_000,
  minutes: 60_000,
  分: 60_000,
  分钟: 60_000,
  h: 3_600_000,
  hour: 3_600_000,
  hours: 3_600_000,
  小时: 3_600_000,
};

/** Suffixes of Kubernetes quantities, where `m` is a thousandth and `M` a million, and the units that people write. */
const BYTES_PER_UNIT: Readonly<Record<string, number>> = {
  "": 1,
  B: 1,
  byte: 1,
  bytes: 1,
  m: 0.001,
  k: 1000,
  kB: 1000,
  KB: 1000,
  Ki: 1024,
  KiB: 1024,
  M: 1_000_000,
  MB: 1_000_000,
  Mi: 1_048_576,
  MiB: 1_048_576,
  G: 1_000_000_000,
  GB: 1_000_000_000,
  Gi: 1_073_741_824,
  GiB: 1_073_741_824,
};

/** A whole number, optionally followed by the thing counted. Other units, such as seconds, do not match. */
const COUNT_PATTERN =
  /^(\d{1,9})\s*(?:x|times|次|个|restarts?|pods?|nodes?|hosts?|members?|hops?|queries|packets?|requests?|connections?|replicas?|rules?|addresses)?$/;

/** The longest answer that is read as a number. */
const LENGTH_MAX = 40;

/** Parses an answer as a number in the given unit. Returns undefined if it cannot be parsed. */
export function quantityOf(answer: unknown, unit: Unit): number | undefined {
  switch (unit) {
    case "s":
      return secondsOf(answer);
    case "ms":
      return millisOf(answer);
    case "count":
      return countOf(answer);
    case "percent":
      return percentOf(answer);
    case "bytes":
      return bytesOf(answer);
    case "cpu":
      return cpusOf(answer);
    case "number":
      return numberOf(answer);
  }
}

/** Formats a quantity for a message. */
export function shownQuantity(value: number, unit: Unit): string {
  const rounded = Math.floor(value * 1000 + 0.5) / 1000;
  if (unit === "s") return `${Math.floor(value * 10 + 0.5) / 10} s`;
  if (unit === "ms") return `${Math.floor(value + 0.5)} ms`;
  if (unit === "percent") return `${rounded} %`;
  return String(rounded);
}

/** The answer in seconds; a bare number is seconds. Undefined when it is not a length of time. */
export function secondsOf(answer: unknown): number | undefined {
  const text = lowercaseInput(answer);
  if (text === undefined) return undefined;
  return plainNumber(text) ?? parseDurationSeconds(text);
}

/** The answer in milliseconds; a bare number is milliseconds. */
function millisOf(answer: unknown): number | undefined {
  const text = lowercaseInput(answer);
  if (text === undefined) return undefined;
  const seconds = parseDurationSeconds(text);
  return plainNumber(text) ?? (seconds === undefined ? undefined : seconds * 1000);
}

/** The answer as a whole number: `3`, `3 times`, `4,096`, or a prefix length such as `/25`. */
export function countOf(answer: unknown): number | undefined {
  const digits = COUNT_PATTERN.exec(stripThousandsSeparators(lowercaseInput(answer) ?? "").replace(/^\//, ""))?.[1];
  return digits === undefined ? undefined : Number(digits);
}

/** Use this only for quantities that cannot have decimals, because a comma may be a decimal separator. */
function stripThousandsSeparators(text: string): string {
  return text.replace(/^[1-9]\d{0,2}(?:[, ]\d{3})+(?![\d.,])/, (digits) => digits.replace(/[, ]/g, ""));
}

/** `40`, `40 %`, `40 percent`. */
function percentOf(answer: unknown): number | undefined {
  return plainNumber(lowercaseInput(answer)?.replace(/\s*(?:%|percent)$/, ""));
}

function bytesOf(answer: unknown): number | undefined {
  const typed = cleanInput(answer) ?? "";
  const text = /[\d ](?:b|bytes?)?$/i.test(typed) ? stripThousandsSeparators(typed) : typed;
  const [, amount, unit = ""] = /^(\d+(?:[.,]\d+)?)\s*([A-Za-z]*)$/.exec(text) ?? [];
  // An exact match comes first, because `m` and `M` differ.
  const units = Object.keys(BYTES_PER_UNIT);
  const name = units.includes(unit) ? unit : units.find((candidate) => candidate.toLowerCase() === unit.toLowerCase());
  const factor = name === undefined ? undefined : BYTES_PER_UNIT[name];
  const value = plainNumber(amount);
  return value === undefined || factor === undefined ? undefined : value * factor;
}

function cpusOf(answer: unknown): number | undefined {
  const text = lowercaseInput(answer);
  const milli = /^(\d+)\s*m$/.exec(text ?? "")?.[1];
  if (milli !== undefined) return Number(milli) / 1000;
  return plainNumber(text?.replace(/\s*(?:cpus?|cores?)$/, ""));
}

function numberOf(answer: unknown): number | undefined {
  const text = lowercaseInput(answer);
  const [, numerator, denominator] = /^(\d+)\s*\/\s*(\d+)$/.exec(text ?? "") ?? [];
  if (numerator !== undefined && denominator !== undefined)
    return Number(denominator) === 0 ? undefined : Number(numerator) / Number(denominator);
  return plainNumber(text);
}

/** The answer as lower case text; undefined when it is too long or below zero. */
function lowercaseInput(answer: unknown): string | undefined {
  return cleanInput(answer)?.toLowerCase();
}

/** The answer as it was typed, without a leading "about". */
function cleanInput(answer: unknown): string | undefined {
  if (typeof answer === "number") return Number.isFinite(answer) && answer >= 0 ? String(answer) : undefined;
  if (typeof answer !== "string" || answer.length > LENGTH_MAX) return undefined;
  const text = bareText(answer).replace(/^(?:[~≈]|about )\s*/i, "");
  return NUMBER_LITERAL.test(text) ? String(Number(text.replaceAll("_", ""))) : text;
}

/** `030`, `+3`, `3.0`, `.5`, `1e3`, `1_000`. A leading zero does not make a number octal. */
const NUMBER_LITERAL = /^\+?(?:\d[\d_]*(?:\.\d+)?|\.\d+)(?:e[+-]?\d{1,2})?$/i;

function plainNumber(text: string | undefined): number | undefined {
  return text !== undefined && /^\d+(?:[.,]\d+)?$/.test(text) ? Number(text.replace(",", ".")) : undefined;
}

function parseDurationSeconds(text: string): number | undefined {
  let rest = text;
  let millis = 0;
  while (rest !== "") {
    const [whole, amount, unit] = /^(\d+(?:[.,]\d+)?)\s*([a-z毫秒分钟小时]+)\s*/.exec(rest) ?? [];
    const factor = unit !== undefined && Object.hasOwn(MILLIS_PER_UNIT, unit) ? MILLIS_PER_UNIT[unit] : undefined;
    if (whole === undefined || amount === undefined || factor === undefined) return undefined;
    millis += Number(amount.replace(",", ".")) * factor;
    rest = rest.slice(whole.length);
  }
  return text === "" ? undefined : millis / 1000;
}
