// Unpacks a zip file or a tar archive in memory. Archives inside it, such as a chart's dependencies, stay packed.
import { parseTar, textOfBytes, utf8 } from "@workbook/engine";
import { Gunzip, Inflate } from "fflate";
import { ENTRIES_MAX, HEAD_BYTES, MIB, TOTAL_MIB_MAX } from "./limits.ts";
import { type Intake, type Readable, RefusedFiles } from "./own-files.ts";
import { readZipContent, readZipEntries, type ZipSource } from "./zip-format.ts";

export function isArchiveName(name: string): boolean {
  return /\.(?:zip|tgz|tar|tar\.gz)$/i.test(name);
}

/** The files and, for each of them, a header and its padding. */
const ARCHIVE_BYTES_MAX = TOTAL_MIB_MAX * MIB + ENTRIES_MAX * 1024;

/** Call it before reading an archive. */
export function refuseLargeArchive(name: string, size: number, { text: ownFilesText }: Intake): void {
  if (size > ARCHIVE_BYTES_MAX) throw new RefusedFiles(ownFilesText.fileTooLarge({ max: TOTAL_MIB_MAX }), name);
}

export function unpack(name: string, bytes: Uint8Array, intake: Intake): readonly Readable[] {
  return /\.zip$/i.test(name) ? unpackZip(name, bytes, intake) : unpackTar(name, bytes, intake);
}

function unpackZip(name: string, bytes: Uint8Array, intake: Intake): readonly Readable[] {
  const source: ZipSource = {
    size: bytes.length,
    slice: (start, length) => bytes.subarray(start, start + length),
    inflate: (packed, size) => decompress(new Inflate(), packed, size, () => new RangeError(name)),
  };
  const entries = readZipEntries(source, intake.text);
  if (typeof entries === "string") throw new RefusedFiles(entries, name);
  return entries
    .filter((entry) => !entry.name.endsWith("/"))
    .map((entry) => ({ entry, path: pathInside(name, entry.name, intake) }))
    .filter(({ entry, path }) => isWanted(path, entry, intake))
    .map(({ entry, path }) => {
      const read = (): Uint8Array => {
        const content = readZipContent(source, entry, intake.text);
        if (typeof content === "string") throw new RefusedFiles(content, path);
        return content;
      };
      return { path, size: entry.size, read, head: () => (entry.size <= HEAD_BYTES ? read() : undefined) };
    });
}

function unpackTar(name: string, bytes: Uint8Array, intake: Intake): readonly Readable[] {
  const { text: ownFilesText } = intake;
  const entries = parseTar(textOfBytes(withoutGzip(name, bytes, intake)));
  if (entries.length === 0) throw new RefusedFiles(ownFilesText.notTar(), name);
  return entries
    .filter(({ isDirectory }) => !isDirectory)
    .flatMap((entry): readonly Readable[] => {
      const path = pathInside(name, entry.name, intake);
      const content = Uint8Array.from(utf8(entry.text));
      const isLink = entry.target !== undefined;
      const file = { path, size: content.length, read: () => content, head: () => content.subarray(0, HEAD_BYTES) };
      return isWanted(path, { size: content.length, isLink }, intake) ? [file] : [];
    });
}

/** The content decides, because a browser may unpack a download and keep its name. */
function withoutGzip(name: string, bytes: Uint8Array, { text: ownFilesText }: Intake): Uint8Array {
  if (bytes[0] !== 0x1f || bytes[1] !== 0x8b) return bytes;
  const tooLarge = (): Error => new RefusedFiles(ownFilesText.tooLarge({ max: TOTAL_MIB_MAX }), name);
  try {
    return decompress(new Gunzip(), bytes, ARCHIVE_BYTES_MAX, tooLarge);
  } catch (error) {
    throw error instanceof RefusedFiles ? error : new RefusedFiles(ownFilesText.notTar(), name);
  }
}

/** Deflate expands a byte to at most 1,032, so a step overshoots the limit by at most 16 MiB. */
const STEP_BYTES = 16 * 1024;

function decompress(stream: Gunzip | Inflate, packed: Uint8Array, bytesMax: number, tooLarge: () => Error): Uint8Array {
  const chunks: Uint8Array[] = [];
  let size = 0;
  stream.ondata = (chunk): void => {
    chunks.push(chunk);
    size += chunk.length;
  };
  for (let at = 0; at < packed.length; at += STEP_BYTES) {
    stream.push(packed.subarray(at, at + STEP_BYTES), at + STEP_BYTES >= packed.length);
    if (size > bytesMax) throw tooLarge();
  }
  const bytes = new Uint8Array(size);
  let offset = 0;
  for (const chunk of chunks) {
    bytes.set(chunk, offset);
    offset += chunk.length;
  }
  return bytes;
}

function pathInside(archive: string, name: string, { text: ownFilesText }: Intake): string {
  const parts = name.split("/").filter((part) => part !== "" && part !== ".");
  if (parts.length === 0 || parts.includes("..")) throw new RefusedFiles(ownFilesText.leadsOutside({ name }), archive);
  return parts.join("/");
}

function isWanted(path: string, entry: { readonly size: number; readonly isLink: boolean }, intake: Intake): boolean {
  if (!intake.admit(path, entry.size)) return false;
  if (entry.isLink) intake.skip(path, "archivedLink");
  return !entry.isLink;
}
