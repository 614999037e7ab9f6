// Reads what the reader has dropped or chosen. It has the code that unpacks archives, so load it on demand.
import { contentOf } from "../../runtime/own-files/content.ts";
import { chooseDrillFiles } from "../../kinds/drill/drill-files.ts";
import { HEAD_BYTES } from "../../runtime/own-files/limits.ts";
import {
  describeSkipped,
  type Intake,
  type Listed,
  RefusedFiles,
  startIntake,
} from "../../runtime/own-files/own-files.ts";
import { isArchiveName, refuseLargeArchive, unpack } from "../../runtime/own-files/unpack.ts";
import { ownFilesText } from "../../text/own-files.ts";
import type { Source } from "./sources.ts";

export type ReadSources =
  | {
      readonly kind: "read";
      /** A directory or an archive becomes one directory. */
      readonly files: Readonly<Record<string, string>>;
      /** The paths of the files that the drill left unread. */
      readonly unread?: readonly string[];
      /** Sentences. */
      readonly skipped: readonly string[];
    }
  | { readonly kind: "refused"; readonly message: string };

/** The playground copies every file, and the drill reads those that matter. */
export type Reader = "playground" | "drill";

interface Found extends Listed {
  readonly read: () => Promise<Uint8Array | undefined>;
  readonly head: () => Promise<Uint8Array | undefined>;
}

export async function readSources(sources: readonly Source[], reader: Reader = "playground"): Promise<ReadSources> {
  const intake = startIntake(ownFilesText, reader === "drill" ? "list" : "copy");
  try {
    const listed: (readonly (readonly [string, File])[])[] = [];
    for (const source of sources) listed.push(await list(source, intake));
    const opened: (readonly Found[])[] = [];
    for (const [path, file] of listed.flat()) opened.push(await open(path, file, intake));
    const found = opened.flat();
    const chosen = reader === "drill" ? await choose(found) : new Set(found);
    const contents: (readonly [string, string])[] = [];
    for (const { path, read } of chosen) {
      const bytes = await read();
      if (bytes === undefined) intake.skip(path, "unreadable");
      else contents.push([path, contentOf(path, bytes)]);
    }
    const unread = found.filter((file) => !chosen.has(file)).map(({ path }) => path);
    const skipped = describeSkipped(intake.skipped(), ownFilesText);
    return { kind: "read", files: Object.fromEntries(contents), skipped, ...(unread.length > 0 && { unread }) };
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
    for (const inner of batch)
      for (const file of await listEntry(inner, `${path}/${inner.name}`, intake)) listed.push(file);
  }
}

function fileOf(entry: FileSystemFileEntry): Promise<File> {
  return new Promise((resolve, reject) => entry.file(resolve, reject));
}

function nextBatch(reader: FileSystemDirectoryReader): Promise<readonly FileSystemEntry[]> {
  return new Promise((resolve, reject) => reader.readEntries(resolve, reject));
}

async function open(path: string, file: File, intake: Intake): Promise<readonly Found[]> {
  const read = (): Promise<Uint8Array | undefined> => bytesOf(file);
  if (!isToUnpack(path)) return [{ path, size: file.size, read, head: () => bytesOf(file.slice(0, HEAD_BYTES)) }];
  const bytes = await read();
  if (bytes === undefined) intake.skip(path, "unreadable");
  const entries = bytes === undefined ? [] : unpack(path, bytes, intake);
  const directory = directoryFor(path, entries);
  return entries.map((entry) => ({
    path: directory + entry.path,
    size: entry.size,
    read: () => Promise.resolve(entry.read()),
    head: () => Promise.resolve(entry.head()),
  }));
}

async function bytesOf(blob: Blob): Promise<Uint8Array | undefined> {
  const buffer = await blob.arrayBuffer().catch(() => undefined);
  return buffer && new Uint8Array(buffer);
}

/** An archive's files go into a directory with its name, unless they are in a single one already. */
function directoryFor(archive: string, entries: readonly Listed[]): string {
  const tops = new Set(entries.map(({ path }) => path.slice(0, path.indexOf("/") + 1)));
  return tops.size === 1 && !tops.has("") ? "" : `${archive.replace(/(?:\.tar)?\.\w+$/i, "") || "files"}/`;
}

async function choose(found: readonly Found[]): Promise<ReadonlySet<Found>> {
  const choosing = chooseDrillFiles(found, ownFilesText);
  let step = choosing.next();
  while (step.done !== true) step = choosing.next(await step.value.head());
  return step.value;
}
