import type { Operation, Part, Word } from "./syntax.ts";

/** Where reading stands in a script, and what was wrong first. */
export interface Cursor {
  readonly text: string;
  at: number;
  problem: string | undefined;
  /** Whether `<(command)` is a word, as in bash. */
  readonly hasProcesses?: boolean;
}

const WORD_END = " \t\n;&|()<>";

/** Whether a word goes on at the cursor. */
export function isInWord(cursor: Cursor): boolean {
  return cursor.at < cursor.text.length && (!WORD_END.includes(cursor.text[cursor.at] ?? "") || isProcess(cursor));
}

/** Whether `<(command)` begins at the cursor. */
export function isProcess({ text, at, hasProcesses }: Cursor): boolean {
  return hasProcesses === true && text.startsWith("<(", at);
}

/** One part of a word at the cursor, outside quotes. `stops` are the characters that end plain text. */
export function partsAt(cursor: Cursor, stops: string = WORD_END): readonly Part[] {
  const character = cursor.text[cursor.at] ?? "";
  if (character === "'") return [singleQuoted(cursor)];
  if (character === '"') return doubleQuoted(cursor);
  if (character === "$" || character === "`") return [expansionAt(cursor, false)];
  if (isProcess(cursor)) return [{ ...substitutionAt(cursor), isQuoted: true, isFile: true }];
  if (character === "\\") {
    cursor.at += 2;
    const escaped = cursor.text[cursor.at - 1] ?? "\\";
    return escaped === "\n" ? [] : [{ kind: "text", text: escaped, isQuoted: true }];
  }
  const from = cursor.at;
  while (cursor.at < cursor.text.length && !`${stops}'"$\`\\`.includes(cursor.text[cursor.at] ?? "")) cursor.at += 1;
  return [{ kind: "text", text: cursor.text.slice(from, cursor.at), isQuoted: false }];
}

function singleQuoted(cursor: Cursor): Part {
  const end = cursor.text.indexOf("'", cursor.at + 1);
  if (end < 0) cursor.problem ??= "unterminated quoted string";
  const text = cursor.text.slice(cursor.at + 1, end < 0 ? undefined : end);
  cursor.at = end < 0 ? cursor.text.length : end + 1;
  return { kind: "text", text, isQuoted: true };
}

function doubleQuoted(cursor: Cursor): readonly Part[] {
  cursor.at += 1;
  const parts = expandable(cursor, '"', '$`"\\\n');
  if (cursor.at >= cursor.text.length) cursor.problem ??= "unterminated quoted string";
  cursor.at += 1;
  return parts;
}

/** Text in which `$` and backquotes are expanded, up to a character or the end: what is in double quotes, and here-documents. */
function expandable(cursor: Cursor, end: string | undefined, escapable: string): readonly Part[] {
  const parts: Part[] = [];
  let text = "";
  while (cursor.at < cursor.text.length && cursor.text[cursor.at] !== end) {
    const character = cursor.text[cursor.at] ?? "";
    if (character === "$" || character === "`") {
      if (text !== "") parts.push({ kind: "text", text, isQuoted: true });
      parts.push(expansionAt(cursor, true));
      text = "";
    } else if (character === "\\" && escapable.includes(cursor.text[cursor.at + 1] ?? "x")) {
      const escaped = cursor.text[cursor.at + 1] ?? "";
      text += escaped === "\n" ? "" : escaped;
      cursor.at += 2;
    } else {
      text += character;
      cursor.at += 1;
    }
  }
  return text === "" && parts.length > 0 ? parts : [...parts, { kind: "text", text, isQuoted: true }];
}

/** The text of a here-document as a word. */
export function documentWord(text: string, cursor: Cursor): Word {
  const inner: Cursor = { text, at: 0, problem: undefined };
  const word = expandable(inner, undefined, "$`\\\n");
  cursor.problem ??= inner.problem;
  return word;
}

const NAME = /^(?:[A-Za-z_][A-Za-z0-9_]*|[0-9?$!#@*-])/;
const BRACED_NAME = /^(?:[A-Za-z_][A-Za-z0-9_]*|[0-9]+|[?$!#@*-])/;
const OPERATOR = /^(?::?[-=+?]|##?|%%?)/;

function expansionAt(cursor: Cursor, isQuoted: boolean): Part {
  const { text } = cursor;
  if (text[cursor.at] === "`") return backquoted(cursor, isQuoted);
  const rest = text.slice(cursor.at + 1);
  if (rest.startsWith("((")) return arithmeticAt(cursor, isQuoted);
  if (rest.startsWith("(")) return { ...substitutionAt(cursor), isQuoted };
  if (rest.startsWith("{")) return bracedAt(cursor, isQuoted);
  const name = NAME.exec(rest)?.[0];
  cursor.at += 1 + (name?.length ?? 0);
  if (name === undefined) return { kind: "text", text: "$", isQuoted };
  return { kind: "variable", name, isLength: false, operation: undefined, isQuoted };
}

/** `$(command)` or `<(command)`. */
function substitutionAt(cursor: Cursor): { readonly kind: "command"; readonly source: string } {
  const end = closingParenthesis(cursor.text, cursor.at + 2);
  if (end >= cursor.text.length) cursor.problem ??= 'unexpected end of file (expecting ")")';
  const source = cursor.text.slice(cursor.at + 2, end);
  cursor.at = end + 1;
  return { kind: "command", source };
}

function arithmeticAt(cursor: Cursor, isQuoted: boolean): Part {
  const end = closingParenthesis(cursor.text, cursor.at + 3);
  if (cursor.text[end + 1] !== ")") cursor.problem ??= 'missing "))"';
  const text = cursor.text.slice(cursor.at + 3, end);
  cursor.at = end + 2;
  return { kind: "arithmetic", text, isQuoted };
}

/** `${name}`, `${#name}`, `${name:-word}`. */
function bracedAt(cursor: Cursor, isQuoted: boolean): Part {
  cursor.at += 2;
  const isLength = /^#[A-Za-z_0-9@*?]/.test(cursor.text.slice(cursor.at));
  if (isLength) cursor.at += 1;
  const name = BRACED_NAME.exec(cursor.text.slice(cursor.at))?.[0] ?? "";
  cursor.at += name.length;
  const [brackets = "", subscript] = /^\[([^\]]+)\]/.exec(cursor.text.slice(cursor.at)) ?? [];
  cursor.at += brackets.length;
  const operator = OPERATOR.exec(cursor.text.slice(cursor.at))?.[0] as Operation["operator"] | undefined;
  let operation: Operation | undefined;
  if (operator !== undefined) {
    cursor.at += operator.length;
    operation = { operator, word: wordUntilBrace(cursor, isQuoted) };
  }
  if (name === "" || cursor.text[cursor.at] !== "}")
    cursor.problem ??= substitutionProblem(name, cursor.text[cursor.at]);
  cursor.at += 1;
  return { kind: "variable", name, isLength, operation, isQuoted, ...(subscript === undefined ? {} : { subscript }) };
}

/** Source of "bad substitution": busybox ash and dash. */
function substitutionProblem(name: string, next = ""): string {
  return name !== "" && /[/:^,]/.test(next) ? `not simulated: \${${name}${next}...}` : "bad substitution";
}

function wordUntilBrace(cursor: Cursor, isQuoted: boolean): Word {
  const parts: Part[] = [];
  while (cursor.at < cursor.text.length && cursor.text[cursor.at] !== "}") parts.push(...partsAt(cursor, "}"));
  return isQuoted ? parts.map((part) => ({ ...part, isQuoted })) : parts;
}

function backquoted(cursor: Cursor, isQuoted: boolean): Part {
  const end = cursor.text.indexOf("`", cursor.at + 1);
  if (end < 0) cursor.problem ??= "EOF in backquote substitution";
  const source = cursor.text.slice(cursor.at + 1, end < 0 ? undefined : end);
  cursor.at = end < 0 ? cursor.text.length : end + 1;
  return { kind: "command", source, isQuoted };
}

/** The end of `$( … )`: parentheses within quotes do not count. */
function closingParenthesis(text: string, from: number): number {
  let depth = 1;
  let quote = "";
  for (let at = from; at < text.length; at++) {
    const character = text[at] ?? "";
    if (character === "\\" && quote !== "'") at += 1;
    else if (quote !== "") quote = character === quote ? "" : quote;
    else if (character === "'" || character === '"') quote = character;
    else if (character === "#" && /\s/.test(text[at - 1] ?? "")) at += text.slice(at).search(/\n|$/);
    else if (character === "(") depth += 1;
    else if (character === ")") depth -= 1;
    if (depth === 0) return at;
  }
  return text.length;
}
