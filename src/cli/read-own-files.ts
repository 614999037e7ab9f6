import { readdirSync, readFileSync, realpathSync, type Stats, statSync } from "node:fs";
import { basename, isAbsolute, join, relative, sep } from "node:path";
import { contentOf } from "../own-files/content.ts";
import { type Intake, type OwnFiles, RefusedFiles, startIntake } from "../own-files/own-files.ts";
import { isArchiveName, refuseLargeArchive, unpack } from "../own-files/unpack.ts";
import { InvalidInput } from "./invalid.ts";
import { readOrThrow } from "./submission/file-tree.ts";
import { cliText, ownFilesText } from "./text.ts";

/**
 * Reads a directory, a zip file, a chart archive or a single file. The paths of the result are relative to the directory or
 * archive, and a single file has its name. Throws `InvalidInput` beyond a limit, before a directory's first file is read.
 */
export function readOwnFiles(path: string): OwnFiles {
  const intake = startIntake(ownFilesText);
  const stats = readOrThrow(path, () => statSync(path));
  try {
    const files = stats.isDirectory() ? readDirectory(path, intake) : readFile(path, stats, intake);
    return { files: Object.fromEntries(files), skipped: intake.skipped() };
  } catch (error) {
    if (!(error instanceof RefusedFiles)) throw error;
    const isWhole = error.path === undefined || (stats.isFile() && error.path === basename(path));
    throw new InvalidInput(error.message, { file: isWhole ? path : join(path, error.path) });
  }
}

type Contents = readonly (readonly [string, string])[];

function readFile(path: string, stats: Stats, intake: Intake): Contents {
  if (!stats.isFile()) throw new InvalidInput(cliText.notPlainFile(), { file: path });
  const name = basename(path);
  const read = (): Uint8Array => readOrThrow(path, () => readFileSync(path));
  if (!isArchiveName(name)) return intake.admit(name, stats.size) ? [[name, contentOf(name, read())]] : [];
  refuseLargeArchive(name, stats.size, intake);
  return unpack(name, read(), intake);
}

function readDirectory(path: string, intake: Intake): Contents {
  const root = readOrThrow(path, () => realpathSync(path));
  const found: (readonly [name: string, source: string])[] = [];
  const visit = (directory: string, names: readonly string[], prefix: string, above: readonly string[]): void => {
    for (const entry of names.toSorted()) {
      const name = prefix + entry;
      const source = attempt(() => realpathSync(join(directory, entry)));
      const isInside = source !== undefined && isBelow(root, source) && !above.includes(source);
      const stats = isInside ? attempt(() => statSync(source)) : undefined;
      if (!intake.admit(name, stats?.isFile() === true ? stats.size : 0)) continue;
      if (!isInside) intake.skip(name, "link");
      else if (stats?.isFile() === true) found.push([name, source]);
      else if (stats?.isDirectory() === false) intake.skip(name, "special");
      else {
        const inner = attempt(() => readdirSync(source));
        if (inner === undefined) intake.skip(name, "unreadable");
        else visit(source, inner, `${name}/`, [...above, source]);
      }
    }
  };
  visit(
    root,
    readOrThrow(path, () => readdirSync(root)),
    "",
    [root],
  );
  return found.flatMap(([name, source]): Contents => {
    const bytes = attempt(() => readFileSync(source));
    if (bytes === undefined) intake.skip(name, "unreadable");
    return bytes === undefined ? [] : [[name, contentOf(name, bytes)]];
  });
}

function isBelow(root: string, path: string): boolean {
  const below = relative(root, path);
  return below.split(sep)[0] !== ".." && !isAbsolute(below);
}

function attempt<Value>(read: () => Value): Value | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}
