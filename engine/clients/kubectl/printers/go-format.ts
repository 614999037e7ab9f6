// Go's Sprintf for decoded JSON values. Follows fmt/print.go and format.go. Not modeled: the verbs O and U.
import { utf8 } from "../../../foundations/formats/encoding/utf8.ts";
import { floatText } from "../../../api/go/number.ts";
import { goQuote } from "../../../api/go/quote.ts";
import { commandError } from "../../library/failure.ts";
import { isFields, sortedKeys } from "../../library/json.ts";
import { withGoType, type TypedGoValue } from "./go-compare.ts";
import { goSyntax, goValue } from "./go-value.ts";

interface Directive {
  readonly verb: string;
  readonly flags: string;
  readonly width: number;
  readonly precision: number | undefined;
}

const DIRECTIVES = /%([-+# 0]*)(\*|\d*)(?:\.(\*|\d*))?(?:\[(\d+)\])?(.|$)/gsu;

const SIZE_MAX = 1_000_000;

/** JavaScript formats no more digits of a number. */
const DIGITS_MAX = 100;

export function goFormat(format: string, operands: readonly TypedGoValue[]): string {
  let next = 0;
  let isReordered = false;
  const sizeOf = (size: string): number => Number(size === "*" ? operands[next++]?.value : size);
  const text = format.replaceAll(
    DIRECTIVES,
    (...[, flags = "", width = "", precision, index, verb]: readonly (string | undefined)[]) => {
      if (verb === undefined || verb === "") return "%!(NOVERB)";
      if (verb === "%") return "%";
      const sizes = { width: sizeOf(width), precision: precision === undefined ? undefined : sizeOf(precision) };
      if (sizes.width > SIZE_MAX || (sizes.precision ?? 0) > ("eg".includes(verb) ? DIGITS_MAX : SIZE_MAX))
        throw commandError("not simulated: so large a width or precision");
      if (index !== undefined) {
        isReordered = true;
        if (operands[Number(index) - 1] === undefined) return `%!${verb}(BADINDEX)`;
        next = Number(index) - 1;
      }
      const operand = operands[next++];
      if (operand === undefined) return `%!${verb}(MISSING)`;
      return formatOperand(operand, { verb, flags, ...sizes });
    },
  );
  const extra = operands.slice(next).map((operand) => formatWithType(operand));
  return extra.length === 0 || isReordered ? text : `${text}%!(EXTRA ${extra.join(", ")})`;
}

function formatWithType({ value, type }: TypedGoValue): string {
  return type === "" ? "<nil>" : `${type}=${goValue(value)}`;
}

function formatOperand(operand: TypedGoValue, directive: Directive): string {
  const { value, type } = operand;
  const { verb, flags } = directive;
  if (verb === "T") return pad(type || "<nil>", directive);
  if (type === "") return verb === "v" ? pad("<nil>", directive) : `%!${verb}(<nil>)`;
  if (verb === "v" && flags.includes("#")) return goSyntax(value);
  if (isFields(value) && typeof value["String"] === "function")
    return formatOperand(withGoType(goValue(value)), directive);
  const formatElement = (element: unknown): string =>
    element === null ? "<nil>" : formatOperand(withGoType(element), directive);
  if (Array.isArray(value)) return `[${value.map(formatElement).join(" ")}]`;
  if (isFields(value))
    return `map[${sortedKeys(value)
      .map((key) => `${formatElement(key)}:${formatElement(value[key])}`)
      .join(" ")}]`;
  const text = formatScalar(operand, directive);
  return text === undefined ? `%!${verb}(${formatWithType(operand)})` : pad(text, directive);
}

/** Returns undefined if the verb does not apply to the type. */
function formatScalar({ value, type }: TypedGoValue, directive: Directive): string | undefined {
  if (type === "string") return formatString(String(value), directive);
  if (type === "bool") return "vt".includes(directive.verb) ? String(value) : undefined;
  const number = Number(value);
  const digits = type === "float64" ? formatFloat(number, directive) : formatInteger(number, directive);
  // In `%+v`, the plus asks for the names of fields, not for a sign.
  const sign = (directive.verb === "v" ? / / : /[+ ]/).exec(directive.flags)?.[0] ?? "";
  return digits === undefined || number < 0 ? digits : sign + digits;
}

function formatString(text: string, { verb, precision }: Directive): string | undefined {
  const truncated = precision === undefined ? text : [...text].slice(0, precision).join("");
  if (verb === "s" || verb === "v") return truncated;
  if (verb === "q") return goQuote(truncated);
  const hex = Array.from(utf8(truncated), (byte) => byte.toString(16).padStart(2, "0")).join("");
  return verb === "x" ? hex : verb === "X" ? hex.toUpperCase() : undefined;
}

const BASES: Readonly<Record<string, readonly [base: number, prefix: string]>> = {
  v: [10, ""],
  d: [10, ""],
  b: [2, "0b"],
  o: [8, "0"],
  x: [16, "0x"],
  X: [16, "0X"],
};

function formatInteger(value: number, { verb, flags, precision = 0 }: Directive): string | undefined {
  if (verb === "c" && value >= 0 && value <= 0x10ffff) return String.fromCodePoint(value);
  const [base, prefix] = BASES[verb] ?? [];
  if (base === undefined) return undefined;
  const digits =
    (value < 0 ? "-" : "") +
    (flags.includes("#") ? prefix : "") +
    Math.abs(value).toString(base).padStart(precision, "0");
  return verb === "X" ? digits.toUpperCase() : digits;
}

function formatFloat(value: number, { verb, precision }: Directive): string | undefined {
  if (verb === "v" || verb === "g")
    return floatText(precision === undefined ? value : Number(value.toPrecision(precision || 1)));
  if (verb === "f" || verb === "F") return fixedText(value, precision ?? 6);
  return verb === "e" ? value.toExponential(precision ?? 6).replace(/([+-])(\d)$/, "$10$2") : undefined;
}

/** Go rounds an exact tie to the even digit, and JavaScript away from zero. */
function fixedText(value: number, places: number): string {
  const [, lower] = /^(.*[02468])\.?50{30}$/.exec(value.toFixed(Math.min(places, 60) + 31)) ?? [];
  return lower ?? value.toFixed(Math.min(places, 100));
}

function pad(text: string, { flags, width }: Directive): string {
  if (flags.includes("-")) return text.padEnd(width);
  if (!flags.includes("0")) return text.padStart(width);
  const sign = /^[+-]/.exec(text)?.[0] ?? "";
  return sign + text.slice(sign.length).padStart(width - sign.length, "0");
}
