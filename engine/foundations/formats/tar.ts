import { byteLength, pointBytes } from "../kernel/byte-length.ts";
import { byteCharacter, joinBytes, utf8 } from "./encoding/utf8.ts";

/** A file of an archive. */
export interface TarEntry {
  /** As it is written in the archive, without a leading `/`; a directory's name ends with one. */
  readonly name: string;
  readonly text: string;
  readonly isDirectory: boolean;
  /** The target of a symbolic link, whose `text` is empty. */
  readonly target?: string;
}

/**
 * Source: POSIX.1-1988 ustar, pax(1). Not modeled: owners.
 */
const BLOCK_BYTES = 512;
const NUL = "\0";

/** Builds an archive. Its length in UTF-8 bytes is a multiple of the block size. */
export function createTar(entries: readonly TarEntry[], modifiedSeconds: number): string {
  const blocksOf = (entry: TarEntry, kind: string): string => {
    const size = byteLength(entry.text);
    const padding = NUL.repeat((BLOCK_BYTES - (size % BLOCK_BYTES)) % BLOCK_BYTES);
    return headerOf(entry, kind, modifiedSeconds) + entry.text + padding;
  };
  const extension = (kind: "L" | "K", name = ""): string =>
    isLong(name) ? blocksOf({ name: "././@LongLink", text: name + NUL, isDirectory: false }, kind) : "";
  const blocks = entries.map((entry) => {
    const kind = entry.isDirectory ? "5" : entry.target === undefined ? "0" : "2";
    return extension("K", entry.target) + extension("L", entry.name) + blocksOf(entry, kind);
  });
  return blocks.join("") + NUL.repeat(2 * BLOCK_BYTES);
}

/** A name that does not fit its field goes into an entry of its own, as in GNU tar. */
function isLong(name: string): boolean {
  return byteLength(name) > 100;
}

function headerOf(entry: TarEntry, kind: string, modifiedSeconds: number): string {
  const { isDirectory } = entry;
  const [name = "", target = ""] = [entry.name, entry.target ?? ""].map((text) => (isLong(text) ? "long" : text));
  const size = byteLength(entry.text);
  // The fields before the checksum: name, mode, uid, gid, size and mtime.
  const head =
    padWithNul(name, 100) +
    octal(isDirectory ? 0o755 : 0o644, 8) +
    octal(0, 8) +
    octal(0, 8) +
    octal(isDirectory ? 0 : size, 12) +
    octal(modifiedSeconds, 12);
  // Never write a literal NUL before a digit in a template string: a minifier turns the two into an invalid octal
  // escape.
  // The fields after the checksum: type, link target, magic, version, user, group, device numbers and name prefix.
  const tail = `${kind}${padWithNul(target, 100)}${padWithNul("ustar", 6)}00${padWithNul("root", 32)}${padWithNul("root", 32)}${octal(0, 8)}${octal(0, 8)}${padWithNul("", 167)}`;
  const sum = utf8(`${head}        ${tail}`).reduce((total, byte) => total + byte, 0);
  return `${head}${sum.toString(8).padStart(6, "0")}${NUL} ${tail}`;
}

function padWithNul(text: string, bytes: number): string {
  return text + NUL.repeat(Math.max(0, bytes - byteLength(text)));
}

function octal(value: number, bytes: number): string {
  return `${value.toString(8).padStart(bytes - 1, "0")}${NUL}`;
}

/** The first two bytes of gzip, as a file holds them. */
export const GZIP_MAGIC = "\u001F\uDC8B";

export interface TarContents {
  readonly entries: readonly TarEntry[];
  /** The names of the devices, pipes and sparse files, which are not among the entries. */
  readonly specialFiles: readonly string[];
  /** Why the reading stopped before the end. */
  readonly damage?: "invalid" | "truncated";
}

/** Returns no entries for text that is no archive. */
export function parseTar(archive: string): readonly TarEntry[] {
  return readTar(archive).entries;
}

/** Reads the formats ustar, GNU and pax. A hard link becomes a copy. */
export function readTar(archive: string): TarContents {
  const entries: TarEntry[] = [];
  const specialFiles: string[] = [];
  const byName = new Map<string, TarEntry>();
  let extended: Extensions = {};
  let at = 0;
  while (at < archive.length && archive[at] !== NUL) {
    const [block, start] = takeBytes(archive, at, BLOCK_BYTES);
    const header = utf8(block).map(byteCharacter).join("");
    if (!isHeader(header)) return { entries, specialFiles, damage: "invalid" };
    const size = Number.parseInt(header.slice(124, 136), 8);
    const [text, end] = takeBytes(archive, start, size);
    if (end === archive.length && byteLength(text) < size) return { entries, specialFiles, damage: "truncated" };
    at = end + ((BLOCK_BYTES - (size % BLOCK_BYTES)) % BLOCK_BYTES);
    const kind = header[156] ?? "0";
    if ("LKxgV".includes(kind)) {
      extended = { ...extended, ...extensionsIn(kind, text) };
      continue;
    }
    const { path: name = nameIn(header), linkpath: target = fieldOf(header, 157, 257) } = extended;
    const entry =
      "GNU.sparse.size" in extended || "GNU.sparse.name" in extended
        ? undefined
        : entryOf(kind, { name, text, target }, byName);
    if (entry === undefined) specialFiles.push(extended["GNU.sparse.name"] ?? name);
    else entries.push(entry);
    if (entry !== undefined) byName.set(name, entry);
    extended = {};
  }
  return { entries, specialFiles };
}

/** The checksum is the sum of the header's bytes, with spaces in its own place. */
function isHeader(header: string): boolean {
  const bytes = utf8(`${header.slice(0, 148)}        ${header.slice(156)}`);
  const sum = bytes.reduce((total, byte) => total + byte, 0);
  return Number.parseInt(header.slice(148, 156), 8) === sum && Number.parseInt(header.slice(124, 136), 8) >= 0;
}

function entryOf(
  kind: string,
  { name, text, target }: Readonly<Record<"name" | "text" | "target", string>>,
  earlier: ReadonlyMap<string, TarEntry>,
): TarEntry | undefined {
  const link = { name, text: "", isDirectory: false, target };
  if (kind === "5" || kind === "D") return { name: name.replace(/\/?$/, "/"), text: "", isDirectory: true };
  if (kind === "2") return link;
  if (kind === "1") return { ...(earlier.get(target) ?? link), name };
  return ["0", "7", NUL].includes(kind) ? { name, text, isDirectory: name.endsWith("/") } : undefined;
}

/** GNU's format, whose magic ends with a space, has times where ustar has the prefix. */
function nameIn(header: string): string {
  const prefix = header[262] === " " ? "" : fieldOf(header, 345, 500);
  return prefix + (prefix === "" ? "" : "/") + fieldOf(header, 0, 100);
}

/** What extended headers say about the next entry, by the keywords of pax. */
type Extensions = Readonly<Partial<Record<string, string>>>;

function extensionsIn(kind: string, text: string): Extensions {
  if (kind === "L" || kind === "K") return { [kind === "L" ? "path" : "linkpath"]: text.split(NUL)[0] };
  const records = kind === "x" ? [...text.matchAll(/^\d+ ([\w.]+)=(.*)$/gm)] : [];
  return Object.fromEntries(records.map(([, key = "", value]) => [key, value]));
}

/** The header has one character for each byte. */
function fieldOf(header: string, from: number, to: number): string {
  return joinBytes(header.slice(from, to).split(NUL)[0]);
}

/** Reads `bytes` UTF-8 bytes from index `from`. Returns the text and the index after it. */
function takeBytes(text: string, from: number, bytes: number): readonly [string, number] {
  let remaining = bytes;
  let at = from;
  while (remaining > 0 && at < text.length) {
    const point = text.codePointAt(at) ?? 0;
    remaining -= pointBytes(point);
    at += point > 0xff_ff ? 2 : 1;
  }
  return [text.slice(from, at), at];
}
