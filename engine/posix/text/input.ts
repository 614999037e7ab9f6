import { MISSING } from "../files/files.ts";
import { linesOf, type Look, type Reading, type TextCall } from "../tool.ts";

/** One operand's text, and the path as the caller wrote it; `-` is standard input. */
export interface Source {
  readonly path: string;
  readonly text: string;
}

export interface Input {
  readonly sources: readonly Source[];
  /** Complaints about what could not be read, a line each. */
  readonly stderr: string;
}

/** Reads the files named and, where a path is a directory, everything below it: `grep -r`. */
export function* inputsBelow(call: TextCall, paths: readonly string[]): Reading<Input> {
  const sources: Source[] = [];
  let stderr = "";
  const left = paths.length === 0 ? ["."] : [...paths];
  for (let path = left.shift(); path !== undefined; path = left.shift()) {
    const base = path.endsWith("/") ? path : `${path}/`;
    const look = yield path;
    if (look.kind === "file") sources.push({ path, text: look.text });
    else if (look.kind === "directory") left.unshift(...look.names.map((name) => base + name));
    else stderr += `${complaint(call, path, look)}\n`;
  }
  return { sources, stderr };
}

/** Reads the files named, or standard input where none is. */
export function* inputsOf(call: TextCall, paths: readonly string[]): Reading<Input> {
  const sources: Source[] = [];
  let stderr = "";
  for (const path of paths.length === 0 ? ["-"] : paths) {
    const look = yield path;
    if (look.kind === "file") sources.push({ path, text: look.text });
    else stderr += `${complaint(call, path, look)}\n`;
  }
  return { sources, stderr };
}

/** Tools that end at the first file that they cannot open, in the words of busybox' xfopen. */
const STRICT = ["cat", "sort", "uniq", "tail"];

/** Source of the words: GNU coreutils 9, grep 3, sed 4 and busybox 1.36 as they print them. */
function complaint(call: TextCall, path: string, look: Look): string {
  const text = wordsFor(call, path, look.kind === "directory");
  return look.kind === "missing" && look.reason !== undefined ? text.slice(0, -MISSING.length) + look.reason : text;
}

function wordsFor({ words, dialect }: TextCall, path: string, isDirectory: boolean): string {
  const [name = ""] = words;
  if (dialect === "busybox") {
    if (isDirectory) return `${name}: ${name === "grep" ? `${path}: Is a directory` : "read error: Is a directory"}`;
    return STRICT.includes(name)
      ? `${name}: can't open '${path}': No such file or directory`
      : `${name}: ${path}: No such file or directory`;
  }
  if (isDirectory) {
    if (name === "head" || name === "tail") return `${name}: error reading '${path}': Is a directory`;
    if (name === "sort") return `sort: read failed: ${path}: Is a directory`;
    return name === "sed" ? `sed: couldn't read ${path}: Is a directory` : `${name}: ${path}: Is a directory`;
  }
  if (name === "head" || name === "tail")
    return `${name}: cannot open '${path}' for reading: No such file or directory`;
  if (name === "sort") return `sort: cannot read: ${path}: No such file or directory`;
  return name === "sed"
    ? `sed: can't read ${path}: No such file or directory`
    : `${name}: ${path}: No such file or directory`;
}

/** All texts one after another. */
export function textOfAll({ sources }: Input): string {
  return sources.map((source) => source.text).join("");
}

/** The lines of all files. The end of a file also ends a line. */
export function linesOfAll({ sources }: Input): readonly string[] {
  return sources.flatMap((source) => linesOf(source.text));
}
