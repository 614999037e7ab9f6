// CEL's `string.format`. Follows google/cel-go v0.26 ext/formatting.go.
import { utf8 } from "../../../foundations/formats/encoding/utf8.ts";

/** Source: formatting.go defaultPrecision. */
const PRECISION = 6;

const CLAUSES = /%(?:%|(?:\.(\d+))?([a-zA-Z]))/g;

export function formatText(text: string, values: readonly unknown[]): string {
  let next = 0;
  return text.replaceAll(CLAUSES, (clause: string, precision: string | undefined, verb: string | undefined) => {
    if (verb === undefined) return "%";
    if (next >= values.length) throw new RangeError(`index ${String(next)} out of range`);
    const value = values[next++];
    const digits = precision === undefined ? PRECISION : Number(precision);
    const print = verbs[verb];
    if (print === undefined)
      throw new RangeError(`could not parse formatting clause: unrecognized formatting clause "${clause.slice(1)}"`);
    const printed = print(value, digits);
    if (printed === undefined)
      throw new RangeError(`error during formatting: ${TYPE_ERRORS[verb] ?? "unknown"}, was given another`);
    return printed;
  });
}

const verbs: Readonly<Record<string, (value: unknown, digits: number) => string | undefined>> = {
  s: (value) => (typeof value === "string" || typeof value === "number" ? String(value) : formatValue(value)),
  d: (value) => (typeof value === "bigint" ? String(value) : undefined),
  f: (value, digits) => (typeof value === "number" ? value.toFixed(digits) : undefined),
  e: (value, digits) => (typeof value === "number" ? scientific(value, digits) : undefined),
  b: (value) => (typeof value === "boolean" ? (value ? "1" : "0") : formatInteger(value, 2)),
  o: (value) => formatInteger(value, 8),
  x: (value) => (typeof value === "string" ? hexOf(value) : formatInteger(value, 16)),
  X: (value) => (typeof value === "string" ? hexOf(value) : formatInteger(value, 16))?.toUpperCase(),
};

const TYPE_ERRORS: Readonly<Record<string, string>> = {
  d: "decimal clause can only be used on integers",
  f: "fixed-point clause can only be used on doubles",
  e: "scientific clause can only be used on doubles",
  b: "only integers and bools can be formatted as binary",
  o: "octal clause can only be used on integers",
  x: "only integers, byte buffers, and strings can be formatted as hex",
  X: "only integers, byte buffers, and strings can be formatted as hex",
};

function formatInteger(value: unknown, radix: number): string | undefined {
  return typeof value === "bigint" ? value.toString(radix) : undefined;
}

function hexOf(text: string): string {
  return utf8(text)
    .map((byte) => byte.toString(16).padStart(2, "0"))
    .join("");
}

/** `1.234500×10⁰³` */
function scientific(value: number, digits: number): string {
  const [mantissa, exponent = ""] = value.toExponential(digits).split("e");
  const raised = exponent.replace("+", "").replace(/\d+/, (number) => number.padStart(2, "0"));
  return `${mantissa}×10${[...raised].map((digit) => (digit === "-" ? "⁻" : SUPERSCRIPTS.charAt(Number(digit)))).join("")}`;
}

const SUPERSCRIPTS = "⁰¹²³⁴⁵⁶⁷⁸⁹";

/** Formats a nested or non-string value for `%s`. */
function formatValue(value: unknown): string {
  if (typeof value === "string") return JSON.stringify(value);
  if (typeof value === "number") return value.toFixed(PRECISION);
  if (value === null || value === undefined) return "null";
  if (typeof value !== "object") return String(value as bigint | boolean);
  if (Array.isArray(value)) return `[${value.map(formatValue).join(", ")}]`;
  const time = textOfTime(value);
  if (time !== undefined) return time;
  const members = value instanceof Map ? [...(value as ReadonlyMap<unknown, unknown>)] : Object.entries(value);
  const parts = members.map(([key, member]) => `${formatValue(key)}:${formatValue(member)}`);
  return `{${parts.toSorted().join(", ")}}`;
}

/** Formats a timestamp or duration as protobuf JSON does. Returns undefined for any other value. */
export function textOfTime(value: object): string | undefined {
  if ("toISOString" in value) {
    const text = (value as { readonly toISOString: () => string }).toISOString();
    return text.replace(/\.?0*Z$/, "Z");
  }
  if (!("nanos" in value && "seconds" in value)) return undefined;
  const { seconds, nanos } = value as { readonly seconds: bigint | number; readonly nanos: number };
  const rest = String(Math.abs(nanos)).padStart(9, "0").replace(/0+$/, "");
  const sign = nanos < 0 && Number(seconds) === 0 ? "-" : "";
  return `${sign}${String(seconds)}${rest === "" ? "" : `.${rest}`}s`;
}
