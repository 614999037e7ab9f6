// The jq command: its options, output and exit codes. Follows jq 1.8, src/main.c.
// Not modeled: colors, --stream, variables from files, and preserving the literal text of numbers.
// The book implements jq itself because three JavaScript ports each failed on common filters such as `keys`, `//` and `reduce`.
// cspell:ignore manpage argjson jqlang
import { gapIn } from "../../kernel/not-simulated.ts";
import { fail, notSimulated, type ToolResult, type FileReadSteps, type TextCall } from "../tool.ts";
import { BUILT_INS, UNSIMULATED_FILTERS } from "./built-ins.ts";
import { DEFINITIONS } from "./definitions.ts";
import { evaluate, findBinding, singleOutput, type Scope } from "./evaluate.ts";
import { textOf } from "./formats.ts";
import { parse } from "./parse.ts";
import { type Layout, formatJson } from "./print.ts";
import { readJson } from "./read.ts";
import type { Filter, Json } from "./syntax.ts";
import { isTrue } from "./values.ts";
import { findUndefinedName } from "./undefined-names.ts";

interface Options {
  readonly letters: ReadonlySet<string>;
  readonly operands: readonly string[];
  readonly variables: ReadonlyMap<string, Json>;
  readonly indent: string;
  readonly unknown?: string | undefined;
  readonly hasInvalidJson: boolean;
}

const LONG_OPTIONS: Readonly<Record<string, string>> = {
  "raw-output": "r",
  "raw-input": "R",
  "null-input": "n",
  "compact-output": "c",
  "sort-keys": "S",
  "exit-status": "e",
  "join-output": "j",
  "ascii-output": "a",
  "monochrome-output": "M",
  slurp: "s",
};

const SUPPORTED_LETTERS = "rRncSejMs";

function optionsOf(argv: readonly string[]): Options {
  const letters = new Set<string>();
  const operands: string[] = [];
  const variables = new Map<string, Json>();
  let indent = "  ";
  let unknown: string | undefined;
  let hasInvalidJson = false;
  const remaining = argv.slice(1);
  for (let arg = remaining.shift(); arg !== undefined; arg = remaining.shift()) {
    const next = (): string => remaining.shift() ?? "";
    if (!arg.startsWith("-") || arg === "-") operands.push(arg);
    else if (arg === "--tab") indent = "\t";
    else if (arg === "--indent" && /^[0-7]$/.test(String(remaining[0]))) indent = " ".repeat(Number(next()));
    else if (arg === "--arg") variables.set(next(), next());
    else if (arg === "--argjson") {
      const name = next();
      const { values, problem } = readJson(next());
      hasInvalidJson ||= problem !== undefined || values.length !== 1;
      for (const value of values) variables.set(name, value);
    } else {
      const optionLetters = lettersIn(arg);
      if (optionLetters === undefined) unknown ??= arg;
      for (const letter of optionLetters ?? "") letters.add(letter);
    }
  }
  return { letters, operands, variables, indent, unknown, hasInvalidJson };
}

/** Returns the letters for a short or long option, or undefined if one is not supported. */
function lettersIn(arg: string): string | undefined {
  const optionLetters = arg.startsWith("--") ? (LONG_OPTIONS[arg.slice(2)] ?? "?") : arg.slice(1);
  return [...optionLetters].every((letter) => SUPPORTED_LETTERS.includes(letter)) ? optionLetters : undefined;
}

/** The evaluation budget. A filter that exceeds it counts as endless. */
const STEPS_MAX = 20_000_000;

const INVALID_JSON = `jq: invalid JSON text passed to --argjson
Use jq --help for help with command-line options,
or see the jq manpage, or online docs at https://jqlang.org`;

/** The page loads this part on first use. */
export const jsonQuery: { readonly run: typeof jq } = { run: jq };

interface System {
  readonly environment: Readonly<Record<string, string>>;
  /** Milliseconds since 1970. */
  readonly now: () => number;
}

function* jq(call: TextCall, system: System): FileReadSteps<ToolResult> {
  const { letters, operands, variables, indent, unknown, hasInvalidJson } = optionsOf(call.words);
  if (unknown !== undefined) return notSimulated(call, unknown);
  if (hasInvalidJson) return fail(INVALID_JSON, 2);
  const [program = ".", ...files] = operands;
  if (program.trim() === "") return fail(`jq: error: Top-level program not given (try ".")\njq: 1 compile error`, 3);
  const filter = parse(program);
  if ("problem" in filter) return fail(formatCompileError(program, filter), 3);
  const scope = globalScope(variables, system);
  const undefinedName = findUndefinedName(
    filter,
    program,
    (name) => findBinding(scope, name) !== undefined || isKnown(name),
  );
  if (undefinedName !== undefined) return fail(formatCompileError(program, undefinedName), 3);
  const parsed = yield* inputsOf(files.length === 0 ? ["-"] : files, letters);
  if (typeof parsed === "string") return fail(parsed, 2);
  const layout = { indent: letters.has("c") ? "" : indent, isSorted: letters.has("S") };
  return withRoundingNotice(runFilter(filter, parsed, { letters, scope, layout }), parsed.text);
}

function globalScope(variables: Options["variables"], { environment, now }: System): Scope {
  const steps = { left: STEPS_MAX };
  const named = Object.fromEntries(variables);
  let scope: Scope = { name: "now/0", call: () => () => singleOutput(now() / 1000), parent: undefined, steps };
  scope = { name: "env/0", call: () => () => singleOutput(environment), parent: scope, steps };
  for (const [name, value] of Object.entries({
    ENV: environment,
    ARGS: { positional: [], named },
    __named: named,
    ...named,
  }))
    scope = { name: `$${name}`, value, parent: scope, steps };
  return scope;
}

/** jq 1.8 keeps every digit of a number that it only passes on, such as the ID of an etcd member. */
function withRoundingNotice(result: ToolResult, input = ""): ToolResult {
  const rounded = input
    .match(/\d{16,}/g)
    ?.find((digits) => !result.stdout.includes(digits) && result.stdout.includes(textOf(Number(digits))));
  if (rounded === undefined) return result;
  const notice = notSimulated("jq", `all digits of ${rounded}`, { instead: "it was rounded" });
  return { ...result, stderr: result.stderr + notice.stderr, notSimulated: notice.notSimulated };
}

function isKnown(named: string): boolean {
  return DEFINITIONS.has(named) || Object.hasOwn(BUILT_INS, named) || UNSIMULATED_FILTERS.includes(named);
}

interface Inputs {
  readonly values: readonly Json[];
  readonly problem?: string | undefined;
  readonly location: string;
  readonly text?: string;
}

function* inputsOf(paths: readonly string[], letters: ReadonlySet<string>): FileReadSteps<Inputs | string> {
  let text = "";
  for (const path of letters.has("n") ? [] : paths) {
    const lookup = yield path;
    if (lookup.kind === "missing") return `jq: error: Could not open ${path}: No such file or directory`;
    if (lookup.kind === "directory") return `jq: error: Could not open ${path}: It's a directory`;
    text += lookup.text;
  }
  const location = `${paths[0] === "-" ? "<stdin>" : (paths.at(-1) ?? "")}:${text.split("\n").length - 1}`;
  if (letters.has("n")) return { values: [null], location: "<unknown>" };
  if (letters.has("R")) {
    const lines = (text.endsWith("\n") ? text.slice(0, -1) : text).split("\n");
    return { values: letters.has("s") ? [text] : text === "" ? [] : lines, location };
  }
  const parsed = readJson(text);
  return {
    ...parsed,
    text,
    values: letters.has("s") && parsed.problem === undefined ? [parsed.values] : parsed.values,
    location,
  };
}

interface RunOptions {
  readonly letters: ReadonlySet<string>;
  readonly scope: Scope;
  readonly layout: Layout;
}

function runFilter(filter: Filter, inputs: Inputs, { letters, scope, layout }: RunOptions): ToolResult {
  let stdout = "";
  let stderr = "";
  let code = 0;
  let last: Json | undefined;
  let gap: ToolResult["notSimulated"];
  for (const value of inputs.values) {
    // Only the last input decides the exit code.
    if (gap === undefined) code = 0;
    try {
      for (const output of evaluate(filter, { value }, scope)) {
        last = output.value;
        const isRaw = (letters.has("r") || letters.has("j")) && typeof last === "string";
        stdout += (isRaw ? textOf(last) : formatJson(last, layout)) + (letters.has("j") ? "" : "\n");
      }
    } catch (caught) {
      stderr += `${formatRuntimeError(caught, inputs.location)}\n`;
      gap ??= gapIn(formatRuntimeError(caught, inputs.location), "jq");
      code = 5;
    }
  }
  if (inputs.problem !== undefined) return { code: 5, stdout, stderr: `${stderr}jq: parse error: ${inputs.problem}\n` };
  if (code === 0 && letters.has("e")) code = last === undefined ? 4 : isTrue(last) ? 0 : 1;
  return { code, stdout, stderr, notSimulated: gap };
}

function formatRuntimeError(caught: unknown, location: string): string {
  const cause = caught instanceof Error ? caught.cause : undefined;
  if (cause === "too long" || caught instanceof RangeError)
    return "jq: not simulated: a filter that goes on for so long";
  if (typeof cause !== "object" || cause === null) throw caught;
  if ("missing" in cause) return `jq: not simulated: ${String(cause.missing)}`;
  if (!("failed" in cause)) throw caught;
  const { failed } = cause as { readonly failed: Json };
  if (typeof failed === "string") return `jq: error (at ${location}): ${failed}`;
  return `jq: error (at ${location}) (not a string): ${textOf(failed)}`;
}

/** Formats an error with carets under its position. Source: jq 1.8. */
function formatCompileError(
  program: string,
  { problem, from, to }: { readonly problem: string; readonly from: number; readonly to: number },
): string {
  const before = program.slice(0, from);
  const line = before.split("\n").length;
  const start = before.lastIndexOf("\n") + 1;
  const sourceLine = program.slice(start).split("\n")[0];
  const marks = " ".repeat(from - start) + "^".repeat(Math.max(1, to - from));
  return `jq: error: ${problem} at <top-level>, line ${line}, column ${from - start + 1}:\n    ${sourceLine}\n    ${marks}\njq: 1 compile error`;
}
