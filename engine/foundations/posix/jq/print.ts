import type { Json } from "./syntax.ts";
import { isArray, isObject } from "./values.ts";

/** With an empty `indent`, a value prints on one line. */
export interface Layout {
  readonly indent: string;
  readonly isSorted: boolean;
}

/** JSON on one line, as `-c` prints it. */
export function formatCompact(value: Json): string {
  return formatJson(value, { indent: "", isSorted: false });
}

export function formatJson(value: Json, layout: Layout, margin = ""): string {
  if (typeof value === "number") return numberText(value);
  const inner = margin + layout.indent;
  const enclose = (open: string, items: readonly string[], close: string): string => {
    if (items.length === 0) return open + close;
    if (layout.indent === "") return open + items.join(",") + close;
    return `${open}\n${items.map((item) => inner + item).join(",\n")}\n${margin}${close}`;
  };
  if (isArray(value))
    return enclose(
      "[",
      value.map((item) => formatJson(item, layout, inner)),
      "]",
    );
  if (!isObject(value)) return JSON.stringify(value);
  const names = layout.isSorted ? Object.keys(value).toSorted() : Object.keys(value);
  const colon = layout.indent === "" ? ":" : ": ";
  return enclose(
    "{",
    names.map((name) => JSON.stringify(name) + colon + formatJson(value[name] ?? null, layout, inner)),
    "}",
  );
}

/**
 * NaN prints as null, infinity as the largest double, and exponents with at least two digits. Source: jq 1.8,
 * src/jv_dtoa.c.
 */
function numberText(value: number): string {
  if (Number.isNaN(value)) return "null";
  if (!Number.isFinite(value)) return value > 0 ? "1.7976931348623157e+308" : "-1.7976931348623157e+308";
  if (Object.is(value, -0)) return "-0";
  const [digits, exponent] = Math.abs(value).toExponential().replace(".", "").split("e");
  const isExponential = Number(exponent) < -4 || Number(exponent) >= digits.length + 15;
  return (isExponential ? value.toExponential() : String(value)).replace(/e([+-])(\d)$/, "e$10$2");
}
