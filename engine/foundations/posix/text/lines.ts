// cat, head, tail, wc, uniq, tee, tac, rev after POSIX.1-2024, GNU coreutils 9 and busybox 1.36. An option that is not modelled is refused by name.
import { utf8 } from "../../formats/encoding/utf8.ts";
import { parseByteSize, infiniteDeviceKind, SAMPLE_BYTES } from "../files/devices.ts";
import { byteLength, pointBytes } from "../../kernel/byte-length.ts";
import { type Options, optionsOf } from "../options.ts";
import {
  fail,
  joinLines,
  linesOf,
  notSimulated,
  type ToolResult,
  type FileReadSteps,
  type TextCall,
  type TextTool,
  wholeLines,
} from "../tool.ts";
import { type Input, inputsOf, textOfAll } from "./input.ts";
import { comm, sort } from "./sort.ts";

function result(stdout: string, stderr: string, failure = 1): ToolResult {
  return { code: stderr === "" ? 0 : failure, stdout, stderr };
}

function* cat(call: TextCall): FileReadSteps<ToolResult> {
  const options = optionsOf(call.words, { letters: "nbuAvetET" });
  if (options.unknown !== undefined) return notSimulated(call, options.unknown);
  const input = yield* inputsOf(call, options.operands);
  const text = textOfAll(input);
  if (options.given.length === 0) return result(text, input.stderr);
  let number = 0;
  const lines = wholeLines(text).map((line) => {
    const isNumbered = options.has("b") ? line !== "\n" : options.has("n");
    return (isNumbered ? `${String(++number).padStart(6)}\t` : "") + showNonPrinting(line, options);
  });
  return result(lines.join(""), input.stderr);
}

/** `cat -A` and its parts. */
function showNonPrinting(line: string, { has }: Options): string {
  return line.replaceAll(/\r\n|[^ -~]/gu, (found) => {
    const showsControls = ["A", "v", "e", "t"].some(has);
    if (found === "\t") return ["A", "t", "T"].some(has) ? "^I" : found;
    if (!found.endsWith("\n")) return showsControls ? utf8(found).map(caretNotation).join("") : found;
    const end = ["A", "e", "E"].some(has) ? found.replace("\n", "$\n") : found;
    return showsControls || has("E") ? end.replace("\r", "^M") : end;
  });
}

function caretNotation(byte: number): string {
  if (byte > 127) return `M-${caretNotation(byte - 128)}`;
  return byte < 32 || byte === 127 ? `^${String.fromCharCode(byte ^ 64)}` : String.fromCharCode(byte);
}

const DEFAULT_LINES = "10";

/** Builds `head` or `tail` from the function that selects part of a file. Multiple files get headings. */
function headOrTail(keep: (text: string, count: string, isBytes: boolean) => string): TextTool {
  return function* run(call) {
    const words = call.words.map((word, at) =>
      at === 1 && call.words[0] === "tail" ? word.replace(/^\+\d+$/, "-n$&") : word,
    );
    const options = optionsOf(words, {
      letters: "n:c:qvfF",
      number: "n",
    });
    if (options.unknown !== undefined) return notSimulated(call, options.unknown);
    if (options.has("f") || options.has("F")) return notSimulated(call, "-f here: the text does not grow");
    const isBytes = options.has("c");
    const countText = options.value("c") ?? options.value("n") ?? DEFAULT_LINES;
    const count = countText.replace(/\d\w*$/, (number) => String(parseByteSize(number)));
    if (!/^[-+]?\d+$/.test(count)) return fail(`${call.words[0] ?? ""}: invalid number '${countText}'`);
    const device = options.operands.find((word) => infiniteDeviceKind(word) !== undefined);
    if (device !== undefined && Number(count) > SAMPLE_BYTES)
      return notSimulated(call, `more than ${SAMPLE_BYTES} bytes of ${device} here`);
    const input = yield* inputsOf(call, options.operands);
    const hasHeadings = options.has("v") || (options.operands.length > 1 && !options.has("q"));
    const texts = input.sources.map(({ path, text }) => {
      const heading = hasHeadings ? `==> ${path === "-" ? "standard input" : path} <==\n` : "";
      return heading + keep(text, count, isBytes);
    });
    return result(texts.join(hasHeadings ? "\n" : ""), input.stderr);
  };
}

function firstOf(text: string, count: string, isBytes: boolean): string {
  if (count === "-0") return text;
  const number = Number(count);
  if (!isBytes) return wholeLines(text).slice(0, number).join("");
  return text.slice(0, indexAfter(text, number < 0 ? byteLength(text) + number : number));
}

/** Converts a byte offset to an index into the string. */
function indexAfter(text: string, bytes: number): number {
  let at = 0;
  let sum = 0;
  while (at < text.length && sum < bytes) {
    const point = text.codePointAt(at) ?? 0;
    sum += pointBytes(point);
    at += point > 0xff_ff ? 2 : 1;
  }
  return at;
}

function lastOf(text: string, count: string, isBytes: boolean): string {
  const number = Math.abs(Number(count));
  if (isBytes) return text.slice(indexAfter(text, count.startsWith("+") ? number - 1 : byteLength(text) - number));
  const items = wholeLines(text);
  if (count.startsWith("+")) return items.slice(Math.max(0, number - 1)).join("");
  return number === 0 ? "" : items.slice(-number).join("");
}

function* wc(call: TextCall): FileReadSteps<ToolResult> {
  const options = optionsOf(call.words, {
    letters: "lwcmL",
  });
  if (options.unknown !== undefined) return notSimulated(call, options.unknown);
  const chosen = [..."lwmcL"].filter((letter) => options.has(letter));
  const letters = chosen.length === 0 ? [..."lwc"] : chosen;
  const input = yield* inputsOf(call, options.operands);
  const isNamed = options.operands.length > 0;
  const rows = input.sources.map(({ path, text }) => ({ name: isNamed ? path : "", counts: countsOf(text, letters) }));
  if (options.operands.length > 1) {
    const totals = letters.map((letter, index) => {
      const counts = rows.map((row) => row.counts[index] ?? 0);
      return letter === "L" ? Math.max(0, ...counts) : counts.reduce((sum, count) => sum + count, 0);
    });
    rows.push({ name: "total", counts: totals });
  }
  const width = letters.length === 1 && rows.length === 1 ? 1 : widthOf(call, input);
  const lines = rows.map(({ name, counts }) => {
    const columns = counts.map((count) => String(count).padStart(width)).join(" ");
    return name === "" ? columns : `${columns} ${name}`;
  });
  return result(joinLines(lines), input.stderr);
}

function countsOf(text: string, letters: readonly string[]): readonly number[] {
  const counts: Readonly<Record<string, () => number>> = {
    l: () => text.split("\n").length - 1,
    w: () => text.split(/\s+/).filter((word) => word !== "").length,
    m: () => [...text].length,
    c: () => byteLength(text),
    L: () => Math.max(0, ...linesOf(text).map((line) => line.length)),
  };
  return letters.map((letter) => counts[letter]?.() ?? 0);
}

/** The width of each of several counts. Source: GNU wc compute_number_width; BusyBox wc.c. */
function widthOf({ dialect }: TextCall, input: Input): number {
  if (dialect === "busybox") return 9;
  return input.sources.some(({ path }) => path === "-") ? 7 : String(byteLength(textOfAll(input))).length;
}

function* uniq(call: TextCall): FileReadSteps<ToolResult> {
  const options = optionsOf(call.words, { letters: "cdui", most: 1 });
  if (options.unknown !== undefined) return notSimulated(call, options.unknown);
  const input = yield* inputsOf(call, options.operands.slice(0, 1));
  const runs: { readonly line: string; count: number }[] = [];
  const fold = (line: string): string => (options.has("i") ? line.toLowerCase() : line);
  for (const line of linesOf(textOfAll(input))) {
    const last = runs.at(-1);
    if (last !== undefined && fold(last.line) === fold(line)) last.count += 1;
    else runs.push({ line, count: 1 });
  }
  const selected = runs.filter(({ count }) => (!options.has("d") || count > 1) && (!options.has("u") || count === 1));
  const lines = selected.map(({ line, count }) => (options.has("c") ? `${String(count).padStart(7)} ${line}` : line));
  return result(joinLines(lines), input.stderr);
}

function* tee(call: TextCall): FileReadSteps<ToolResult> {
  const options = optionsOf(call.words, { letters: "ai" });
  if (options.unknown !== undefined) return notSimulated(call, options.unknown);
  const text = textOfAll(yield* inputsOf(call, []));
  const writes = [];
  for (const path of options.operands) {
    const existing = options.has("a") ? yield path : undefined;
    writes.push({ path, text: (existing?.kind === "file" ? existing.text : "") + text, isAppended: options.has("a") });
  }
  return { ...result(text, ""), writes };
}

/** A tool that turns the lines of its files into other lines. */
function lineTransformer(transform: (lines: readonly string[]) => readonly string[]): TextTool {
  return function* run(call) {
    const options = optionsOf(call.words, { letters: "" });
    if (options.unknown !== undefined) return notSimulated(call, options.unknown);
    const input = yield* inputsOf(call, options.operands);
    return result(input.sources.flatMap(({ text }) => transform(wholeLines(text))).join(""), input.stderr);
  };
}

export const LINE_TOOLS: Readonly<Record<string, TextTool>> = {
  cat,
  head: headOrTail(firstOf),
  tail: headOrTail(lastOf),
  wc,
  sort,
  comm,
  uniq,
  tee,
  tac: lineTransformer((lines) => lines.toReversed()),
  rev: lineTransformer((lines) =>
    lines.map((line) => line.replace(/[^\n]+/, (text) => [...text].toReversed().join(""))),
  ),
};
