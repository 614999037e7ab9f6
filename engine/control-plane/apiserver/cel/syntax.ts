// Reproduces the syntax errors of cel-go's generated parser. Each `parse` function consumes tokens, and returns the
// first error or undefined.
// Follows google/cel-go v0.26 parser/gen/CEL.g4. Not modeled: errors inside literals.
import type { CelError } from "./shape.ts";

interface Token {
  readonly kind: "operand" | "name" | "sign" | "end";
  readonly text: string;
  readonly at: number;
}

/** Matches white space, a comment, a string, a number, a name or an operator. */
const TOKEN =
  /\s+|\/\/[^\n]*|[rRbB]{0,2}(?:"""[^]*?"""|'''[^]*?'''|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*')|0x[0-9a-fA-F]+u?|\d+(?:\.\d+)?(?:[eE][+-]?\d+)?u?|\.\d+(?:[eE][+-]?\d+)?|[A-Za-z_]\w*|==|!=|<=|>=|&&|\|\||[-+*/%<>!?:.,()[\]{}]/y;

/** What may begin an operand, as the parser lists it. */
const OPERANDS =
  "'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}";
const FIRST = `{${OPERANDS}`;
const FIRST_OR_CLOSE = `{${OPERANDS.replace("'(', ", "'(', ')', ")}`;
const BINARY: ReadonlySet<string> = new Set([
  "==",
  "!=",
  "<",
  "<=",
  ">",
  ">=",
  "&&",
  "||",
  "+",
  "-",
  "*",
  "/",
  "%",
  "in",
]);

interface Reader {
  readonly tokens: readonly Token[];
  at: number;
}

/** Returns all lexer errors, followed by the first parser error. */
export function celSyntaxErrors(source: string): readonly CelError[] {
  const { tokens, errors } = tokenize(source);
  const reader: Reader = { tokens, at: 0 };
  const error = parseExpression(reader) ?? expectEnd(reader);
  return error === undefined ? errors : [...errors, error];
}

function tokenize(source: string): { readonly tokens: readonly Token[]; readonly errors: readonly CelError[] } {
  const tokens: Token[] = [];
  const errors: CelError[] = [];
  let at = 0;
  while (at < source.length) {
    TOKEN.lastIndex = at;
    const text = TOKEN.exec(source)?.[0];
    if (text === undefined) {
      const skipped = unknownAt(source, at);
      errors.push({ text: `Syntax error: token recognition error at: '${skipped}'`, at });
      at += skipped.length;
      continue;
    }
    if (!/^(?:\s|\/\/)/.test(text)) tokens.push({ kind: kindOf(text), text, at });
    at += text.length;
  }
  return { tokens: [...tokens, { kind: "end", text: "<EOF>", at: source.length }], errors };
}

/**
 * Returns the unrecognized text: an unclosed string up to the line's end, or half an operator with the next character.
 */
function unknownAt(source: string, at: number): string {
  const first = source.charAt(at);
  if (first === '"' || first === "'") return /^[^\n]*/.exec(source.slice(at))?.[0] ?? first;
  return /[=&|]/.test(first) ? source.slice(at, at + 2) : first;
}

function kindOf(text: string): Token["kind"] {
  if (text === "in") return "sign";
  if (/^(?:true|false|null)$/.test(text)) return "operand";
  if (/^[A-Za-z_]\w*$/.test(text)) return "name";
  return /^(?:\d|\.\d|[rRbB]{0,2}["'])/.test(text) ? "operand" : "sign";
}

function peek(reader: Reader, ahead = 0): Token {
  const { tokens, at } = reader;
  return tokens[Math.min(at + ahead, tokens.length - 1)] as Token;
}

function isNext(reader: Reader, text: string): boolean {
  const { kind, text: found } = peek(reader);
  return kind === "sign" && found === text;
}

function take(reader: Reader, text: string): boolean {
  if (!isNext(reader, text)) return false;
  reader.at += 1;
  return true;
}

/** Reports the token as extraneous if the expected one follows it, and otherwise as mismatched. */
function unexpected(reader: Reader, expected: string, isExpected: (token: Token) => boolean): CelError {
  const { text, at, kind } = peek(reader);
  const word = kind !== "end" && isExpected(peek(reader, 1)) ? "extraneous" : "mismatched";
  return { text: `Syntax error: ${word} input '${text}' expecting ${expected}`, at };
}

function expectEnd(reader: Reader): CelError | undefined {
  if (peek(reader).kind === "end") return undefined;
  return unexpected(reader, "<EOF>", ({ kind }) => kind === "end");
}

function parseExpression(reader: Reader): CelError | undefined {
  const error = parseOperand(reader, FIRST);
  if (error !== undefined) return error;
  while (BINARY.has(peek(reader).text) && peek(reader).kind === "sign") {
    reader.at += 1;
    const next = parseOperand(reader, FIRST);
    if (next !== undefined) return next;
  }
  if (!take(reader, "?")) return undefined;
  return parseExpression(reader) ?? expectToken(reader, ":") ?? parseExpression(reader);
}

function startsOperand({ kind, text }: Token): boolean {
  return kind === "operand" || kind === "name" || (kind === "sign" && ["[", "{", "(", ".", "-", "!"].includes(text));
}

function parseOperand(reader: Reader, expected: string): CelError | undefined {
  while (isNext(reader, "!") || isNext(reader, "-")) reader.at += 1;
  const token = peek(reader);
  if (!startsOperand(token)) return unexpected(reader, expected, startsOperand);
  reader.at += 1;
  const error = token.kind === "sign" ? parseGroup(reader, token) : undefined;
  return error ?? parseSuffixes(reader);
}

function parseGroup(reader: Reader, { text, at }: Token): CelError | undefined {
  if (text === "(") return parseExpression(reader) ?? expectToken(reader, ")");
  if (text === "[") return parseItems(reader, "]");
  if (text === "{") return parseItems(reader, "}");
  if (peek(reader).kind !== "name")
    return { text: `Syntax error: no viable alternative at input '.${peek(reader).text}'`, at };
  reader.at += 1;
  return undefined;
}

function parseSuffixes(reader: Reader): CelError | undefined {
  for (;;) {
    const { at } = peek(reader);
    let error: CelError | undefined;
    if (take(reader, ".")) {
      take(reader, "?");
      const { kind, text, at: position } = peek(reader);
      const tail = kind === "end" ? "" : text;
      if (kind !== "name") return { text: `Syntax error: no viable alternative at input '.${tail}'`, at: position };
      reader.at += 1;
    } else if (take(reader, "(")) error = isNext(reader, ")") ? expectToken(reader, ")") : parseArguments(reader);
    else if (take(reader, "[")) {
      take(reader, "?");
      error = parseExpression(reader) ?? expectToken(reader, "]");
    } else if (isNext(reader, "{") && at > 0) error = take(reader, "{") ? parseItems(reader, "}") : undefined;
    else return undefined;
    if (error !== undefined) return error;
  }
}

function parseArguments(reader: Reader): CelError | undefined {
  if (!startsOperand(peek(reader))) return unexpected(reader, FIRST_OR_CLOSE, startsOperand);
  return parseExpressionList(reader) ?? expectToken(reader, ")");
}

function parseExpressionList(reader: Reader): CelError | undefined {
  do {
    const error = parseExpression(reader);
    if (error !== undefined) return error;
  } while (take(reader, ","));
  return undefined;
}

/** The members of a list, a map or a message, up to the closing bracket. */
function parseItems(reader: Reader, end: string): CelError | undefined {
  while (!isNext(reader, end) && peek(reader).kind !== "end") {
    take(reader, "?");
    const error =
      parseExpression(reader) ?? (end === "}" ? (expectToken(reader, ":") ?? parseExpression(reader)) : undefined);
    if (error !== undefined) return error;
    if (!take(reader, ",")) break;
  }
  return expectToken(reader, end);
}

function expectToken(reader: Reader, end: string): CelError | undefined {
  if (take(reader, end)) return undefined;
  const { kind, text, at } = peek(reader);
  if (kind === "end" && end !== ":") return { text: `Syntax error: missing '${end}' at '${text}'`, at };
  return unexpected(reader, `'${end}'`, (token) => token.text === end);
}
