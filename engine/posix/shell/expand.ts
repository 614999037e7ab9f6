// After POSIX.1-2024, 2.6 Word Expansions; not modelled: `~user`, IFS other than blanks.
import { arithmetic } from "../arithmetic.ts";
import { braced } from "./braces.ts";
import { matches, trimmed } from "../../formats/glob.ts";
import type { Operation, Part, Word } from "./syntax.ts";
import { type Cursor, documentWord } from "./words.ts";

/**
 * What an expansion has to ask: what a command prints (answered by one text), or which names a directory has. The shell of a container answers at once, the
 * learner's shell lets time pass.
 */
export type Question =
  | { readonly kind: "output"; readonly source: string }
  /** Where a file stands that holds what a command prints. */
  | { readonly kind: "output-file"; readonly source: string }
  | { readonly kind: "names"; readonly directory: string };

export type Expansion<Result> = Generator<Question, Result, readonly string[]>;

/** What a shell knows while a word is expanded. */
export interface Scope {
  readonly variable: (name: string) => string | undefined;
  /** `$1`, `$2`, … */
  readonly positional: readonly string[];
  readonly workingDirectory: string;
  /** `set -u`: a name that is not set is an error. */
  readonly isStrict: boolean;
  /** `{a,b}` and `{1..3}` become several words, as in bash. */
  readonly hasBraces: boolean;
  /** `${name:=word}` */
  readonly assign: (name: string, value: string) => void;
  /** Why the expansion failed, `name: parameter not set`: the shell ends with it. */
  problem: string | undefined;
}

/** Answers every question at once. */
export function expandedBy<Result>(
  expansion: Expansion<Result>,
  answer: (question: Question) => readonly string[],
): Result {
  let turn = expansion.next();
  while (turn.done !== true) turn = expansion.next(answer(turn.value));
  return turn.value;
}

/** A field while it is put together: its text, and the same as a pattern in which what was quoted is taken as it is. */
interface Field {
  text: string;
  pattern: string;
}

/** How long a word may become, a limit of this model: what doubles in a loop would fill the memory. */
const CHARACTERS_MAX = 1_048_576;

/** How many words a command may have, a limit of this model. */
const FIELDS_MAX = 100_000;

function bounded(text: string, scope: Scope): string {
  if (text.length <= CHARACTERS_MAX) return text;
  scope.problem ??= `stopped: a word of more than ${CHARACTERS_MAX} characters`;
  return "";
}

/** The fields that words become: expansion, splitting, globbing. */
export function* fieldsOf(words: readonly Word[], scope: Scope): Expansion<readonly string[]> {
  const fields: string[] = [];
  for (const word of scope.hasBraces ? words.flatMap(braced) : words) {
    for (const field of yield* fieldsOfWord(word, scope)) fields.push(field);
    if (fields.length <= FIELDS_MAX) continue;
    scope.problem ??= `stopped: more than ${FIELDS_MAX} words`;
    return [];
  }
  return fields;
}

function* fieldsOfWord(word: Word, scope: Scope): Expansion<readonly string[]> {
  const fields: Field[] = [];
  let current: Field | undefined;
  for (const part of word) {
    const pieces: readonly string[] = yield* piecesOf(part, scope);
    const isKept = part.kind === "text" || part.isQuoted;
    for (const [index, piece] of pieces.entries()) {
      if (index > 0 && current !== undefined) fields.push(current);
      if (index > 0) current = undefined;
      if (piece === "" && !isKept) continue;
      current ??= { text: "", pattern: "" };
      current.text = bounded(current.text + piece, scope);
      current.pattern += part.isQuoted ? escaped(piece) : piece;
    }
  }
  if (current !== undefined) fields.push(current);
  const globbed: string[] = [];
  for (const field of fields) for (const path of yield* globbedField(field, scope)) globbed.push(path);
  return globbed;
}

/** The texts of a part: more than one where it is split, or where it is `"$@"`; none where `"$@"` is empty. */
function* piecesOf(part: Part, scope: Scope): Expansion<readonly string[]> {
  if (part.kind === "variable" && part.name === "@" && part.isQuoted && part.operation === undefined)
    return scope.positional;
  if (
    part.kind === "variable" &&
    part.subscript === "@" &&
    part.isQuoted &&
    !part.isLength &&
    part.operation === undefined
  )
    return elementsOf(part.name, scope);
  const text = yield* textOf(part, scope);
  return part.kind === "text" || part.isQuoted ? [text] : text.split(/[ \t\n]+/);
}

/** The text that a word becomes where it is not split: assignments, redirections, `case`. */
export function* joined(word: Word, scope: Scope): Expansion<string> {
  let text = "";
  for (const part of word) text = bounded(text + (yield* textOf(part, scope)), scope);
  return text;
}

/** The same as a pattern, in which what was quoted is taken as it is. */
export function* patternOf(word: Word, scope: Scope): Expansion<string> {
  let pattern = "";
  for (const part of word) {
    const text = yield* textOf(part, scope);
    pattern += part.isQuoted ? escaped(text) : text;
  }
  return pattern;
}

function escaped(text: string): string {
  return text.replace(/[*?[\]\\]/g, "\\$&");
}

function* textOf(part: Part, scope: Scope): Expansion<string> {
  switch (part.kind) {
    case "text":
      return part.isQuoted ? part.text : tilded(part.text, scope);
    case "variable":
      return yield* variableText(part, scope);
    case "command": {
      if (part.isFile === true) return (yield { kind: "output-file", source: part.source })[0] ?? "";
      const [printed = ""] = yield { kind: "output", source: part.source };
      return printed.replace(/\n+$/, "");
    }
    case "array":
      return yield* assignedArray(part, scope);
    case "arithmetic":
      return yield* arithmeticText(part.text, scope);
  }
}

function tilded(text: string, scope: Scope): string {
  return /^~(?:\/|$)/.test(text) ? (scope.variable("HOME") ?? "~") + text.slice(1) : text;
}

function valueOf(name: string, scope: Scope): string | undefined {
  if (name === "@" || name === "*") return scope.positional.length === 0 ? undefined : scope.positional.join(" ");
  if (name === "#") return String(scope.positional.length);
  if (/^[1-9]\d*$/.test(name)) return scope.positional[Number(name) - 1];
  return scope.variable(name);
}

function* variableText(part: Extract<Part, { readonly kind: "variable" }>, scope: Scope): Expansion<string> {
  if (part.isLength && /^[@*]$/.test(part.subscript ?? "")) return String(elementsOf(part.name, scope).length);
  const value =
    part.subscript === undefined ? valueOf(part.name, scope) : yield* elementOf(part.name, part.subscript, scope);
  if (part.operation !== undefined) return yield* operated(part.name, value, { operation: part.operation, scope });
  if (value === undefined && scope.isStrict && !"@*".includes(part.name)) scope.problem ??= notSet(part.name);
  return part.isLength ? String((value ?? "").length) : (value ?? "");
}

/** An array's first element is the variable itself. The whole list is kept as JSON under `name[]`, which no script can name. */
function elementsOf(name: string, scope: Scope): readonly string[] {
  if (!scope.hasBraces) scope.problem ??= "syntax error: bad substitution";
  const [first, list] = [scope.variable(name), scope.variable(`${name}[]`)];
  if (first === undefined || (first === "" && list === "[]")) return [];
  return [first, ...(JSON.parse(list ?? "[]") as readonly string[]).slice(1)];
}

function* elementOf(name: string, subscript: string, scope: Scope): Expansion<string | undefined> {
  const elements = elementsOf(name, scope);
  return subscript === "@" || subscript === "*"
    ? elements.join(" ")
    : elements.at(Number(yield* arithmeticText(subscript, scope)));
}

function* assignedArray(
  { name, words, isAppended }: Extract<Part, { readonly kind: "array" }>,
  scope: Scope,
): Expansion<string> {
  if (!scope.hasBraces) scope.problem ??= 'syntax error: unexpected "("';
  const elements = [...(isAppended ? elementsOf(name, scope) : []), ...(yield* fieldsOf(words, scope))];
  scope.assign(`${name}[]`, bounded(JSON.stringify(elements), scope) || "[]");
  return elements[0] ?? "";
}

function notSet(name: string): string {
  return `${name}: parameter not set`;
}

function* operated(
  name: string,
  value: string | undefined,
  { operation, scope }: { readonly operation: Operation; readonly scope: Scope },
): Expansion<string> {
  const { operator, word } = operation;
  const isThere = operator.startsWith(":") ? value !== undefined && value !== "" : value !== undefined;
  switch (operator) {
    case "-":
    case ":-":
      return isThere ? (value ?? "") : yield* joined(word, scope);
    case "+":
    case ":+":
      return isThere ? yield* joined(word, scope) : "";
    case "=":
    case ":=": {
      if (isThere) return value ?? "";
      const assigned = yield* joined(word, scope);
      scope.assign(name, assigned);
      return assigned;
    }
    case "?":
    case ":?":
      if (!isThere) scope.problem ??= `${name}: ${(yield* joined(word, scope)) || "parameter not set"}`;
      return value ?? "";
    case "#":
    case "##":
    case "%":
    case "%%":
      return trimmed(value ?? "", yield* patternOf(word, scope), operator);
  }
}

/** `$name` and `$(command)` within the expression are expanded first. */
function* arithmeticText(text: string, scope: Scope): Expansion<string> {
  const cursor: Cursor = { text, at: 0, problem: undefined };
  const expression = yield* joined(documentWord(text, cursor), scope);
  const value = arithmetic(expression, (name) => valueOf(name, scope));
  if (typeof value === "number") return String(value);
  scope.problem ??= value.problem;
  return "";
}

/** The paths that a pattern fits, or the field itself where it is no pattern or fits none. */
function* globbedField({ text, pattern }: Field, scope: Scope): Expansion<readonly string[]> {
  if (!/(?:^|[^\\])[*?[]/.test(pattern)) return [text];
  const isAbsolute = pattern.startsWith("/");
  let found: readonly string[] = [isAbsolute ? "/" : ""];
  for (const segment of pattern.split("/").filter((it) => it !== "")) {
    const next: string[] = [];
    for (const base of found) {
      const directory = base.startsWith("/") ? base : `${scope.workingDirectory}/${base}`.replace(/\/$/, "");
      const names = yield { kind: "names", directory };
      const fits = names.filter((name) => matches(segment, name) && (segment.startsWith(".") || !name.startsWith(".")));
      next.push(...fits.map((name) => `${base}${base === "" || base.endsWith("/") ? "" : "/"}${name}`));
    }
    found = next;
  }
  return found.length === 0 ? [text] : found.toSorted();
}
