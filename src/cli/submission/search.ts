// Finds the submissions in a learner's directory. A marker is the `workbook.yaml` that names a submission's lab.
import { FILE_BYTES_MAX } from "@workbook/labs";
import { InvalidInput } from "../invalid.ts";
import { DEPTH_MAX, DIRECTORIES_MAX, UNPACKED_MIB_MAX } from "../limits.ts";
import { cliText } from "../text.ts";
import { archiveDirectory, isArchive } from "./archive.ts";
import { contentsOf, linkError, type TreeDirectory, type TreeEntry, type TreeFile } from "./file-tree.ts";
import { isVariantOf, MARKER, labIdFromPath } from "./submission-directory.ts";

/** What a learner's directory contains. */
export interface SearchResult {
  /** Directories with a marker, or whose last two names are those of a lab. One that cannot be opened is among them, so that it is reported. */
  readonly submissions: readonly TreeDirectory[];
  /** The other directories that have files. */
  readonly loose: readonly LooseFiles[];
  /** Archives and links that may hide work. */
  readonly unread: readonly InvalidInput[];
}

export interface LooseFiles {
  readonly directory: TreeDirectory;
  readonly files: readonly TreeFile[];
}

export interface SearchOptions {
  readonly isLab: (id: string) => boolean;
  /** Whether the markers among these files name one lab. */
  readonly namesOneLab: (markers: readonly TreeFile[]) => boolean;
  readonly directoriesMax?: number;
}

/** The files of an assignment that hold no answer. */
const NO_ANSWER = /^(?:readme\.md|task\.md|hints\.md|workbook\.lock\.json|grade\.sh)$/i;

/** Searches a directory and the zip files in it, nearest first. */
export function search(root: TreeDirectory, options: SearchOptions): SearchResult {
  const { directoriesMax = DIRECTORIES_MAX } = options;
  const found = { submissions: [] as TreeDirectory[], loose: [] as LooseFiles[], unread: [] as InvalidInput[] };
  const queue = [{ directory: root, depth: 0, isInside: false }];
  let bytes = 0;
  for (const { directory, depth, isInside } of queue) {
    const entries = contentsOrProblem(directory);
    if (entries instanceof InvalidInput) {
      if (directory === root) throw entries;
      if (directory.isPacked === true) found.unread.push(entries);
      else found.submissions.push(directory);
      continue;
    }
    bytes += entries.reduce((sum, entry) => sum + bytesToUnpack(entry), 0);
    const role = roleOf(directory, entries, options);
    const files = entries.filter((entry) => entry.kind === "file").filter((file) => !isArchive(file));
    if (role === "submission") found.submissions.push(directory);
    else if (role === "loose" && !isInside) {
      found.unread.push(...files.filter(({ isLink }) => isLink).map(({ path }) => linkError(path)));
      found.loose.push({ directory, files: files.filter(({ name, isLink }) => !isLink && !NO_ANSWER.test(name)) });
    }
    for (const child of depth <= DEPTH_MAX ? entries.flatMap(asDirectory) : [])
      queue.push({ directory: child, depth: depth + 1, isInside: isInside || role !== "loose" });
    enforceLimits(root, queue.length > directoriesMax, bytes);
  }
  return { ...found, loose: found.loose.filter(({ files }) => files.length > 0) };
}

function enforceLimits({ path: file }: TreeDirectory, hasTooManyFolders: boolean, bytes: number): void {
  if (hasTooManyFolders) throw new InvalidInput(cliText.directoryTooLarge({ max: DIRECTORIES_MAX }), { file });
  if (bytes > UNPACKED_MIB_MAX * 2 ** 20)
    throw new InvalidInput(cliText.unpacksTooLarge({ max: UNPACKED_MIB_MAX }), { file });
}

/** A directory or an archive as a list of one, and any other file as an empty list. */
export function asDirectory(entry: TreeEntry): readonly TreeDirectory[] {
  if (entry.kind === "directory") return [entry];
  return isArchive(entry) ? [archiveDirectory(entry)] : [];
}

export function contentsOrProblem(directory: TreeDirectory): readonly TreeEntry[] | InvalidInput {
  try {
    return contentsOf(directory);
  } catch (error) {
    if (error instanceof InvalidInput) return error;
    throw error;
  }
}

/** A large file is never unpacked, unless it is a zip file. */
function bytesToUnpack(entry: TreeEntry): number {
  const size = entry.kind === "file" ? (entry.packed?.size ?? 0) : 0;
  return size <= FILE_BYTES_MAX || /\.zip$/i.test(entry.name) ? size : 0;
}

export function roleOf(
  { path, isUpload }: TreeDirectory,
  entries: readonly TreeEntry[],
  { isLab, namesOneLab }: SearchOptions,
): "submission" | "source of a lab" | "loose" {
  const files = entries.filter((entry) => entry.kind === "file");
  const markers = files.filter(({ name }) => isVariantOf(name, MARKER));
  if (isUpload === true || (markers.length > 1 && !namesOneLab(markers))) return "loose";
  if (markers.length > 0) return "submission";
  if (files.some(({ name }) => ["lab.ts", "lab.yaml"].includes(name))) return "source of a lab";
  return isLab(labIdFromPath(path)) && files.some(({ name }) => /\.(?:ya?ml|sh|ts)$/i.test(name))
    ? "submission"
    : "loose";
}
