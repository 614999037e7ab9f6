// seq, basename, dirname, expr and other tools that read no files; after POSIX.1-2024, GNU coreutils 9 and busybox 1.36.
import { arithmetic } from "../arithmetic.ts";
import { optionsOf } from "../options.ts";
import {
  fail,
  joinLines,
  notSimulated,
  type ToolResult,
  type FileReadSteps,
  stdoutResult,
  type TextCall,
  type TextTool,
} from "../tool.ts";
import { convert, echo, printf } from "./printf.ts";

function asProgram(builtIn: typeof echo): TextTool {
  return function* run({ words, dialect }) {
    return builtIn(words.slice(1), dialect === "gnu" ? "bash" : "ash");
  };
}

/** The simulation's limit on how many numbers `seq` prints. */
const NUMBERS_MAX = 100_000;

function* seq(call: TextCall): FileReadSteps<ToolResult> {
  // The added space keeps a negative number from being parsed as an option.
  const options = optionsOf(
    call.words.map((word, at) => (call.words[at - 1] === "-s" ? word : word.replace(/^-\d/, " $&"))),
    { letters: "s:w", most: 3 },
  );
  if (options.unknown !== undefined) return notSimulated(call, options.unknown);
  if (options.operands.length === 0) return fail("seq: missing operand");
  const operands = options.operands.map((word) => word.trim());
  const invalid = operands.find((word) => !/^-?\d+$/.test(word) || !Number.isSafeInteger(Number(word)));
  if (invalid !== undefined) return notSimulated(call, `the number ${invalid}`);
  const numbers = operands.map(Number);
  const [from = 1, step = 1, to = 0] =
    numbers.length === 1 ? [1, 1, numbers[0]] : numbers.length === 2 ? [numbers[0], 1, numbers[1]] : numbers;
  if (step === 0) return fail("seq: invalid Zero increment value: '0'");
  if ((to - from) / step > NUMBERS_MAX) return notSimulated(call, `more than ${NUMBERS_MAX} numbers`);
  const sequence: string[] = [];
  for (let value = from; step > 0 ? value <= to : value >= to; value += step) sequence.push(String(value));
  const width = options.has("w") ? Math.max(...[operands[0], operands.at(-1)].map((text = "") => text.length)) : 0;
  const texts = sequence.map((text) => (width === 0 ? text : convert(`%0${width}d`, Number(text))));
  const separator = options.value("s");
  if (separator === undefined) return stdoutResult(joinLines(texts));
  return stdoutResult(texts.length === 0 ? "" : `${texts.join(separator)}\n`);
}

function* basename(call: TextCall): FileReadSteps<ToolResult> {
  const { unknown, operands } = optionsOf(call.words, { letters: "", most: 2 });
  if (unknown !== undefined) return notSimulated(call, unknown);
  const [path, suffix = ""] = operands;
  if (path === undefined) return fail("basename: missing operand");
  const name = path.replace(/\/+$/, "").replace(/^.*\//, "") || (path === "" ? "" : "/");
  return stdoutResult(
    `${suffix !== "" && name !== suffix && name.endsWith(suffix) ? name.slice(0, -suffix.length) : name}\n`,
  );
}

function* dirname(call: TextCall): FileReadSteps<ToolResult> {
  const { unknown, operands } = optionsOf(call.words, { letters: "" });
  if (unknown !== undefined) return notSimulated(call, unknown);
  const parentOf = (path: string): string => path.replace(/\/*[^/]*\/*$/, "") || (path.startsWith("/") ? "/" : ".");
  return stdoutResult(joinLines(operands.map(parentOf)));
}

function usesStringOperators(words: readonly string[]): boolean {
  if (words.some((word) => [":", "|", "&", "match", "substr", "index", "length", "--help", "--version"].includes(word)))
    return true;
  return /^[<>]=?$/.test(words[1] ?? "") && !/^-?\d+$/.test(words[0] ?? "");
}

/** `expr` with arithmetic operators. Exits with 0 unless the value is 0 or empty. */
function* expr(call: TextCall): FileReadSteps<ToolResult> {
  const words = call.words.slice(1);
  if (usesStringOperators(words)) return notSimulated(call, words.join(" "));
  if (words.length === 3 && /^!?=$/.test(words[1] ?? "") && !/^\d+ !?= \d+$/.test(words.join(" ")))
    return (words[0] === words[2]) === (words[1] === "=") ? stdoutResult("1\n") : stdoutResult("0\n", 1);
  // Each operand and operator must be a separate argument, so `1+2` is not a number.
  const text = words
    .map((word) => (/^(?:-?\d+|[-+*/%()]|[<>=]=?|!=)$/.test(word) ? word.replace(/^=$/, "==") : "?"))
    .join(" ");
  const value =
    words.length === 1
      ? (words[0] ?? "")
      : arithmetic(text.replace(/\b0+(?=\d)/g, ""), { get: () => "?", set: () => undefined });
  if (typeof value === "object")
    return fail(`expr: ${value.problem === "divide by zero" ? "division by zero" : "non-integer argument"}`, 2);
  return stdoutResult(`${value}\n`, value === 0n || value === "0" || value === "" ? 1 : 0);
}

export const PRINT_TOOLS: Readonly<Record<string, TextTool>> = {
  true: function* succeed() {
    return stdoutResult("");
  },
  ":": function* nothing() {
    return stdoutResult("");
  },
  false: function* refuse() {
    return stdoutResult("", 1);
  },
  echo: asProgram(echo),
  printf: asProgram(printf),
  seq,
  basename,
  dirname,
  expr,
};
