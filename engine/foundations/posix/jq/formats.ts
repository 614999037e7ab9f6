import { decodeBase64Text, encodeBase64 } from "../../formats/encoding/base64.ts";
import { formatCompact } from "./print.ts";
import type { Json } from "./syntax.ts";
import { jqError, notSimulatedError, isArray, isObject, describeValue } from "./values.ts";

/** jq's strings hold only UTF-8. It replaces a leading byte together with its continuation, or with a rest that is too short. */
const INVALID_SEQUENCE =
  /[\uDCE0-\uDCEF](?:.?$|[\uDC80-\uDCBF]{0,2})|[\uDCF0-\uDCF4](?:.{0,2}$|[\uDC80-\uDCBF]{0,3})|[\uDC80-\uDCFF]/gsu;

/** `tostring`: returns a string unchanged, and anything else as JSON. */
export function textOf(value: Json): string {
  return typeof value === "string" ? value : formatCompact(value);
}

function formatCell(value: Json, name: string, quote: (text: string) => string): string {
  if (value === null) return "";
  if (typeof value === "string") return quote(value);
  if (isArray(value) || isObject(value)) throw jqError(`${describeValue(value)} is not valid in a ${name} row`);
  return formatCompact(value);
}

function formatRow(value: Json, name: string, separator: string, quote: (text: string) => string): string {
  if (!isArray(value)) throw jqError(`${describeValue(value)} cannot be ${name}-formatted, only array`);
  return value.map((item) => formatCell(item, name, quote)).join(separator);
}

function quoteForShell(value: Json): string {
  if (isArray(value)) return value.map(quoteForShell).join(" ");
  if (isObject(value)) throw jqError(`${describeValue(value)} can not be escaped for shell`);
  return typeof value === "string" ? `'${value.replaceAll("'", String.raw`'\''`)}'` : formatCompact(value);
}

const HTML: Readonly<Record<string, string>> = { "<": "&lt;", ">": "&gt;", "&": "&amp;", "'": "&#39;", '"': "&quot;" };
const TSV: Readonly<Record<string, string>> = { "\t": "\\t", "\n": "\\n", "\r": "\\r", "\\": "\\\\" };

const FORMATS: Readonly<Record<string, (value: Json) => string>> = {
  text: textOf,
  json: (value) => formatCompact(value),
  csv: (value) => formatRow(value, "csv", ",", (text) => `"${text.replaceAll('"', '""')}"`),
  tsv: (value) =>
    formatRow(value, "tsv", "\t", (text) => text.replaceAll(/[\t\n\r\\]/g, (character) => TSV[character] ?? character)),
  html: (value) => textOf(value).replaceAll(/[<>&'"]/g, (character) => HTML[character] ?? character),
  uri: (value) =>
    encodeURIComponent(textOf(value)).replaceAll(
      /[!'()*]/g,
      (character) => `%${character.codePointAt(0)?.toString(16).toUpperCase() ?? ""}`,
    ),
  sh: quoteForShell,
  base64: (value) => encodeBase64(textOf(value)),
  base64d: (value) => {
    if (!/^[\dA-Za-z+/]*(?:=|$)/.test(textOf(value))) throw jqError(`${describeValue(value)} is not valid base64 data`);
    return decodeBase64Text(textOf(value)).replaceAll(INVALID_SEQUENCE, "\uFFFD");
  },
};

/** Applies a format such as `@csv` or `@base64`. */
export function applyFormat(name: string, value: Json): string {
  // cspell:ignore urid
  if (name === "urid") throw notSimulatedError("@urid");
  const format = FORMATS[name];
  if (format === undefined) throw jqError(`${name} is not a valid format`);
  return format(value);
}
