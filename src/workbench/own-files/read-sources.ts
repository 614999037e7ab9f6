// Reads what the reader has dropped or chosen. It has the code that unpacks archives, so load it on demand.
import { contentOf } from "../../own-files/content.ts";
import { describeSkipped, type Intake, RefusedFiles, startIntake } from "../../own-files/own-files.ts";
import { isArchiveName, refuseLargeArchive, unpack } from "../../own-files/unpack.ts";
import { ownFilesText } from "../../text/own-files.ts";
import type { Source } from "./sources.ts";

export type ReadSources =
  | {
      readonly kind: "read";
      /** A directory or an archive becomes one directory. */
      readonly files: Readonly<Record<string, string>>;
      /** Sentences. */
      readonly skipped: readonly string[];
    }
  | { readonly kind: "refused"; readonly message: string };

type Contents = readonly (readonly [path: string, content: string])[];

export async function readSources(sources: readonly Source[]): Promise<ReadSources> {
  const intake = startIntake(ownFilesText);
  try {
    const listed: (readonly [string, File])[] = [];
    for (const source of sources) listed.push(...(await list(source, intake)));
    const contents: Contents[] = [];
    for (const [path, file] of listed) contents.push(await read(path, file, intake));
    const skipped = describeSkipped(intake.skipped(), ownFilesText);
    return { kind: "read", files: Object.fromEntries(contents.flat()), skipped };
  } catch (error) {
    if (!(error instanceof RefusedFiles)) throw error;
    const { message: cause, path } = error;
    const message = path === undefined ? ownFilesText.refusedAll({ cause }) : ownFilesText.refused({ path, cause });
    return { kind: "refused", message };
  }
}

/** An archive inside a directory, such as a chart's dependency, stays packed. */
function isToUnpack(path: string): boolean {
  return !path.includes("/") && isArchiveName(path);
}

async function list(source: Source, intake: Intake): Promise<readonly (readonly [string, File])[]> {
  if (!(source instanceof File)) return await listEntry(source, source.name, intake);
  const path = source.webkitRelativePath || source.name;
  if (isToUnpack(path)) refuseLargeArchive(path, source.size, intake);
  return isToUnpack(path) || intake.admit(path, source.size) ? [[path, source]] : [];
}

async function listEntry(
  entry: FileSystemEntry,
  path: string,
  intake: Intake,
): Promise<readonly (readonly [string, File])[]> {
  const unreadable = (): void => intake.skip(path, "unreadable");
  if (entry.isFile) {
    const file = await fileOf(entry as FileSystemFileEntry).catch(unreadable);
    return file !== undefined && intake.admit(path, file.size) ? [[path, file]] : [];
  }
  if (!intake.admit(path, 0)) return [];
  const reader = (entry as FileSystemDirectoryEntry).createReader();
  const listed: (readonly [string, File])[] = [];
  // A browser returns a large directory in batches, and then an empty one.
  for (;;) {
    const batch = (await nextBatch(reader).catch(unreadable)) ?? [];
    if (batch.length === 0) return listed;
    for (const inner of batch) listed.push(...(await listEntry(inner, `${path}/${inner.name}`, intake)));
  }
}

function fileOf(entry: FileSystemFileEntry): Promise<File> {
  return new Promise((resolve, reject) => entry.file(resolve, reject));
}

function nextBatch(reader: FileSystemDirectoryReader): Promise<readonly FileSystemEntry[]> {
  return new Promise((resolve, reject) => reader.readEntries(resolve, reject));
}

async function read(path: string, file: File, intake: Intake): Promise<Contents> {
  const buffer = await file.arrayBuffer().catch(() => intake.skip(path, "unreadable"));
  if (buffer === undefined) return [];
  const bytes = new Uint8Array(buffer);
  return isToUnpack(path) ? inOneDirectory(path, unpack(path, bytes, intake)) : [[path, contentOf(path, bytes)]];
}

/** Puts an archive's files into a directory with its name, unless they are in a single one already. */
function inOneDirectory(archive: string, contents: Contents): Contents {
  const tops = new Set(contents.map(([path]) => path.slice(0, path.indexOf("/") + 1)));
  if (tops.size === 1 && !tops.has("")) return contents;
  const name = archive.replace(/(?:\.tar)?\.\w+$/i, "") || "files";
  return contents.map(([path, content]) => [`${name}/${path}`, content]);
}
