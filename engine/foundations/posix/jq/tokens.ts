// The tokenizer for jq programs. A "text" token is a string, and a "sign" is punctuation or an operator.
import { utf8 } from "../../formats/encoding/utf8.ts";

export interface Token {
  readonly kind: "field" | "text" | "number" | "name" | "variable" | "format" | "sign" | "end";
  readonly text: string;
  /** Where it begins and ends in the program. */
  readonly from: number;
  readonly to: number;
  /** For a string: its literal pieces, and the tokens of each interpolation. */
  readonly parts?: readonly (string | readonly Token[])[];
}

/** A syntax error and its range in the program. */
export interface SyntaxProblem {
  readonly problem: string;
  readonly from: number;
  readonly to: number;
}

const SPACE = /(?:\s|#[^\n]*)*/y;
const TOKEN_PATTERNS: readonly (readonly [Token["kind"], RegExp])[] = [
  ["field", /\.[A-Za-z_]\w*/y],
  ["number", /(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][+-]?\d+)?/y],
  ["variable", /\$[A-Za-z_]\w*/y],
  ["format", /@[A-Za-z]\w*/y],
  ["name", /[A-Za-z_]\w*(?:::\w+)*/y],
  ["sign", /\?\/\/=?|\/\/=|[|+\-*/%]=|[=!<>]=|\/\/|\.\.|[.[\](){}|,:;=<>+\-*/%?$]/y],
];

const ESCAPES: Readonly<Record<string, string>> = { n: "\n", t: "\t", r: "\r", b: "\b", f: "\f" };

/** Tokenizes from `start` to the end of the program, or to the parenthesis that closes an interpolation. */
export function tokenize(program: string, start = 0, isInterpolation = false): readonly Token[] | SyntaxProblem {
  const tokens: Token[] = [];
  let at = start;
  let depth = 0;
  for (;;) {
    at = matchEnd(SPACE, program, at) ?? at;
    if (at >= program.length) return [...tokens, { kind: "end", text: "", from: at, to: at }];
    const next = program[at] === '"' ? readString(program, at) : readToken(program, at);
    if ("problem" in next) return next;
    if (next.text === "(") depth += 1;
    if (next.text === ")" && next.kind === "sign") {
      if (isInterpolation && depth === 0) return [...tokens, { ...next, kind: "end", text: ")" }];
      depth -= 1;
    }
    tokens.push(next);
    at = next.to;
  }
}

function matchEnd(pattern: RegExp, program: string, at: number): number | undefined {
  pattern.lastIndex = at;
  return pattern.test(program) ? pattern.lastIndex : undefined;
}

function readToken(program: string, from: number): Token | SyntaxProblem {
  for (const [kind, pattern] of TOKEN_PATTERNS) {
    const to = matchEnd(pattern, program, from);
    if (to !== undefined) return { kind, text: program.slice(from, to), from, to };
  }
  return {
    problem: "syntax error, unexpected INVALID_CHARACTER, expecting end of file",
    from,
    to: from + 1,
  };
}

// cspell:ignore bfnrt
function readString(program: string, from: number): Token | SyntaxProblem {
  const parts: (string | readonly Token[])[] = [];
  let at = from + 1;
  let literal = "";
  let escapesFrom = at;
  while (program[at] !== '"') {
    if (at >= program.length)
      return {
        problem:
          "syntax error, unexpected end of file, expecting QQSTRING_TEXT or QQSTRING_INTERP_START or QQSTRING_END",
        from: from + 1,
        to: at,
      };
    const escaped = program[at] === "\\" ? program.charAt(at + 1) : undefined;
    if (escaped !== undefined && !/^(?:[bfnrt("\\/]|u[\dA-Fa-f]{4}|$)/.test(program.slice(at + 1, at + 6)))
      return escapeProblem(program, escapesFrom, at);
    if (escaped === undefined) {
      literal += program[at];
      at += 1;
      escapesFrom = at;
    } else if (escaped === "(") {
      const inner = tokenize(program, at + 2, true);
      if ("problem" in inner) return inner;
      parts.push(literal, inner);
      literal = "";
      at = inner.at(-1)?.to ?? program.length;
      escapesFrom = at;
    } else if (escaped === "u") {
      literal += String.fromCharCode(Number.parseInt(program.slice(at + 2, at + 6), 16));
      at += 6;
    } else {
      literal += ESCAPES[escaped] ?? escaped;
      at += 2;
    }
  }
  return { kind: "text", text: program.slice(from, at + 1), from, to: at + 1, parts: [...parts, literal] };
}

const ESCAPE_RUN = /(?:\\[^u(]|\\u[\dA-Za-z]{0,4})+/y;

/** jq parses each run of adjacent escapes as one JSON string, and reports the position at which that string ends. */
function escapeProblem(program: string, from: number, invalidAt: number): SyntaxProblem {
  const to = matchEnd(ESCAPE_RUN, program, from) ?? program.length;
  const quoted = `"${program.slice(from, to)}"`;
  const unicodeReason = to - invalidAt < 6 ? "Invalid \\uXXXX escape" : "Invalid characters in \\uXXXX escape";
  const reason = program[invalidAt + 1] === "u" ? unicodeReason : "Invalid escape";
  return { problem: `${reason} at line 1, column ${utf8(quoted).length} (while parsing '${quoted}')`, from, to };
}
