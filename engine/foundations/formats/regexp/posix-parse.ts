// After POSIX.1-2024, Base Definitions, 9 Regular Expressions, with GNU's escapes and the common part of pcre2pattern(3). Back-references are not simulated.
// An escape without a defined meaning is refused. sed and awk replace their own escapes, such as \r, beforehand.
import { isClassName, isOfClass } from "../glob.ts";

type CharacterTest = (character: string) => boolean;
export type Assertion = (text: string, position: number) => boolean;

export interface RegexOptions {
  readonly isExtended: boolean;
  readonly isCaseIgnored: boolean;
  /** Both are extended, and let a backslash escape inside brackets. */
  readonly dialect?: "awk" | "perl" | undefined;
  /** A match must be a whole word or line. */
  readonly whole?: "word" | "line" | undefined;
}

/** A regular expression as a tree. */
export type Node =
  | { readonly kind: "character"; readonly fits: (character: string) => boolean }
  | { readonly kind: "assertion"; readonly holds: Assertion }
  /** Perl's `\K`. */
  | { readonly kind: "restart" }
  /** The body must match, or must not, from `behind` characters before this place. */
  | { readonly kind: "lookaround"; readonly body: Node; readonly behind: number; readonly isNegated: boolean }
  | { readonly kind: "group"; readonly number: number; readonly body: Node }
  | { readonly kind: "sequence"; readonly items: readonly Node[] }
  | { readonly kind: "choice"; readonly options: readonly Node[] }
  | {
      readonly kind: "repeat";
      readonly body: Node;
      readonly min: number;
      readonly max: number;
      /** Takes as little as it can: Perl's `*?`, which POSIX does not have. */
      readonly isLazy?: boolean;
    };

export interface ParsedRegex {
  readonly node: Node;
  readonly groups: number;
}

interface Reader extends RegexOptions {
  readonly text: string;
  isInLookaround?: boolean;
  at: number;
  groups: number;
  depth: number;
  problem: string | undefined;
}

/** Parses a basic (grep, sed) or extended (grep -E, awk) expression. Errors use the messages of regcomp(3). */
export function parseRegex(text: string, options: RegexOptions): ParsedRegex | { readonly problem: string } {
  const reader: Reader = { ...options, text, at: 0, groups: 0, depth: 0, problem: undefined };
  const node = withWholeAnchors(parseChoice(reader), options);
  if (reader.at < text.length) reader.problem ??= "Unmatched ) or \\)";
  return reader.problem === undefined ? { node, groups: reader.groups } : { problem: reader.problem };
}

const isStart: Assertion = (_, position) => position === 0;
const isEnd: Assertion = (text, position) => position === text.length;
const hasNoWordBefore: Assertion = (text, position) => !/\w/.test(text.charAt(position - 1));
const hasNoWordAfter: Assertion = (text, position) => !/\w/.test(text.charAt(position));
const isWordBoundary: Assertion = (text, position) =>
  hasNoWordBefore(text, position) !== hasNoWordAfter(text, position);

function assertion(holds: Assertion): Node {
  return { kind: "assertion", holds };
}

function withWholeAnchors(node: Node, { whole }: RegexOptions): Node {
  if (whole === undefined) return node;
  const before = assertion(whole === "line" ? isStart : hasNoWordBefore);
  const after = assertion(whole === "line" ? isEnd : hasNoWordAfter);
  return { kind: "sequence", items: [before, node, after] };
}

function take(reader: Reader, pattern: RegExp): string {
  const [text = ""] = pattern.exec(reader.text.slice(reader.at)) ?? [];
  reader.at += text.length;
  return text;
}

function reportUnsimulated(reader: Reader, what: string, advice = ""): void {
  reader.problem ??= `not simulated: ${what} in this regular expression${advice}`;
}

/** Whether the operator comes next: bare in an extended expression, escaped in a basic one. */
function isOperator(reader: Reader, token: string): boolean {
  return reader.text.startsWith(reader.isExtended ? token : `\\${token}`, reader.at);
}

function skipOperator(reader: Reader): void {
  reader.at += reader.isExtended ? 1 : 2;
}

function parseChoice(reader: Reader): Node {
  const options = [parseSequence(reader)];
  while (isOperator(reader, "|")) {
    skipOperator(reader);
    options.push(parseSequence(reader));
  }
  return options.length === 1 && options[0] !== undefined ? options[0] : { kind: "choice", options };
}

function parseSequence(reader: Reader): Node {
  const items: Node[] = [];
  while (reader.at < reader.text.length && reader.problem === undefined) {
    if (isOperator(reader, "|") || ((reader.depth > 0 || !reader.isExtended) && isOperator(reader, ")"))) break;
    items.push(parseQuantifiers(reader, parseAtom(reader, items.length === 0)));
  }
  return { kind: "sequence", items };
}

/** Source: limits.h RE_DUP_MAX is 255 at least; here it bounds the work as well. */
const REPEATS_MAX = 255;

function parseQuantifiers(reader: Reader, body: Node): Node {
  if (body.kind === "assertion") return body;
  const quantifier = reader.isExtended ? /^(?:[*+?]|\{(?:\d+|\d*,\d*)\})/ : /^(?:\*|\\[+?]|\\\{(?:\d+|\d*,\d*)\\\})/;
  let node = body;
  for (let token = take(reader, quantifier); token !== ""; token = take(reader, quantifier)) {
    const isPerl = reader.dialect === "perl";
    if (isPerl && (node !== body || token.startsWith("{,"))) reportUnsimulated(reader, `the quantifier ${token}`);
    node = {
      kind: "repeat",
      body: node,
      ...parseInterval(reader, token),
      isLazy: isPerl && take(reader, /^\?/) !== "",
    };
  }
  return node;
}

function parseInterval(reader: Reader, token: string): { readonly min: number; readonly max: number } {
  const bare = token.replaceAll(/[\\{}]/g, "");
  const [from, to = from] = ({ "*": ",", "+": "1,", "?": ",1" }[bare] ?? bare).split(",");
  const min = Number(from);
  const max = to === "" ? Number.POSITIVE_INFINITY : Number(to);
  if (min > max) reader.problem ??= "Invalid content of \\{\\}";
  if (Math.max(min, Number(to)) > REPEATS_MAX) reportUnsimulated(reader, `more than ${REPEATS_MAX} repetitions`);
  return { min, max };
}

function parseAtom(reader: Reader, isFirst: boolean): Node {
  if (isOperator(reader, "(")) return parseGroup(reader);
  const character = reader.text.charAt(reader.at);
  switch (character) {
    case ".":
      reader.at += 1;
      return { kind: "character", fits: () => true };
    case "[":
      return parseBrackets(reader);
    case "\\":
      return parseEscape(reader);
    case "^":
      if (!reader.isExtended && !isFirst) break;
      reader.at += 1;
      return assertion(isStart);
    case "$":
      if (!isEndHere(reader)) break;
      reader.at += 1;
      return assertion(isEnd);
  }
  // Programs disagree about these. In a basic expression, a leading star is a character (POSIX.1-2024, 9.3.3).
  if (reader.isExtended && "*+?".includes(character)) reportUnsimulated(reader, `${character} with nothing to repeat`);
  reader.at += 1;
  return literal(reader, character);
}

function isEndHere(reader: Reader): boolean {
  const rest = reader.text.slice(reader.at + 1);
  return reader.isExtended || rest === "" || rest.startsWith("\\|") || rest.startsWith("\\)");
}

/** The simulation's limit on nested groups. Source: RE2 has such a limit, of 1000. */
export const GROUPS_NESTED_MAX = 100;

function parseGroup(reader: Reader): Node {
  skipOperator(reader);
  if (reader.depth >= GROUPS_NESTED_MAX) reader.problem ??= "Regular expression too big";
  reader.groups += 1;
  reader.depth += 1;
  const number = reader.groups;
  const mark = reader.dialect === "perl" ? take(reader, /^\?(?:<?[=!]|.)/) : "";
  const body = mark === "" || mark === "?:" ? parseChoice(reader) : parseLookaround(reader, mark);
  reader.depth -= 1;
  if (isOperator(reader, ")")) skipOperator(reader);
  else reader.problem ??= "Unmatched ( or \\(";
  return { kind: "group", number, body };
}

function parseLookaround(reader: Reader, mark: string): Node {
  if (!/[=!]/.test(mark) || reader.isInLookaround === true) reportUnsimulated(reader, `(${mark}`);
  reader.isInLookaround = true;
  const body = parseChoice(reader);
  reader.isInLookaround = false;
  const behind = mark.includes("<") ? widthOf(body) : 0;
  if (Number.isNaN(behind))
    reportUnsimulated(reader, "a lookbehind with groups, alternatives or repetitions", "; use \\K");
  return { kind: "lookaround", body, behind, isNegated: mark.endsWith("!") };
}

function widthOf(node: Node): number {
  if (node.kind === "sequence") return node.items.reduce((sum, item) => sum + widthOf(item), 0);
  if (node.kind === "assertion") return 0;
  return node.kind === "character" ? 1 : Number.NaN;
}

function parseBrackets(reader: Reader): Node {
  const bareClass = take(reader, /^\[:[a-z]+:\]/);
  if (bareClass !== "") reportUnsimulated(reader, bareClass, `; use [${bareClass}]`);
  const isNegated = take(reader, /^\[\^?/) === "[^";
  const tests: CharacterTest[] = [];
  do tests.push(bracketRange(reader));
  while (reader.problem === undefined && take(reader, /^\]/) === "");
  const has: CharacterTest = (input) => tests.some((test) => test(input));
  if (!reader.isCaseIgnored) return { kind: "character", fits: (input) => has(input) !== isNegated };
  return { kind: "character", fits: (input) => (has(input.toLowerCase()) || has(input.toUpperCase())) !== isNegated };
}

function bracketRange(reader: Reader): CharacterTest {
  const first = bracketItem(reader);
  const last = take(reader, /^-(?!\])/) === "" ? first : bracketItem(reader);
  if (typeof first === "string" && typeof last === "string" && first <= last)
    return (input) => input >= first && input <= last;
  if (first !== last) reader.problem ??= "Invalid range end";
  return typeof first === "string" ? () => false : first;
}

function bracketItem(reader: Reader): string | CharacterTest {
  const item = take(reader, /^(?:\[([:.=]).+?\1\]|[^])/);
  if (item === "") reader.problem ??= "Unmatched [, [^, [:, [., or [=";
  if (item === "\\" && reader.dialect !== undefined) return escapedCharacter(reader);
  if (item.length <= 1) return item;
  const name = item.slice(2, -2);
  if (item[1] !== ":") reportUnsimulated(reader, item);
  if (!isClassName(name)) reader.problem ??= "Invalid character class name";
  return (input) => isOfClass(name, input);
}

const ANCHORS: Readonly<Record<string, Assertion>> = {
  b: isWordBoundary,
  B: (text, position) => !isWordBoundary(text, position),
  "<": (text, position) => isWordBoundary(text, position) && hasNoWordBefore(text, position),
  ">": (text, position) => isWordBoundary(text, position) && hasNoWordAfter(text, position),
  "`": isStart,
  "'": isEnd,
};

function parseEscape(reader: Reader): Node {
  reader.at += 1;
  const isPerl = reader.dialect === "perl";
  if (isPerl && take(reader, /^K/) !== "") return { kind: "restart" };
  const anchor = ANCHORS[take(reader, isPerl ? /^[bB]/ : /^[bB<>`']/)];
  if (anchor !== undefined) return assertion(anchor);
  if (!reader.isExtended && reader.text[reader.at] === "{") reportUnsimulated(reader, "\\{ without a valid count");
  const meaning = escapedCharacter(reader);
  return typeof meaning === "string" ? literal(reader, meaning) : { kind: "character", fits: meaning };
}

const GNU_CLASSES: Readonly<Record<string, RegExp>> = { w: /\w/, W: /\W/, s: /[\t-\r ]/, S: /[^\t-\r ]/ };
const PERL_CLASSES: Readonly<Record<string, RegExp>> = {
  ...GNU_CLASSES,
  d: /\d/,
  D: /\D/,
  h: /[\t ]/,
  n: /\n/,
  r: /\r/,
  t: /\t/,
};

/** What follows a backslash. */
function escapedCharacter(reader: Reader): string | CharacterTest {
  const isPerl = reader.dialect === "perl";
  const token = take(reader, isPerl ? /^(?:x[0-7][\dA-Fa-f]|[^])/ : /^[^]/);
  if (token.length > 1) return String.fromCharCode(Number(`0${token}`));
  const members = (isPerl ? PERL_CLASSES : GNU_CLASSES)[token];
  if (members !== undefined) return (input) => members.test(input);
  if (token === "") reader.problem ??= "Trailing backslash";
  if (/[1-9]/.test(token)) reader.problem ??= "not simulated: back-references";
  if (/[rt]/.test(token))
    reportUnsimulated(reader, `\\${token}`, `; let the shell insert the character with $'\\${token}'`);
  if (/[\dA-Za-z]/.test(token)) reportUnsimulated(reader, `\\${token}`, token === "d" ? "; use [0-9] for a digit" : "");
  return token;
}

function literal(reader: Reader, character: string): Node {
  if (!reader.isCaseIgnored) return { kind: "character", fits: (input) => input === character };
  const lower = character.toLowerCase();
  return { kind: "character", fits: (input) => input.toLowerCase() === lower };
}
