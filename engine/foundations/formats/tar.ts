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
 * Source: POSIX.1-1988 ustar, pax(1). Not modeled: owners, and writing names that are not ASCII or exceed 100 bytes.
 */
const BLOCK_BYTES = 512;
const NUL = "\0";

/** Builds an archive. Its length in UTF-8 bytes is a multiple of the block size. */
export function createTar(entries: readonly TarEntry[], modifiedSeconds: number): string {
  const blocks = entries.map((entry) => {
    const size = byteLength(entry.text);
    return (
      headerOf(entry, size, modifiedSeconds) +
      entry.text +
      NUL.repeat((BLOCK_BYTES - (size % BLOCK_BYTES)) % BLOCK_BYTES)
    );
  });
  return blocks.join("") + NUL.repeat(2 * BLOCK_BYTES);
}

function headerOf(entry: TarEntry, size: number, modifiedSeconds: number): string {
  const { isDirectory, name, target } = entry;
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
  const kind = target === undefined ? "0" : "2";
  // The fields after the checksum: type, link target, magic, version, user, group, device numbers and name prefix.
  const tail = `${isDirectory ? "5" : kind}${padWithNul(target ?? "", 100)}${padWithNul("ustar", 6)}00${padWithNul("root", 32)}${padWithNul("root", 32)}${octal(0, 8)}${octal(0, 8)}${padWithNul("", 167)}`;
  const sum = [...`${head}        ${tail}`].reduce((total, character) => total + (character.codePointAt(0) ?? 0), 0);
  return `${head}${sum.toString(8).padStart(6, "0")}${NUL} ${tail}`;
}

function padWithNul(text: string, bytes: number): string {
  return text + NUL.repeat(Math.max(0, bytes - byteLength(text)));
}

function octal(value: number, bytes: number): string {
  return `${value.toString(8).padStart(bytes - 1, "0")}${NUL}`;
}

/** Parses an archive, with the long names of GNU tar and pax. Returns no entries for other text. A hard link becomes a copy. */
export function parseTar(archive: string): readonly TarEntry[] {
  const entries: TarEntry[] = [];
  let longName: string | undefined;
  let at = 0;
  while (at + BLOCK_BYTES <= archive.length && archive[at] !== NUL) {
    const [block, start] = takeBytes(archive, at, BLOCK_BYTES);
    const header = utf8(block).map(byteCharacter).join("");
    const size = Number.parseInt(header.slice(124, 136), 8);
    if (!(size >= 0)) return entries;
    const [text, end] = takeBytes(archive, start, size);
    const kind = header[156] ?? "0";
    const name = longName ?? nameIn(header);
    const target = fieldOf(header, 157, 257);
    if (kind === "5") entries.push({ name: name.replace(/\/?$/, "/"), text: "", isDirectory: true });
    else if (kind === "2") entries.push({ name, text: "", isDirectory: false, target });
    else if (kind === "1") entries.push(copyOf(entries, target, name));
    else if (kind === "0" || kind === NUL) entries.push({ name, text, isDirectory: false });
    if (kind !== "K") longName = longNameIn(kind, text);
    at = end + ((BLOCK_BYTES - (size % BLOCK_BYTES)) % BLOCK_BYTES);
  }
  return entries;
}

function nameIn(header: string): string {
  const prefix = fieldOf(header, 345, 500);
  return prefix + (prefix === "" ? "" : "/") + fieldOf(header, 0, 100);
}

/** The name that an extended header gives to the next entry. */
function longNameIn(kind: string, text: string): string | undefined {
  if (kind === "L") return text.split(NUL)[0];
  return kind === "x" ? /^\d+ path=(.*)$/m.exec(text)?.[1] : undefined;
}

function copyOf(entries: readonly TarEntry[], target: string, name: string): TarEntry {
  return { ...(entries.findLast((entry) => entry.name === target) ?? { text: "", isDirectory: false, target }), name };
}

/** The header has one character for each byte. */
function fieldOf(header: string, from: number, to: number): string {
  return joinBytes(header.slice(from, to).split(NUL)[0] ?? "");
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
