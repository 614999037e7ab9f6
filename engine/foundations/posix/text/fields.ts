// cut and tr after POSIX.1-2024, GNU coreutils 9 and busybox 1.36.
import { byteCharacter, joinBytes, utf8 } from "../../formats/encoding/utf8.ts";
import { parseLine } from "../../formats/grammar.ts";
import { characterOf, unknownEscape } from "../escapes.ts";
import { type Options, optionsIn, optionsOf } from "../options.ts";
import { isClassName, isOfClass } from "../../formats/glob.ts";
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
import { inputsOf, linesOfAll, textOfAll } from "./input.ts";

function* cut(call: TextCall): FileReadSteps<ToolResult> {
  const options = optionsOf(call.words, {
    letters: "d:f:c:b:s",
  });
  if (options.unknown !== undefined) return notSimulated(call, options.unknown);
  const list = options.value("f") ?? options.value("c") ?? options.value("b");
  if (list === undefined) return fail("cut: you must specify a list of bytes, characters, or fields");
  if (options.given.filter(([letter]) => "fcb".includes(letter)).length > 1)
    return fail("cut: only one list may be specified");
  const isSelected = parseList(call.dialect === "gnu" ? list.replaceAll(" ", ",") : list);
  if (isSelected === undefined) return fail(`cut: invalid field value '${list}'`);
  const input = yield* inputsOf(call, options.operands);
  const delimiter = (options.value("d") ?? "\t") || "\0";
  if (delimiter.length > 1 && call.dialect === "gnu") return fail("cut: the delimiter must be a single character");
  const isFields = options.has("f");
  if (options.has("d") && !isFields)
    return fail("cut: an input delimiter may be specified only when operating on fields");
  const lines = linesOfAll(input).flatMap((line) => {
    if (!isFields)
      return [
        joinBytes(
          utf8(line)
            .filter((_, index) => isSelected(index + 1))
            .map(byteCharacter)
            .join(""),
        ),
      ];
    if (!line.includes(delimiter)) return options.has("s") ? [] : [line];
    const fields = line.split(delimiter);
    return [fields.filter((_, index) => isSelected(index + 1)).join(delimiter)];
  });
  return { code: input.stderr === "" ? 0 : 1, stdout: joinLines(lines), stderr: input.stderr };
}

/** Parses a list such as `1,3-5,7-` into a membership test. Returns undefined if it is invalid. */
function parseList(list: string): ((number: number) => boolean) | undefined {
  const ranges: (readonly [from: number, to: number])[] = [];
  for (const item of list.split(",")) {
    const match = /^(\d*)(-?)(\d*)$/.exec(item);
    if (match === null || item === "" || item === "-") return undefined;
    const [, first = "", dash, last = ""] = match;
    const from = first === "" ? 1 : Number(first);
    const to = dash === "" ? from : last === "" ? Number.POSITIVE_INFINITY : Number(last);
    if (from < 1 || to < from) return undefined;
    ranges.push([from, to]);
  }
  return (number) => ranges.some(([from, to]) => number >= from && number <= to);
}

function* tr(call: TextCall): FileReadSteps<ToolResult> {
  const style = { syntax: "getopt", stopsAtOperand: true } as const;
  const options = optionsIn(parseLine("d|delete s|squeeze-repeats c|C|complement", call.words.slice(1), style), 2);
  if (options.unknown !== undefined) return notSimulated(call, options.unknown);
  const [first, second] = options.operands;
  if (first === undefined) return fail("tr: missing operand");
  if (second === undefined && !["d", "s"].some(options.has)) return fail(`tr: missing operand after '${first}'`);
  if (second !== undefined && options.has("d") && !options.has("s")) return fail(`tr: extra operand '${second}'`);
  const problem = options.operands.map((set) => problemInSet(call, set)).find(Boolean);
  if (problem !== undefined) return problem;
  if (second === "" && !options.has("d")) return fail("tr: when not truncating set1, string2 must be non-empty");
  return translate(textOfAll(yield* inputsOf(call, [])), options);
}

function translate(text: string, options: Options): ToolResult {
  const [first = "", second] = options.operands;
  const from = expandSet(first);
  const to = expandSet(second ?? "");
  const isComplement = options.has("c");
  const isInFirstSet = (character: string): boolean => from.includes(character) !== isComplement;
  const isSqueezed = (character: string): boolean =>
    options.has("s") && (second === undefined ? isInFirstSet(character) : to.includes(character));
  const translateByte = (character: string): string => {
    if (options.has("d") || to.length === 0 || !isInFirstSet(character)) return character;
    return to[isComplement ? to.length - 1 : Math.min(from.lastIndexOf(character), to.length - 1)] ?? character;
  };
  const output = utf8(text)
    .map(byteCharacter)
    .filter((character) => !options.has("d") || !isInFirstSet(character))
    .map(translateByte);
  const isRepeated = (byte: string, index: number): boolean => isSqueezed(byte) && output[index - 1] === byte;
  return stdoutResult(joinBytes(output.filter((byte, index) => !isRepeated(byte, index)).join("")));
}

const ASCII: readonly string[] = Array.from({ length: 128 }, (_, code) => String.fromCharCode(code));

/** A class, or a byte with the end of its range, if it has one. */
const SET_ITEM = /\[:(\w+):\]|(\\[0-7]{1,3}|\\?[^])(?:-(\\[0-7]{1,3}|\\?[^]))?/g;

function itemsOf(set: string): readonly RegExpExecArray[] {
  return [...utf8(set).map(byteCharacter).join("").matchAll(SET_ITEM)];
}

// cspell:ignore abfnrtv
function byteOf(item: string): number {
  return (/^\\[0-7abfnrtv]/.test(item) ? characterOf(item.slice(1)) : item.slice(-1)).charCodeAt(0) & 0xff;
}

function problemInSet(call: TextCall, set: string): ToolResult | undefined {
  const isBusyBox = call.dialect === "busybox";
  if (/\[\\?.\*\d*\]|\[=.=\]/.test(set)) return notSimulated(call, set);
  const unsupported = isBusyBox
    ? (unknownEscape(set, /[0-7abfnrtv\\]/) ?? /\[:(?:print|graph):\]/.exec(set)?.[0])
    : undefined;
  if (unsupported !== undefined) return notSimulated(call, `${unsupported} in the tr of BusyBox`);
  for (const [item, name, first = "", last = first] of itemsOf(set)) {
    if (name !== undefined && !isClassName(name)) return fail(`tr: invalid character class '${name}'`);
    if (!isBusyBox && byteOf(first) > byteOf(last))
      return fail(`tr: range-endpoints of '${item}' are in reverse collating sequence order`);
  }
  return undefined;
}

/** The bytes of a set: `a-z`, `[:upper:]`, `\n`. */
function expandSet(set: string): readonly string[] {
  return itemsOf(set).flatMap(([, name, first = "", last = first]) =>
    name === undefined
      ? Array.from({ length: byteOf(last) - byteOf(first) + 1 }, (_, at) => byteCharacter(byteOf(first) + at))
      : ASCII.filter((character) => isOfClass(name, character)),
  );
}

export const FIELD_TOOLS: Readonly<Record<string, TextTool>> = { cut, tr };
