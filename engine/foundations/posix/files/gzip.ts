// gzip, gunzip and zcat, after GNU gzip 1.12 and BusyBox 1.35. Not simulated: checksums, and a file's name and time in the header.
import { textOfBytes } from "../../formats/encoding/utf8.ts";
import { gunzipFile, gzipFile } from "../../formats/gzip.ts";
import { GZIP_MAGIC } from "../../formats/tar.ts";
import type { HostSteps, ToolResult } from "../tool.ts";
import { type FileCall, fileTool, type FileToolContext, pathOf, reportError } from "./file-tool.ts";
import { MISSING, TOO_LARGE } from "./files.ts";

const UNPACKED_BYTES_MAX = 16 * 2 ** 20;
const SUFFIX = /\.t?gz$/;

export function gzip(call: FileCall): HostSteps<ToolResult> {
  const [path = "", ...args] = call.words;
  const name = path.replace(/^.*\//, "");
  const implied = { gunzip: ["-d"], zcat: ["-dc"] }[name] ?? [];
  // GNU's gunzip and zcat are scripts that run gzip.
  const words = [call.dialect === "gnu" ? "gzip" : name, ...implied, ...args];
  return fileTool({ letters: "cdfknt123456789" }, convertAll)({ ...call, words });
}

function* convertAll(context: FileToolContext): HostSteps<void> {
  const operands = context.operands.length === 0 ? ["-"] : context.operands;
  const input = operands.includes("-") ? yield* context.input() : "";
  for (const operand of operands) {
    if (operand === "-") print(context, convert(context, "stdin", input));
    else yield* convertFile(context, operand);
  }
}

function isUnpacking({ has }: FileToolContext): boolean {
  return has("d") || has("t");
}

function print(context: FileToolContext, text = ""): void {
  if (!context.has("t")) context.stdout += text;
}

function* convertFile(context: FileToolContext, operand: string): HostSteps<void> {
  const { files, has, isGnu } = context;
  const kind = yield* files.kind(pathOf(context, operand));
  if (kind === "directory")
    return warn(context, `${operand} is a directory -- ignored`, `can't remove file '${operand}': Is a directory`);
  const lacksSuffix = kind === undefined && isGnu && isUnpacking(context) && !SUFFIX.test(operand);
  const word = lacksSuffix ? `${operand}.gz` : operand;
  const text = yield* files.read(pathOf(context, word));
  if (text === undefined) reportError(context, `${word}: ${files.readProblem?.(pathOf(context, word)) ?? MISSING}`);
  else if (has("c") || has("t")) print(context, convert(context, word, text));
  else yield* replaceFile(context, word, text);
}

function* replaceFile(context: FileToolContext, word: string, original: string): HostSteps<void> {
  const { files, has } = context;
  const target = targetOf(context, word);
  if (target === undefined) return;
  if (!has("f") && (yield* files.kind(pathOf(context, target))) !== undefined)
    return warn(context, `${target} already exists;\tnot overwritten`, `can't open '${target}': File exists`);
  const text = convert(context, word, original);
  if (text === undefined) return;
  const problem = yield* files.change(pathOf(context, target), { kind: "file", text });
  if (problem !== undefined) return reportError(context, `${target}: ${problem}`, `can't open '${target}': ${problem}`);
  const status = yield* files.status(pathOf(context, word), true);
  if (status !== undefined) yield* files.change(pathOf(context, target), { kind: "mode", mode: status.mode });
  const refusal = has("k") ? undefined : yield* files.change(pathOf(context, word), { kind: "removed" });
  if (refusal !== undefined) warn(context, `${word}: ${refusal}`, `can't remove file '${word}': ${refusal}`);
}

/** The name of the new file. Reports a name with the wrong suffix, and then returns undefined. */
function targetOf(context: FileToolContext, word: string): string | undefined {
  const [suffix] = SUFFIX.exec(word) ?? [];
  if (isUnpacking(context)) {
    if (suffix !== undefined) return word.replace(SUFFIX, suffix === ".tgz" ? ".tar" : "");
    warn(context, `${word}: unknown suffix -- ignored`, `${word}: unknown suffix - ignored`);
  } else {
    if (suffix === undefined || !context.isGnu || context.has("f")) return `${word}.gz`;
    context.stderr += `gzip: ${word} already has ${suffix} suffix -- unchanged\n`;
  }
  return undefined;
}

/** Reports data that cannot be unpacked, and then returns undefined. */
function convert(context: FileToolContext, word: string, text: string): string | undefined {
  const { given, has, isGnu, name } = context;
  if (!isUnpacking(context)) return gzipFile(text, Number(given.findLast(([option]) => /\d/.test(option))?.[0] ?? 6));
  const refuse = (gnu: string, busybox: string): undefined => {
    if (isGnu) context.stderr += "\n";
    reportError(context, `${word}: ${gnu}`, busybox);
    return undefined;
  };
  if (!text.startsWith(GZIP_MAGIC)) {
    if (isGnu && has("f") && (has("c") || word === "stdin")) return text;
    const busybox = name === "zcat" ? "no gzip/bzip2/xz magic" : "invalid magic";
    return refuse(text === "" ? "unexpected end of file" : "not in gzip format", busybox);
  }
  const bytes = gunzipFile(text, UNPACKED_BYTES_MAX);
  if (bytes === "too large") return refuse(TOO_LARGE, TOO_LARGE);
  return bytes === "invalid" ? refuse("unexpected end of file", "corrupted data") : textOfBytes(bytes);
}

/** GNU gzip exits with 2 after a warning. */
function warn(context: FileToolContext, gnu: string, busybox: string): void {
  if (context.isGnu) context.code ||= 2;
  reportError(context, gnu, busybox);
}
