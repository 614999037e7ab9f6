// Until a terminal's draft is saved or discarded, a copy of its files is in the hidden directory of the answer. A closed
// terminal or a killed process therefore loses nothing, and still changes no answer. The next session offers that copy.
import { randomUUID } from "node:crypto";
import { existsSync, lstatSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join, relative, sep } from "node:path";
import { DRAFT_PREFIX, removePath } from "../../disk/files.mjs";
import { shownPath } from "../invalid.ts";
import { printable, shellWord } from "../output/printable.ts";
import { type Changes, HIDDEN_DIRECTORY, writeHiddenFile } from "../play/hidden-directory.ts";
import { attempt } from "../read-own-files.ts";
import { programInvocation, type Terminal } from "../terminal.ts";
import { playText } from "../text.ts";

const UNSAVED = "unsaved";

/** An empty file with this ending stands for the deletion of the file without it. */
const DELETED = ".workbook-deleted";

export class UnsavedCopy {
  private readonly directory: string;
  private readonly name: string;
  private written: readonly string[] = [];

  /** The name begins with the id of its process, so that a second terminal leaves the copy of a running one alone. */
  constructor(directory: string, name = `${process.pid}-${randomUUID().slice(0, 8)}`) {
    this.directory = directory;
    this.name = name;
  }

  private get path(): string {
    return join(this.directory, HIDDEN_DIRECTORY, UNSAVED, this.name);
  }

  write(changes: Changes): void {
    const files = new Map(Object.entries(changes).map(([name, text]) => [text === null ? name + DELETED : name, text]));
    for (const [name, text] of files) writeHiddenFile(this.directory, join(UNSAVED, this.name, name), text ?? "");
    for (const name of this.written) if (!files.has(name)) removePath(join(this.path, name));
    this.written = [...files.keys()];
  }

  /** The copy may come with a learner's work, so it follows no link, and has no file that would be written through one. */
  read(): Changes {
    const files = readdirSync(this.path, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile() && !entry.name.startsWith(DRAFT_PREFIX))
      .map(({ parentPath, name }) => relative(this.path, join(parentPath, name)).replaceAll(sep, "/"))
      .filter((name) => !name.startsWith("."))
      .map((name) =>
        name.endsWith(DELETED)
          ? ([name.slice(0, -DELETED.length), null] as const)
          : ([name, readFileSync(join(this.path, name))] as const),
      );
    return Object.fromEntries(files.filter(([name]) => hasNoLink(this.directory, name)));
  }

  /** It also removes the directories that were there only for this copy. */
  remove(): void {
    if (!existsSync(this.path)) return;
    removePath(this.path);
    const all = dirname(this.path);
    if (readdirSync(all).length === 0) removePath(all);
    if (readdirSync(dirname(all)).join() === ".gitignore") removePath(dirname(all));
  }
}

function hasNoLink(directory: string, name: string): boolean {
  if (name === ".") return true;
  const entry = attempt(() => lstatSync(join(directory, name)));
  return entry?.isSymbolicLink() !== true && hasNoLink(directory, dirname(name));
}

/** The copies that ended sessions have left in the directory of an answer. */
export function abandonedCopies(directory: string): readonly UnsavedCopy[] {
  const all = join(HIDDEN_DIRECTORY, UNSAVED);
  if (!hasNoLink(directory, all)) return [];
  return (attempt(() => readdirSync(join(directory, all), { withFileTypes: true })) ?? [])
    .filter((entry) => entry.isDirectory() && !isAnotherProcess(Number.parseInt(entry.name, 10)))
    .map(({ name }) => new UnsavedCopy(directory, name));
}

function isAnotherProcess(id: number): boolean {
  // The signal 0 only asks whether the process exists.
  return id > 0 && id !== process.pid && attempt(() => process.kill(id, 0)) === true;
}

/** Says so if a closed terminal has left work in this directory that is not part of the answer. */
export function warnOfUnsavedWork(directory: string, terminal: Terminal): void {
  if (abandonedCopies(directory).length === 0) return;
  const command = `${programInvocation(terminal)} shell ${shellWord(shownPath(directory, terminal.workingDirectory))}`;
  terminal.error(`workbook: ${printable(playText.hasUnsavedWork({ command }))}\n`);
}
