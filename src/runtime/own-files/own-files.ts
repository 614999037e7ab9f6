// A reader's own files, such as a directory of manifests or a chart, as the page and the command line bring them in.
import type { OwnFilesText } from "../../text/own-files.ts";
import { DEPTH_MAX, ENTRIES_MAX, FILE_MIB_MAX, LISTED_MAX, MIB, TOTAL_MIB_MAX } from "./limits.ts";

export interface OwnFiles {
  /** By relative path, with `/` between its parts. A binary file is held as `textOfBytes` gives it. */
  readonly files: Readonly<Record<string, string>>;
  readonly skipped: readonly Skipped[];
}

/** A file that has not been read yet. */
export interface Listed {
  readonly path: string;
  readonly size: number;
}

/** A file on a disk or in an archive. Either function gives undefined if it cannot be read. */
export interface Readable extends Listed {
  readonly read: () => Uint8Array | undefined;
  /** Its first `HEAD_BYTES`. */
  readonly head: () => Uint8Array | undefined;
}

export interface Skipped {
  readonly path: string;
  readonly reason: "ignored" | "link" | "archivedLink" | "special" | "unreadable";
}

/** Ends an import, of which nothing is then used. The message follows the name of the file. */
export class RefusedFiles extends Error {
  override readonly name = "RefusedFiles";
  /** Undefined if it is about the import as a whole. */
  readonly path: string | undefined;

  constructor(message: string, path?: string) {
    super(message);
    this.path = path;
  }
}

/** Version control, dependencies, what operating systems and our commands leave behind, and the credentials of real clusters. */
const IGNORED =
  /^(?:\.git|\.hg|\.svn|node_modules|__MACOSX|\.DS_Store|\._.*|Thumbs\.db|desktop\.ini|\.kube|\.workbook)$/i;

/** Counts the entries of an import before they are read, and throws `RefusedFiles` at the first one beyond a limit. */
export interface Intake {
  /** Whether the file or directory is wanted. A directory has the size 0. */
  readonly admit: (path: string, size: number) => boolean;
  readonly skip: (path: string, reason: Skipped["reason"]) => void;
  readonly skipped: () => readonly Skipped[];
  readonly text: OwnFilesText;
}

type Purpose = "copy" | "list";

const LIMITS = {
  copy: { entries: ENTRIES_MAX, fileMib: FILE_MIB_MAX, totalMib: TOTAL_MIB_MAX },
  list: { entries: LISTED_MAX, fileMib: Infinity, totalMib: Infinity },
};

/** Files that are only listed, so that some of them can be chosen, may have any size. */
export function startIntake(ownFilesText: OwnFilesText, purpose: Purpose = "copy"): Intake {
  const limits = LIMITS[purpose];
  const skipped = new Map<string, Skipped["reason"]>();
  let entries = 0;
  let bytes = 0;
  const admit = (path: string, size: number): boolean => {
    const parts = path.split("/");
    const ignoredAt = parts.findIndex((part) => IGNORED.test(part));
    if (ignoredAt >= 0) {
      skipped.set(parts.slice(0, ignoredAt + 1).join("/"), "ignored");
      return false;
    }
    entries += 1;
    bytes += size;
    if (parts.length > DEPTH_MAX + 1) throw new RefusedFiles(ownFilesText.tooDeep({ max: DEPTH_MAX }), path);
    if (size > limits.fileMib * MIB) throw new RefusedFiles(ownFilesText.fileTooLarge({ max: FILE_MIB_MAX }), path);
    if (entries > limits.entries) throw new RefusedFiles(ownFilesText.tooManyFiles({ max: limits.entries }));
    if (bytes > limits.totalMib * MIB) throw new RefusedFiles(ownFilesText.tooLarge({ max: TOTAL_MIB_MAX }));
    return true;
  };
  return {
    admit,
    skip: (path, reason) => void skipped.set(path, reason),
    skipped: () => [...skipped].map(([path, reason]) => ({ path, reason })),
    text: ownFilesText,
  };
}

const SKIPPED_LINES_MAX = 20;

/** A sentence for each of the first skipped files, and one for the rest. Those that the reader may miss come first. */
export function describeSkipped(skipped: readonly Skipped[], ownFilesText: OwnFilesText): readonly string[] {
  const lines = skipped
    .toSorted((a, b) => Number(a.reason === "ignored") - Number(b.reason === "ignored"))
    .slice(0, SKIPPED_LINES_MAX)
    .map(({ path, reason }) => ownFilesText[`skipped.${reason}`]({ path }));
  const count = skipped.length - lines.length;
  return count === 0 ? lines : [...lines, ownFilesText.moreSkipped({ count })];
}
