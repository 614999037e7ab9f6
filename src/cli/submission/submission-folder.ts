import { type Dirent, lstatSync, readdirSync, readFileSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { InvalidInput } from "../invalid.ts";
import { DEPTH_MAX, FILE_BYTES_MAX, FILES_MAX, FOLDERS_MAX } from "../limits.ts";
import { systemWords } from "../system-error.ts";

/** The file that says which lab a folder answers. */
export const MARKER = "workbook.yaml";
export const ANSWERS = "answers.yaml";
export const COMMANDS = "commands.sh";
export const TASK = "task.md";
export const HINTS = "hints.md";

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
  if (name === "") throw new InvalidInput("expected a folder, found an empty name");
  return resolve(workingDirectory, name);
}

/** Reads the files of one folder, and of the subfolders that its commands mention. Links and devices are refused by name. */
export function readFolder(path: string): Folder {
  const files = new Map<string, string>();
  const unreadable = new Map<string, InvalidInput>();
  const read = (directory: string): readonly string[] => {
    const entries = list(join(path, directory)).filter((one) => one.isSymbolicLink() || !one.name.startsWith("."));
    const names = entries.filter((entry) => !entry.isDirectory()).map(({ name }) => directory + name);
    const count = files.size + unreadable.size + names.length;
    if (count > FILES_MAX) {
      throw new InvalidInput(`a submission has at most ${FILES_MAX} files, this folder has ${count}`, { file: path });
    }
    for (const name of names) {
      const text = textOrProblem(join(path, name), FILE_BYTES_MAX);
      if (typeof text === "string") files.set(name, text);
      else unreadable.set(name, text);
    }
    return entries.filter(isWalked).map(({ name }) => `${directory}${name}/`);
  };
  const below = read("");
  const script = [...files].flatMap(([name, text]) => (isMeant(name, COMMANDS) ? [text] : [])).join("\n");
  const words = new Set(script.split(/[\s"'=/]+/));
  const queue = below.filter((directory) => words.has(directory.slice(0, -1)));
  for (const directory of queue) {
    if (queue.length > FOLDERS_MAX) throw new InvalidInput(`more than ${FOLDERS_MAX} folders`, { file: path });
    queue.push(...read(directory));
  }
  return { path, files: Object.fromEntries(files), unreadable };
}

function list(path: string): readonly Dirent[] {
  try {
    const entries = readdirSync(path, { withFileTypes: true });
    return entries.toSorted((one, other) => (one.name < other.name ? -1 : 1));
  } catch (error) {
    throw new InvalidInput(`cannot read the folder: ${systemWords(error)}`, { file: path });
  }
}

/** One file as text. */
export function readText(path: string, bytesMax: number = FILE_BYTES_MAX): string {
  const text = textOrProblem(path, bytesMax);
  if (typeof text !== "string") throw text;
  return text;
}

/** Throws for anything but a plain file. Returns the problem if the file's content cannot be used. */
function textOrProblem(path: string, bytesMax: number): string | InvalidInput {
  const stat = orRefuse(path, (file) => lstatSync(file));
  if (stat.isSymbolicLink()) throw new InvalidInput("is a link; a submission holds plain files only", { file: path });
  if (!stat.isFile()) throw new InvalidInput("is not a plain file", { file: path });
  if (stat.nlink > 1)
    throw new InvalidInput("is a hard link; a submission holds files of its own only", { file: path });
  if (stat.size > bytesMax) {
    return new InvalidInput(`has ${stat.size} bytes; at most ${bytesMax} are read`, { file: path });
  }
  return decode(
    path,
    orRefuse(path, (file) => readFileSync(file)),
  );
}

function orRefuse<Read>(path: string, read: (path: string) => Read): Read {
  try {
    return read(path);
  } catch (error) {
    throw new InvalidInput(`cannot be read: ${systemWords(error)}`, { file: path });
  }
}

/** Text as editors save it: with or without a byte-order mark, in UTF-16 where the mark says so, with any line ends. */
function decode(path: string, bytes: Buffer): string | InvalidInput {
  const encoding = encodingOf(bytes);
  const zero = encoding === "utf-8" ? bytes.indexOf(0) : -1;
  if (zero >= 0) return new InvalidInput(`is binary: byte ${zero + 1} is zero`, { file: path });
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
  return new InvalidInput("is not UTF-8 text; save it again with the encoding UTF-8", { file: path, line });
}

const COMMENT_COLUMN_MAX = 1000;

/** Source: Unicode Standard, 3.10: the first two bytes of UTF-16 with a mark. */
function encodingOf([first, second]: Buffer): "utf-16le" | "utf-16be" | "utf-8" {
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
    throw new InvalidInput(`expected ${name}; which of these is it: ${meant.join(", ")}?`, { file: path });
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

function isMeant(file: string, name: string): boolean {
  return plainName(file) === plainName(name);
}

/** Without what systems and browsers add to a name, and without the endings that a text may have. */
function plainName(name: string): string {
  return name
    .toLowerCase()
    .replace(/(?:\.(?:ya?ml|sh|txt))+$/, "")
    .replace(/ ?\(\d+\)$| - copy$| copy$/, "");
}

/**
 * The submission folders below a path: those with a marker, or whose last two names are those of a lab. One that cannot be opened is among them, so that it
 * is told with the others.
 */
export function findFolders(
  root: string,
  isLab: (id: string) => boolean,
  depthMax: number = DEPTH_MAX,
): readonly string[] {
  const found: string[] = [];
  let queue: readonly { readonly path: string; readonly depth: number }[] = [{ path: root, depth: 0 }];
  for (let opened = 0; queue.length > 0; opened++) {
    const [next, ...others] = queue;
    if (next === undefined) break;
    if (opened >= FOLDERS_MAX)
      throw new InvalidInput(`more than ${FOLDERS_MAX} folders; name a smaller one`, { file: root });
    const entries = next.path === root ? list(root) : listIfReadable(next.path);
    if (entries === undefined || isSubmission(next.path, entries, isLab)) found.push(next.path);
    const below = next.depth < depthMax ? (entries ?? []).filter(isWalked) : [];
    queue = [...others, ...below.map((entry) => ({ path: join(next.path, entry.name), depth: next.depth + 1 }))];
  }
  return found;
}

/** The names of the directories directly under a path. Links and hidden directories are left out. */
export function subdirectoriesOf(path: string): readonly string[] {
  return list(path)
    .filter(isWalked)
    .map(({ name }) => name);
}

function listIfReadable(path: string): readonly Dirent[] | undefined {
  try {
    return list(path);
  } catch {
    return undefined;
  }
}

function isWalked(entry: Dirent): boolean {
  return entry.isDirectory() && !entry.name.startsWith(".") && entry.name !== "node_modules";
}

function isSubmission(path: string, entries: readonly Dirent[], isLab: (id: string) => boolean): boolean {
  if (entries.some((entry) => isMeant(entry.name, MARKER))) return true;
  // Where the lab itself is written, as in `labs/` of the project, nobody answers it.
  if (!isLab(nameOf(path)) || entries.some((entry) => ["lab.ts", "lab.yaml"].includes(entry.name))) return false;
  return entries.some((entry) => /\.(?:ya?ml|sh|ts)$/i.test(entry.name));
}

/** `probes/slow-starter` for a folder of that name. */
export function nameOf(path: string): string {
  return `${basename(dirname(path))}/${basename(path)}`;
}
