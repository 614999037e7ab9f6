// Compiles and evaluates CEL expressions with @marcbachmann/cel-js.
import { setOwn } from "../../../api/own-member.ts";
import { withLibrary } from "./library.ts";
import { rewriteTypedLiterals } from "./literals.ts";
import { withCostLimit } from "./meter.ts";
import { withBoundOperands } from "./presence.ts";
import { withOneVariable } from "./two-variables.ts";
import { type ASTNode, Environment as CelEnvironment, Optional } from "@marcbachmann/cel-js";

/** The variables of an expression. */
export type CelVariables = Readonly<Record<string, unknown>>;

export type CelEvaluation =
  | { readonly kind: "value"; readonly value: unknown }
  | { readonly kind: "failed"; readonly message: string };

type Compiled = (variables: Record<string, unknown>) => unknown;

/** Caches the program or compile error of each expression. */
const programCache = new Map<string, Compiled | string>();

/** The cache's capacity. */
const COMPILED_MAX = 10_000;

/** Evaluates an expression over JSON variables. Errors are returned, not thrown. */
export function evaluate(expression: string, environment: CelVariables): CelEvaluation {
  return evaluateWith(expression, toVariables(environment));
}

/** Like `evaluate`, for variables that are already CEL values. */
export function evaluateWith(expression: string, variables: Record<string, unknown>): CelEvaluation {
  const program = compile(expression);
  if (typeof program === "string") return { kind: "failed", message: program };
  try {
    return { kind: "value", value: fromCel(program(variables)) };
  } catch (error) {
    return { kind: "failed", message: messageOf(error) };
  }
}

/** A parsed expression: operators with their operands and their place in the text. */
export type CelTree = ASTNode;

export type CelCheckResult =
  | { readonly kind: "typed"; readonly type: string; readonly tree: CelTree }
  | { readonly kind: "failed"; readonly code: string; readonly text: string; readonly start: number };

/** Parses an expression, or returns undefined for a syntax error. */
export function treeOf(expression: string): CelTree | undefined {
  try {
    return language.parse(expression).ast;
  } catch {
    return undefined;
  }
}

/** Type-checks an expression that may use only these variables, which all have type `dyn`. */
export function checkExpression(expression: string, variables: readonly string[]): CelCheckResult {
  let language = withLibrary(new CelEnvironment({ ...OPTIONS, unlistedVariablesAreDyn: false }), optionalOf);
  for (const name of variables) language = language.registerVariable(name, "dyn");
  const text = desugar(expression);
  const { valid, type, error } = language.check(text);
  if (valid) return { kind: "typed", type: String(type), tree: language.parse(text).ast };
  const start = error?.range?.start ?? 0;
  return { kind: "failed", code: error?.code ?? "", text: messageOf(error), start };
}

function compile(expression: string): Compiled | string {
  const cached = programCache.get(expression);
  if (cached !== undefined) return cached;
  const program = parse(expression);
  if (programCache.size < COMPILED_MAX) programCache.set(expression, program);
  return program;
}

/**
 * Rewrites the syntax that the library lacks: typed literals, two-variable macros, and `has` on arbitrary expressions.
 */
function desugar(expression: string): string {
  const text = rewriteIfMatches(rewriteTypedLiterals(expression), TWO_VARIABLES, withOneVariable);
  return rewriteIfMatches(text, HAS_OF_EXPRESSION, withBoundOperands);
}

function rewriteIfMatches(text: string, pattern: RegExp, rewrite: (text: string, tree: CelTree) => string): string {
  const tree = pattern.test(text) ? treeOf(text) : undefined;
  return tree === undefined ? text : rewrite(text, tree);
}

/** A `has` whose argument is more than names and dots. */
const HAS_OF_EXPRESSION = /\bhas\s*\((?![\w.?\s]*\))/;

/** A quick test for a possible two-variable macro. */
const TWO_VARIABLES = /\(\s*\w+\s*,\s*\w+\s*,/;

function parse(expression: string): Compiled | string {
  try {
    return withCostLimit(language.parse(desugar(expression)));
  } catch (error) {
    return messageOf(error);
  }
}

/** Kubernetes' environments have optional values, and lists of mixed types since every value may be dynamic. */
const OPTIONS = { enableOptionalTypes: true, homogeneousAggregateLiterals: false } as const;

const language = withLibrary(new CelEnvironment({ ...OPTIONS, unlistedVariablesAreDyn: true }), optionalOf);

function messageOf(error: unknown): string {
  const text = error instanceof Error ? error.message : String(error);
  // cel-go says it in lower case.
  return text
    .split("\n")[0]
    .replace(/^No such key: index out of bounds, index (-?\d+) .*/, "index out of bounds: $1")
    .replace(/^No such key/, "no such key");
}

function toVariables(environment: CelVariables): Record<string, unknown> {
  const variables: Record<string, unknown> = {};
  for (const name in environment) variables[name] = toCel(environment[name]);
  return variables;
}

/** Converts a JSON value to CEL, where integers are bigints. */
export function toCel(value: unknown): unknown {
  if (typeof value === "number") return Number.isInteger(value) ? BigInt(value) : value;
  if (Array.isArray(value)) return value.map(toCel);
  if (typeof value !== "object" || value === null) return value;
  return toVariables(value as CelVariables);
}

/** `optional.of(value)`, or `optional.none()` of undefined. */
export function optionalOf(value: unknown): unknown {
  return value === undefined ? Optional.none() : Optional.of(value);
}

/** Converts a CEL value to JSON: bigints become numbers, and maps become records. */
function fromCel(value: unknown): unknown {
  if (typeof value === "bigint") return Number(value);
  if (Array.isArray(value)) return value.map(fromCel);
  if (value instanceof Map) return fromMembers([...value] as readonly (readonly [unknown, unknown])[]);
  if (typeof value !== "object" || value === null || Object.getPrototypeOf(value) !== Object.prototype) return value;
  return fromMembers(Object.entries(value));
}

function fromMembers(members: readonly (readonly [unknown, unknown])[]): Record<string, unknown> {
  const record: Record<string, unknown> = {};
  for (const [name, member] of members) setOwn(record, String(name), fromCel(member));
  return record;
}
