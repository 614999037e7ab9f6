// The files that a user names for a command's output. An output replaces only an earlier one of its kind, never an input or a
// person's own file.
import {
  accessSync,
  type BigIntStats,
  closeSync,
  constants,
  fstatSync,
  mkdirSync,
  openSync,
  readFileSync,
  statSync,
} from "node:fs";
import { dirname, resolve } from "node:path";
import { isDescriptor } from "../../disk/files.ts";
import { InvalidInput } from "../invalid.ts";
import type { Terminal } from "../terminal.ts";
import { cliText } from "../text.ts";
import { recordChecksums } from "./checksums.ts";
import { isOwnReport, isReportForPrograms } from "./own-reports.ts";
import { withWriteError, writeWhole } from "./write-whole.ts";

export interface OutputKind {
  /** Whether a file with this text is an earlier output. */
  readonly isOwn: (text: string) => boolean;
  /** Whether the output is added to that file, instead of replacing it. */
  readonly append?: boolean;
  /** The error for any other file. */
  readonly refusal?: string;
}

/**
 * Returns a function that writes the file. Creates its directory and checks it now, so that a command fails before it does
 * its work. Without a `kind`, the output is a report.
 */
export function outputFile(name: string, terminal: Terminal, kind?: OutputKind): (text: string) => void {
  const file = resolve(terminal.workingDirectory, name);
  // A socket, which some programs give their children as a pipe, cannot be opened again by its name.
  if (STANDARD_OUTPUT.test(file)) return terminal.out;
  if (STANDARD_ERROR.test(file)) return terminal.error;
  const isShared = isSharedFile(file, terminal);
  const isOwn = kind?.isOwn ?? ((text: string): boolean => isOwnReport(file, text));
  const checkedText = (): string => {
    const earlier = withWriteError(file, () => textOfWritable(file));
    if (isShared || earlier.trim() === "" || isOwn(earlier)) return earlier;
    throw new InvalidInput(kind?.refusal ?? cliText.notEarlierOutput(), { file });
  };
  checkedText();
  return (text) => {
    const earlier = checkedText();
    const append = isShared || kind?.append === true;
    const needsChecksum =
      kind === undefined && !isShared && !isReportForPrograms(text) && identityOf(file) !== undefined;
    if (needsChecksum) recordChecksums(file, [earlier, text]);
    writeWhole(file, append && /[^\n]$/.test(earlier) ? `\n${text}` : text, { append });
  };
}

const STANDARD_OUTPUT = /^\/(?:dev\/stdout|(?:dev|proc\/self)\/fd\/1)$/;
const STANDARD_ERROR = /^\/(?:dev\/stderr|(?:dev|proc\/self)\/fd\/2)$/;

/** Each command of a step adds to these. Source: GitHub Docs, "Workflow commands for GitHub Actions", "Environment files". */
const GITHUB_FILES = ["GITHUB_STEP_SUMMARY", "GITHUB_OUTPUT", "GITHUB_ENV"];

/** Whether others write to the file too, so that an output is appended to it. */
function isSharedFile(file: string, { environment, workingDirectory }: Terminal): boolean {
  const names = GITHUB_FILES.flatMap((variable) => environment[variable] ?? []);
  return isDescriptor(file) || names.some((name) => resolve(workingDirectory, name) === file);
}

/** Throws unless the file can be written. It opens no pipe or device, whose reader would see the end of its input. */
function textOfWritable(file: string): string {
  const stats = statSync(file, { throwIfNoEntry: false });
  if (stats !== undefined && !stats.isFile() && !stats.isDirectory()) return "";
  if (stats === undefined) {
    checkDirectory(dirname(file));
    return "";
  }
  closeSync(openSync(file, "a"));
  return readFileSync(file, "utf8");
}

/** Creates a directory for outputs, and throws unless it can be written. */
export function checkDirectory(directory: string): void {
  mkdirSync(directory, { recursive: true });
  accessSync(directory, constants.W_OK);
}

/** Throws if an output is one of the inputs or another output, under any name. An input is a path or a file descriptor. */
export function refuseOverwriting(
  outputs: readonly string[],
  inputs: readonly (string | number)[],
  terminal: Terminal,
): void {
  const read = new Set(inputs.map(identityOf));
  const written = new Set<string>();
  for (const file of outputs.map((name) => resolve(terminal.workingDirectory, name))) {
    const identity = identityOf(file);
    if (identity === undefined) continue;
    if (read.has(identity)) throw new InvalidInput(cliText.overwritesInput(), { file });
    if (STANDARD_OUTPUT.test(file) || STANDARD_ERROR.test(file) || isSharedFile(file, terminal)) continue;
    if (written.has(identity)) throw new InvalidInput(cliText.writtenTwice(), { file });
    written.add(identity);
  }
}

/** The same for every link to a file. A pipe or a device has none, because writing to it destroys nothing. */
export function identityOf(file: string | number): string | undefined {
  let stats: BigIntStats;
  try {
    stats = typeof file === "number" ? fstatSync(file, { bigint: true }) : statSync(file, { bigint: true });
  } catch {
    return String(file);
  }
  return stats.isFile() ? `${stats.dev}:${stats.ino}` : undefined;
}
