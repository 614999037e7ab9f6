// How github.com/santhosh-tekuri/jsonschema v6 prints violations.
import { goQuote } from "../../../api/go/quote.ts";

export interface Violation {
  /** A JSON pointer into the values. */
  readonly path: string;
  readonly message: string;
  /** Set if it only gathers the violations of one schema. */
  readonly isGroup?: true;
  readonly causes?: readonly Violation[];
}

export function describeViolations(violations: readonly Violation[], indent = ""): string {
  return violations
    .map(
      ({ path, message, causes = [] }) =>
        `${indent}- at ${quote(path)}: ${message}\n${describeViolations(causes, `${indent}  `)}`,
    )
    .join("");
}

export function quote(text: string): string {
  return `'${goQuote(text)
    .slice(1, -1)
    .replaceAll(String.raw`\"`, '"')
    .replaceAll("'", String.raw`\'`)}'`;
}

export function quoteAll(texts: readonly string[]): string {
  return texts.map(quote).join(", ");
}

export function display(value: unknown): string {
  return typeof value === "string" ? quote(value) : value === null ? "<nil>" : JSON.stringify(value);
}

/** A count, in groups of three digits. */
export function countText(count: number): string {
  return String(count).replace(/\d+/, (digits) => digits.replaceAll(/\B(?=(?:\d{3})+$)/g, ","));
}

const SUPERSCRIPTS = "⁰¹²³⁴⁵⁶⁷⁸⁹";

/** A float as golang.org/x/text prints it in English: `10,000` and `2×10⁰⁷`. */
export function numberText(value: number): string {
  const [mantissa, exponent] = value.toExponential().split("e");
  const power = Number(exponent);
  if (power >= -4 && power < 6) return countText(value);
  const digits = Array.from(String(Math.abs(power)).padStart(2, "0"), (digit) => SUPERSCRIPTS.charAt(Number(digit)));
  return `${mantissa}×10${power < 0 ? "⁻" : ""}${digits.join("")}`;
}
