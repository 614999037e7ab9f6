// After mikefarah/yq pkg/yqlib, lexer_participle.go and expression_postfix.go. Unlike jq's, its operators all group to the right, and `|` binds tighter than `,`, `and` and `or`.
import { replaceEscapes } from "../escapes.ts";
import { failure, gap, type Plain } from "./nodes.ts";

export type Expression =
  | { readonly kind: "literal"; readonly value: Plain; readonly source?: string }
  | { readonly kind: "operator"; readonly name: string; readonly left: Expression; readonly right: Expression }
  /** A function, a variable, or one of `.`, `..`, `[]`, `{}`, `index`, `slice` and `each`. */
  | { readonly kind: "call"; readonly name: string; readonly args: readonly Expression[] };

const PRECEDENCE: ReadonlyMap<string, number> = new Map(
  ["; ,", ":", "or and", "|", "ireduce", "= |= += -= *= == != < <= > >= as", "+ - * *+ / % //"].flatMap((names, rank) =>
    names.split(" ").map((name) => [name, name === ";" ? 0 : rank + 1] as const),
  ),
);

const TOKEN =
  /\s+|#.*|(?:str)?env\(\w+\)|\.?"(?:[^"\\]|\\.)*"\??|\.\.\.?|\.[^\s;}{:[\],|.()=!"]*|-?\d+(?:\.\d+)?|[$@]?\w+|[|+\-*=!<>]=|\/\/|\*[+?dn]+|\]\??|[^]/g;

export const call = (name: string, ...args: readonly Expression[]): Expression => ({ kind: "call", name, args });
const literal = (value: Plain): Expression => ({ kind: "literal", value });
const piped = (left: Expression, right: Expression): Expression => ({ kind: "operator", name: "|", left, right });

export function parse(text: string): Expression {
  const tokens = (text.match(TOKEN) ?? []).filter((token) => !/^[\s#]/.test(token)).toReversed();
  const parsed = tokens.length === 0 ? call(".") : expression(tokens, 0);
  if (tokens.length > 0) throw gap(`the expression from ${tokens.toReversed().join(" ")}`);
  return parsed;
}

function expression(tokens: string[], least: number): Expression {
  let left = term(tokens);
  for (let name = tokens.at(-1) ?? ""; (PRECEDENCE.get(name) ?? -1) >= least; name = tokens.at(-1) ?? "") {
    tokens.pop();
    if (tokens.length === 0) throw failure(`'${name}' expects 2 args but there is 1`);
    left = { kind: "operator", name, left, right: expression(tokens, PRECEDENCE.get(name) ?? 0) };
  }
  return left;
}

/** The operands of a chain of one operator. */
export function split(whole: Expression, name: string): readonly Expression[] {
  return whole.kind === "operator" && whole.name === name ? [whole.left, ...split(whole.right, name)] : [whole];
}

function enclosed(tokens: string[], end: string): readonly Expression[] {
  const inner = tokens.at(-1)?.startsWith(end) === true ? [] : [expression(tokens, 0)];
  const next = tokens.pop();
  if (next === undefined)
    throw failure(
      end === ")"
        ? "bad expression - probably missing close bracket on ("
        : `bad expression, could not find matching \`${end}\``,
    );
  if (!next.startsWith(end)) throw gap(`the expression from ${next}`);
  return inner;
}

function term(tokens: string[]): Expression {
  let result = primary(tokens);
  for (let next = tokens.at(-1) ?? ""; /^(?:\[|\.(?!\.))/.test(next); next = tokens.at(-1) ?? "") {
    tokens.pop();
    result = next === "[" ? subscript(tokens, result) : piped(result, field(next));
  }
  return result;
}

function field(token: string): Expression {
  const name = token.slice(1).replace(/\?$/, "");
  return name === "" ? call(".") : call("index", call("."), name.startsWith('"') ? text(name) : literal(name));
}

function subscript(tokens: string[], of: Expression): Expression {
  if (tokens.at(-1) === ":") tokens.push("0");
  if (tokens.at(-2) === ":" && tokens.at(-3) === "]") tokens.splice(-2, 0, String(Number.MAX_SAFE_INTEGER));
  const [key] = enclosed(tokens, "]");
  if (key === undefined) return piped(of, call("each"));
  const bounds = split(key, ":");
  return call(bounds.length > 1 ? "slice" : "index", of, ...bounds);
}

const WORDS: ReadonlyMap<string, Plain> = new Map(Object.entries({ true: true, false: false, null: null, "~": null }));

function primary(tokens: string[]): Expression {
  const token = tokens.pop() ?? "";
  if (token === "(") return enclosed(tokens, ")")[0] ?? call(".");
  if (token === "[") return call("[]", ...enclosed(tokens, "]"));
  if (token === "{") return call("{}", ...enclosed(tokens, "}").flatMap((body) => split(body, ",")));
  if (token.startsWith('"')) return text(token);
  if (/^\.(?!\.)/.test(token)) return field(token);
  if (/^-?\d/.test(token)) return { kind: "literal", value: Number(token), source: token };
  if (WORDS.has(token)) return literal(WORDS.get(token) ?? null);
  const [, name = token, variable] = /^(\w+)\((\w+)\)$/.exec(token) ?? [];
  if (variable !== undefined) return call(name, literal(variable));
  if (tokens.at(-1) !== "(") return call(name);
  tokens.pop();
  return call(
    name,
    ...enclosed(tokens, ")")
      .flatMap((body) => split(body, ";"))
      .flatMap((one) => (name === "sub" ? split(one, ",") : [one])),
  );
}

/** A string, with `\(expression)` in it. */
function text(token: string): Expression {
  // cspell:ignore abfnrtv
  const parts = token.slice(1, -1).split(/(?<!\\)\\\(((?:[^()]|\([^()]*\))*)\)/);
  const made = parts.map((part, index) =>
    index % 2 === 1 ? parse(part) : literal(replaceEscapes(part, '[abfnrtv"\\\\]')),
  );
  return made.length === 1 ? (made[0] ?? literal("")) : call('""', ...made);
}
