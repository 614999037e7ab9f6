import { basename, dirname, resolve } from "node:path";
import { InvalidInput } from "../invalid.ts";
import { FILE_BYTES_MAX, FILES_MAX, FOLDERS_MAX } from "../limits.ts";
import { listed, messages } from "../text.ts";
import { contentsOf, diskDirectory, diskFile, isLitter, type TreeDirectory, type TreeFile } from "./file-tree.ts";
import { withoutUtf16Lines } from "./mixed-encoding.ts";

/** The file that says which lab a folder answers. */
export const MARKER = "workbook.yaml";
export const ANSWERS = "answers.yaml";
export const COMMANDS = "commands.sh";
export const TASK = "task.md";
export const HINTS = "hints.md";

/** The subdirectories in which a lab of the book may have editable files. */
const LAB_DIRECTORIES: readonly string[] = ["chart", "overlays"];

/** A submission as it lies on disk: text by file name, nothing understood yet. */
export interface Folder {
  /** As the user would type it. */
  readonly path: string;
  readonly files: Readonly<Record<string, string>>;
  /** Files that are not text or are too large, such as screenshots. They are an error only if the lab needs them. */
  readonly unreadable: ReadonlyMap<string, InvalidInput>;
}

/** The folder of that name. An empty name is a variable that somebody forgot to set, not the folder that he stands in. */
export function folderNamed(name: string, workingDirectory: string): string {
  if (name === "") throw new InvalidInput(messages.emptyName());
  return resolve(workingDirectory, name);
}

/** Reads the files of one folder, and of the subfolders that its commands mention or a lab may use. Links and devices are refused by name. */
export function readFolder(root: TreeDirectory): Folder {
  const { path } = root;
  const files = new Map<string, string>();
  const unreadable = new Map<string, InvalidInput>();
  const read = (directory: TreeDirectory, prefix: string): readonly (readonly [TreeDirectory, string])[] => {
    const entries = directory.list().filter((one) => (one.kind === "file" && one.isLink) || !isLitter(one.name));
    const own = entries.filter((entry) => entry.kind === "file");
    const count = files.size + unreadable.size + own.length;
    if (count > FILES_MAX) {
      throw new InvalidInput(messages.tooManyFiles({ max: FILES_MAX, count }), { file: path });
    }
    for (const file of own) {
      const text = textOrProblem(file, FILE_BYTES_MAX);
      if (typeof text === "string") files.set(prefix + file.name, text);
      else unreadable.set(prefix + file.name, text);
    }
    return entries.filter((entry) => entry.kind === "directory").map((one) => [one, `${prefix}${one.name}/`]);
  };
  const below = read(root, "");
  const script = [...files].flatMap(([name, text]) => (isMeant(name, COMMANDS) ? [text] : [])).join("\n");
  const words = new Set([...LAB_DIRECTORIES, ...script.split(/[\s"'=/]+/)]);
  const queue = below.filter(([{ name }]) => words.has(name));
  for (const [directory, prefix] of queue) {
    if (queue.length > FOLDERS_MAX)
      throw new InvalidInput(messages.tooManyDirectories({ max: FOLDERS_MAX }), { file: path });
    queue.push(...read(directory, prefix));
  }
  return { path, files: Object.fromEntries(files), unreadable };
}

/** One file as text. */
export function readText(path: string, bytesMax: number = FILE_BYTES_MAX): string {
  const text = textOrProblem(diskFile(path), bytesMax);
  if (typeof text !== "string") throw text;
  return text;
}

/** The text of a file, if it can be read. */
export function textIn(file: TreeFile): string | undefined {
  try {
    const text = textOrProblem(file, FILE_BYTES_MAX);
    return typeof text === "string" ? text : undefined;
  } catch (error) {
    if (error instanceof InvalidInput) return undefined;
    throw error;
  }
}

function textOrProblem(file: TreeFile, bytesMax: number): string | InvalidInput {
  const bytes = file.read(bytesMax);
  return bytes instanceof InvalidInput ? bytes : decode(file.path, bytes);
}

/** Text as editors save it: with or without a byte-order mark, in UTF-16 where the mark says so, with any line ends. */
function decode(path: string, stored: Buffer): string | InvalidInput {
  const encoding = encodingOf(stored);
  const bytes = encoding === "utf-8" ? withoutUtf16Lines(stored) : stored;
  if (bytes === undefined) return new InvalidInput(messages.binary({ number: stored.indexOf(0) + 1 }), { file: path });
  try {
    const text = new TextDecoder(encoding, { fatal: true, ignoreBOM: false }).decode(bytes);
    return text.replaceAll(/\r\n?/g, "\n");
  } catch {
    return withoutLegacyComments(path, new TextDecoder(encoding).decode(bytes));
  }
}

/** The code before a comment. A `#` inside quotes or inside a word starts none. */
const BEFORE_COMMENT = /^(?:[^#"'/]|"[^"]*"|'[^']*'|(?<=\S)[#/]|(?<!\S)\/(?!\/))*(?<!\S)(?=#|\/\/)/;

/** GBK, Shift JIS and Latin-1 agree with UTF-8 on ASCII, so such a file is readable if only its comments have other characters. */
function withoutLegacyComments(path: string, text: string): string | InvalidInput {
  const isGarbled = (line: string): boolean => line.includes("\ufffd");
  const lines = text
    .split(/\r\n?|\n/)
    .map((line) => (isGarbled(line) ? (BEFORE_COMMENT.exec(line.slice(0, COMMENT_COLUMN_MAX))?.[0] ?? line) : line));
  const line = lines.findIndex(isGarbled) + 1;
  if (line === 0) return lines.join("\n");
  return new InvalidInput(messages.notUtf8(), { file: path, line });
}

const COMMENT_COLUMN_MAX = 1000;

/** Source: Unicode Standard, 3.10: the first two bytes of UTF-16 with a mark. */
export function encodingOf([first, second]: Buffer): "utf-16le" | "utf-16be" | "utf-8" {
  if (first === 0xff && second === 0xfe) return "utf-16le";
  return first === 0xfe && second === 0xff ? "utf-16be" : "utf-8";
}

/** A file that a lab asks for, as it lies there. */
export interface Found {
  /** With its folder, for complaints. */
  readonly file: string;
  readonly text: string;
}

/** The file of that name, or else the only one that is meant by it: `app.yml`, `App.yaml`, `app.yaml.txt`, `app (1).yaml`. */
export function fileIn({ path, files, unreadable }: Folder, name: string): Found | undefined {
  const names = [...Object.keys(files), ...unreadable.keys()];
  const meant = names.filter((one) => isMeant(one, name));
  const [only = name, ...others] = names.includes(name) ? [name] : meant;
  if (others.length > 0) {
    throw new InvalidInput(messages.whichFile({ name, candidates: listed(meant) }), { file: path });
  }
  const problem = unreadable.get(only);
  if (problem !== undefined) throw problem;
  const text = files[only];
  return text === undefined ? undefined : { file: `${path}/${only}`, text };
}

/** Files with a similar name and other content beside the file of exactly this name, such as `app.yml` beside `app.yaml`. */
export function rivalsOf({ files }: Folder, name: string): readonly string[] {
  if (!Object.hasOwn(files, name)) return [];
  return Object.keys(files).filter((one) => isMeant(one, name) && files[one] !== files[name]);
}

export function isMeant(file: string, name: string): boolean {
  const plain = plainName(file);
  return plain === plainName(name) || plain.replace(RESUBMITTED, "") === plainName(name);
}

/** Canvas appends a number or a UUID to the name of a file that the learner has uploaded before. */
const RESUBMITTED = /-(?:\d{1,3}|[\da-f]{8}-[\da-f-]{27})$/;

/** Without what systems and browsers add to a name, and without the endings that a text may have. */
function plainName(name: string): string {
  return withoutCopySuffix(name.toLowerCase().replace(/(?:\.(?:ya?ml|sh|txt))+$/, ""));
}

/** `work` for `work (1)`, `work - Copy` and `work copy 2`, also as Windows writes them in some other languages. */
export function withoutCopySuffix(name: string): string {
  return name.replace(/(?: (?:- )?(?:copy|kopie|copie|copia|副本|コピー)(?: \d+)?)?(?: ?\(\d+\))?$/i, "");
}

/** The names of the directories directly under a path. Links and hidden directories are left out. */
export function subdirectoriesOf(path: string): readonly string[] {
  return contentsOf(diskDirectory(path)).flatMap(({ kind, name }) => (kind === "directory" ? [name] : []));
}

/** `probes/slow-starter` for a folder of that name. */
export function nameOf(path: string): string {
  return `${basename(dirname(path))}/${basename(path)}`;
}
