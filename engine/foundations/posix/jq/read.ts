// Parses a stream of JSON values, with jq's error messages. Source: jq 1.8, src/jv_parse.c.
import type { Json } from "./syntax.ts";

export interface JsonStreamResult {
  /** The values that were complete before any error. */
  readonly values: readonly Json[];
  readonly problem?: string | undefined;
}

/** An array or an object that is open, with the key that waits for its value. */
interface OpenContainer {
  readonly items: Json[] | Map<string, Json>;
  key?: string | undefined;
  hasComma: boolean;
}

interface Parser {
  readonly open: OpenContainer[];
  readonly values: Json[];
  /** The last parsed value, not yet added to its container. */
  next?: Json | undefined;
}

const LITERALS: Readonly<Record<string, Json>> = {
  true: true,
  false: false,
  null: null,
  nan: Number.NaN,
  NaN: Number.NaN,
};

export function readJson(text: string): JsonStreamResult {
  const parser: Parser = { open: [], values: [] };
  let line = 1;
  let column = 0;
  let literal = "";
  for (let at = 0; at < text.length; at++) {
    const character = text.charAt(at);
    if (character === "\n") line += 1;
    column = character === "\n" ? 0 : column + 1;
    const position = (): string => `at line ${line}, column ${column}`;
    if (!/[\s"[\]{}:,]/.test(character)) {
      literal += character;
      continue;
    }
    let problem = takeLiteral(parser, literal);
    literal = "";
    if (problem === undefined && character === '"') {
      const quoted = stringAt(text, at);
      if (quoted === undefined)
        return { values: flushTopLevel(parser), problem: `Unfinished string at EOF ${endPosition(text)}` };
      column += quoted.length - 1;
      at += quoted.length - 1;
      problem = takeString(parser, quoted);
    } else if (problem === undefined && !/\s/.test(character)) problem = handlePunctuation(parser, character);
    if (problem !== undefined) return { values: flushTopLevel(parser), problem: `${problem} ${position()}` };
  }
  const problem = takeLiteral(parser, literal) ?? (parser.open.length > 0 ? "Unfinished JSON term" : undefined);
  const values = flushTopLevel(parser);
  return problem === undefined ? { values } : { values, problem: `${problem} at EOF ${endPosition(text)}` };
}

function endPosition(text: string): string {
  const lines = text.split("\n");
  return `at line ${lines.length}, column ${lines.at(-1)?.length ?? 0}`;
}

function flushTopLevel(parser: Parser): readonly Json[] {
  if (parser.open.length === 0 && parser.next !== undefined) parser.values.push(parser.next);
  parser.next = undefined;
  return parser.values;
}

function stringAt(text: string, from: number): string | undefined {
  for (let at = from + 1; at < text.length; at++) {
    if (text[at] === "\\") at += 1;
    else if (text[at] === '"') return text.slice(from, at + 1);
  }
  return undefined;
}

// cspell:ignore bfnrt
function takeString(parser: Parser, quoted: string): string | undefined {
  const plain = quoted.replaceAll(/\\(?:[bfnrt"\\/]|u[\dA-Fa-f]{4})/g, "");
  if (plain.includes("\\")) return plain.includes("\\u") ? "Invalid \\uXXXX escape" : "Invalid escape";
  if (/[^ -\uFFFF]/.test(plain)) return "Invalid string: control characters from U+0000 through U+001F must be escaped";
  return take(parser, JSON.parse(quoted) as string);
}

function takeLiteral(parser: Parser, literal: string): string | undefined {
  if (literal === "") return undefined;
  if (Object.hasOwn(LITERALS, literal)) return take(parser, LITERALS[literal] ?? null);
  if (/^-?(?:\d+\.?\d*|\.\d+)(?:[eE][+-]?\d+)?$/.test(literal)) return take(parser, Number(literal));
  if (literal.startsWith("'")) return "Invalid string literal; expected \", but got '";
  return /^[tfn]/.test(literal) ? "Invalid literal" : "Invalid numeric literal";
}

function take(parser: Parser, value: Json): string | undefined {
  if (parser.next !== undefined) {
    if (parser.open.length > 0) return "Expected separator between values";
    parser.values.push(parser.next);
  }
  parser.next = value;
  return undefined;
}

function handlePunctuation(parser: Parser, character: string): string | undefined {
  const top = parser.open.at(-1);
  const { next } = parser;
  switch (character) {
    case "[":
    case "{":
      if (next !== undefined && top !== undefined) return "Expected separator between values";
      flushTopLevel(parser);
      parser.open.push({ items: character === "[" ? [] : new Map<string, Json>(), hasComma: false });
      return undefined;
    case ":":
      if (top === undefined || Array.isArray(top.items) || top.key !== undefined) return "':' not as part of an object";
      if (next === undefined) return "Expected string key before ':'";
      if (typeof next !== "string") return "Object keys must be strings";
      top.key = next;
      parser.next = undefined;
      return undefined;
    case ",":
      if (next === undefined) return "Expected value before ','";
      if (top === undefined) return "',' not as part of an object or array";
      top.hasComma = true;
      return put(parser, top);
    default:
      return close(parser, character);
  }
}

/** Puts the latest value into the list or object that is open. */
function put(parser: Parser, top: OpenContainer): string | undefined {
  const { next } = parser;
  if (next === undefined) return undefined;
  if (Array.isArray(top.items)) top.items.push(next);
  else if (top.key === undefined) return "Objects must consist of key:value pairs";
  else (top.items as Map<string, Json>).set(top.key, next);
  top.key = undefined;
  parser.next = undefined;
  return undefined;
}

function close(parser: Parser, character: string): string | undefined {
  const top = parser.open.at(-1);
  const isList = character === "]";
  if (top === undefined || Array.isArray(top.items) !== isList || (parser.next === undefined && top.key !== undefined))
    return `Unmatched '${character}'`;
  if (parser.next === undefined && top.hasComma)
    return isList ? "Expected another array element" : "Expected another key-value pair";
  const problem = put(parser, top);
  if (problem !== undefined) return problem;
  parser.open.pop();
  const { items } = top;
  parser.next = items instanceof Map ? Object.fromEntries(items) : items;
  return undefined;
}
