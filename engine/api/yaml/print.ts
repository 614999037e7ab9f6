// Follows go.yaml.in/yaml/v2 encode.go, sorter.go, emitterc.go: YAML exactly as `kubectl -o yaml` prints it.
import { floatText } from "../go/number.ts";
import { scalarText } from "../go/quote.ts";
import { needsQuotes } from "./plain-scalar.ts";

/** Text longer than this is broken at spaces. Source: emitterc.go, best_width. */
const WIDTH = 80;

/** A longer key needs the explicit `? ` indicator. Source: emitterc.go, yaml_emitter_check_simple_key. */
const SIMPLE_KEY_LENGTH_MAX = 128;

/** A JSON value as a YAML document, keys sorted, with a final newline. */
export function printYaml(value: unknown): string {
  return printDocument(value, false);
}

/** As go-yaml v3 prints with an indentation of two: lists are indented, and no line is broken. A bigint is a whole float64. */
export function printYamlV3(value: unknown): string {
  return printDocument(value, true);
}

function printDocument(value: unknown, isV3: boolean): string {
  const output: Output = { text: "", column: 0, isV3, width: isV3 ? Number.POSITIVE_INFINITY : WIDTH };
  printNode(output, value, { indent: -2, isKey: false, isInline: false });
  return `${output.text}\n`;
}

/** Mutable while one document is printed; never leaves this file. */
interface Output {
  text: string;
  column: number;
  readonly isV3: boolean;
  readonly width: number;
}

interface NodeContext {
  /** The indentation of the enclosing collection, or -2 at the root. */
  readonly indent: number;
  readonly isKey: boolean;
  /** The value follows `- ` on the same line. */
  readonly isInline: boolean;
}

function write(output: Output, text: string): void {
  output.text += text;
  output.column += text.length;
}

function breakLine(output: Output, indent: number): void {
  output.text += `\n${" ".repeat(Math.max(indent, 0))}`;
  output.column = Math.max(indent, 0);
}

function printNode(output: Output, value: unknown, context: NodeContext): void {
  if (Array.isArray(value)) printList(output, value, context);
  else if (typeof value === "object" && value !== null)
    printMap(output, value as Readonly<Record<string, unknown>>, context);
  else printScalar(output, value, context);
}

function isEmptyCollection(value: unknown): boolean {
  if (Array.isArray(value)) return value.length === 0;
  return typeof value === "object" && value !== null && definedKeys(value).length === 0;
}

function isCollection(value: unknown): boolean {
  return typeof value === "object" && value !== null && !isEmptyCollection(value);
}

function definedKeys(value: object): string[] {
  return Object.keys(value).filter((key) => (value as Readonly<Record<string, unknown>>)[key] !== undefined);
}

/** A list inside a map is not indented, so its dashes align with the key. */
function printList(output: Output, items: readonly unknown[], context: NodeContext): void {
  if (items.length === 0) return write(output, "[]");
  const indent = context.isInline || output.isV3 ? context.indent + 2 : Math.max(context.indent, 0);
  for (const [index, item] of items.entries()) {
    const isFirstOnLine = index === 0 && (context.isInline || output.text === "");
    if (!isFirstOnLine) breakLine(output, indent);
    write(output, "- ");
    printNode(output, item, { indent, isKey: false, isInline: true });
  }
}

function printMap(output: Output, map: Readonly<Record<string, unknown>>, context: NodeContext): void {
  const keys = definedKeys(map).toSorted(compareKeys);
  if (keys.length === 0) return write(output, "{}");
  const indent = context.indent + 2;
  for (const [index, key] of keys.entries()) {
    const isFirstOnLine = index === 0 && (context.isInline || output.text === "");
    if (!isFirstOnLine) breakLine(output, indent);
    printKey(output, key, indent);
    const value = map[key];
    if (!isCollection(value)) write(output, " ");
    printNode(output, value, { indent, isKey: false, isInline: false });
  }
}

function printKey(output: Output, key: string, indent: number): void {
  if (key.length <= SIMPLE_KEY_LENGTH_MAX && !key.includes("\n")) {
    printScalar(output, key, { indent, isKey: true, isInline: false });
  } else {
    write(output, "? ");
    printScalar(output, key, { indent, isKey: false, isInline: false });
    breakLine(output, indent);
  }
  write(output, ":");
}

function printScalar(output: Output, value: unknown, context: NodeContext): void {
  if (typeof value === "string") return printText(output, value, context);
  if (typeof value === "number") return write(output, printNumber(value));
  if (typeof value === "bigint" && output.isV3) return write(output, floatText(Number(value)));
  write(output, value === null || value === undefined ? "null" : scalarText(value));
}

function printNumber(value: number): string {
  if (Number.isNaN(value)) return ".nan";
  if (!Number.isFinite(value)) return value < 0 ? "-.inf" : ".inf";
  return Number.isInteger(value) && value < 2 ** 64 && value >= -(2 ** 63) ? String(value) : floatText(value);
}

interface Analysis {
  readonly isPlainAllowed: boolean;
  readonly isSingleQuotedAllowed: boolean;
  readonly isBlockAllowed: boolean;
}

const FIRST_INDICATORS = "#,[]{}&*!|>'\"%@`";

/** Determines which scalar styles can represent the text. */
function analyze(text: string): Analysis {
  const isEdgeBlank = /^[ \n]|[ \n]$/.test(text);
  const hasTrailingSpace = text.endsWith(" ");
  const hasBreakSpace = text.includes("\n ");
  const isSpecial = text.includes(" \n") || !isPrintable(text);
  const hasIndicator =
    text.startsWith("---") ||
    text.startsWith("...") ||
    FIRST_INDICATORS.includes(text.charAt(0)) ||
    /^[-?:](?:[ \t]|$)/.test(text) ||
    /.:(?:[ \t\n]|$)/s.test(text) ||
    /[ \t\n]#/.test(text);
  return {
    isPlainAllowed: !isEdgeBlank && !hasBreakSpace && !isSpecial && !text.includes("\n") && !hasIndicator,
    isSingleQuotedAllowed: !hasBreakSpace && !isSpecial,
    isBlockAllowed: !hasTrailingSpace && !isSpecial,
  };
}

function isPrintable(text: string): boolean {
  // The emitter knows no printable character of four bytes, such as an emoji.
  // oxlint-disable-next-line no-control-regex
  return !/[\u0000-\u0009\u000b-\u001f\u007f-\u009f\ufeff\ufffe\uffff\u{10000}-\u{10ffff}]/u.test(text);
}

function printText(output: Output, text: string, context: NodeContext): void {
  if (text === "") return write(output, '""');
  const analysis = analyze(text);
  // Even a text that is the whole document has its later lines indented.
  const indent = Math.max(context.indent, 0) + 2;
  if (text.includes("\n")) {
    if (analysis.isBlockAllowed && !context.isKey) return printLiteral(output, text, indent);
    return printDoubleQuoted(output, text, { indent, isKey: context.isKey });
  }
  if (needsQuotes(text)) return printDoubleQuoted(output, text, { indent, isKey: context.isKey });
  if (analysis.isPlainAllowed) return printFolded(output, text, { indent, isKey: context.isKey });
  if (analysis.isSingleQuotedAllowed) return printSingleQuoted(output, text, { indent, isKey: context.isKey });
  return printDoubleQuoted(output, text, { indent, isKey: context.isKey });
}

interface Wrap {
  readonly indent: number;
  /** A key stays on its line. */
  readonly isKey: boolean;
}

/** Plain text, broken at single spaces where the line is too long. */
function printFolded(output: Output, text: string, { indent, isKey }: Wrap): void {
  for (let at = 0, wasSpace = false; at < text.length; at++) {
    const isSpace = text.charAt(at) === " ";
    if (isSpace && !isKey && !wasSpace && output.column > output.width && text.charAt(at + 1) !== " ")
      breakLine(output, indent);
    else write(output, text.charAt(at));
    wasSpace = isSpace;
  }
}

function printSingleQuoted(output: Output, text: string, { indent, isKey }: Wrap): void {
  write(output, "'");
  for (let at = 0, wasSpace = false; at < text.length; at++) {
    const isSpace = text.charAt(at) === " ";
    const isInside = at > 0 && at < text.length - 1 && text.charAt(at + 1) !== " ";
    if (isSpace && !isKey && !wasSpace && output.column > output.width && isInside) breakLine(output, indent);
    else write(output, text.charAt(at) === "'" ? "''" : text.charAt(at));
    wasSpace = isSpace;
  }
  write(output, "'");
}

const ESCAPES: Readonly<Record<string, string>> = {
  "\0": "\\0",
  "\u0007": "\\a",
  "\b": "\\b",
  "\t": "\\t",
  "\n": "\\n",
  "\v": "\\v",
  "\f": "\\f",
  "\r": "\\r",
  "\u001b": "\\e",
  '"': '\\"',
  "\\": "\\\\",
  "\u0085": "\\N",
  "\u00a0": "\\_",
  "\u2028": "\\L",
  "\u2029": "\\P",
};

function printDoubleQuoted(output: Output, text: string, { indent, isKey }: Wrap): void {
  write(output, '"');
  for (let at = 0, wasSpace = false; at < text.length; at++) {
    const character = String.fromCodePoint(text.codePointAt(at) ?? 0);
    at += character.length - 1;
    const isSpace = character === " ";
    if (isSpace && !isKey && !wasSpace && output.column > output.width && at > 0 && at < text.length - 1) {
      breakLine(output, indent);
      if (text.charAt(at + 1) === " ") write(output, "\\");
    } else write(output, escapeCharacter(character));
    wasSpace = isSpace;
  }
  write(output, '"');
}

function escapeCharacter(character: string): string {
  const known = ESCAPES[character];
  if (known !== undefined) return known;
  if (isPrintable(character)) return character;
  const code = character.codePointAt(0) ?? 0;
  if (code > 0xffff) return `\\U${hex(code, 8)}`;
  return code < 0x100 ? `\\x${hex(code, 2)}` : `\\u${hex(code, 4)}`;
}

function hex(code: number, length: number): string {
  return code.toString(16).toUpperCase().padStart(length, "0");
}

function printLiteral(output: Output, text: string, indent: number): void {
  const hint = /^[ \n]/.test(text) ? "2" : "";
  write(output, `|${hint}${chomping(text)}`);
  const lines = (text.endsWith("\n") ? text.slice(0, -1) : text).split("\n");
  for (const line of lines) {
    if (line === "") output.text += "\n";
    else {
      breakLine(output, indent);
      write(output, line);
    }
  }
}

/** `-`: no newline at the end; `+`: more than one. */
function chomping(text: string): string {
  if (!text.endsWith("\n")) return "-";
  return text === "\n" || text.endsWith("\n\n") ? "+" : "";
}

/** Letters after other characters, runs of digits by their number. Source: sorter.go keyList.Less. */
export function compareKeys(one: string, other: string): number {
  const length = Math.min(one.length, other.length);
  for (let at = 0; at < length; at++) {
    if (one.charAt(at) === other.charAt(at)) continue;
    return compareAt(one, other, at);
  }
  return one.length - other.length;
}

function compareAt(one: string, other: string, at: number): number {
  const left = one.charAt(at);
  const right = other.charAt(at);
  const isLeftLetter = isLetter(left);
  const isRightLetter = isLetter(right);
  if (isLeftLetter && isRightLetter) return left < right ? -1 : 1;
  if (isLeftLetter || isRightLetter) return isRightLetter ? -1 : 1;
  const hasDigitsBefore = (left === "0" || right === "0") && /[1-9][0-9]*$/.test(one.slice(0, at));
  const leftDigits = digitsAt(one, at);
  const rightDigits = digitsAt(other, at);
  const prefix = hasDigitsBefore ? "1" : "";
  const leftNumber = BigInt(prefix + leftDigits || "0");
  const rightNumber = BigInt(prefix + rightDigits || "0");
  if (leftNumber !== rightNumber) return leftNumber < rightNumber ? -1 : 1;
  if (leftDigits.length !== rightDigits.length) return leftDigits.length - rightDigits.length;
  return left < right ? -1 : 1;
}

function isLetter(character: string): boolean {
  return /\p{L}/u.test(character);
}

function digitsAt(text: string, at: number): string {
  return /^[0-9]+/.exec(text.slice(at))?.[0] ?? "";
}
