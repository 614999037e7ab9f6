// Selects the files that count as the answer to a stage. The page and the command line both use this, so they agree.
//
// A hidden file counts only if something refers to it, as a kustomization does to `.env`. The others belong to the
// learner's tools, and `kubectl apply -R` would refuse one such as `.sops.yaml`.
import { utf8 } from "@workbook/engine";
import type { Lab } from "../model/lab.ts";
import { ANSWER_FILES_MAX, type FileTexts, isToolFile, KUSTOMIZATION_NAMES } from "../model/project.ts";
import type { Note } from "../model/report.ts";
import { shortenToLine } from "./findings/notes.ts";

/** The largest file of a submission. */
export const FILE_BYTES_MAX: number = 1024 * 1024;

/** A learner's files, in the page, on a disk or in a zip file. The path of a directory ends with a slash. */
export interface FileSource {
  /** The paths of a directory's entries. */
  readonly list: (directory: string) => readonly string[];
  /** Undefined if it is not text, or is too large. */
  readonly read: (path: string) => string | undefined;
}

export interface AnswerFiles {
  /** Empty if there are too many. */
  readonly files: FileTexts;
  /** They name everything that was skipped. */
  readonly notes: readonly Note[];
}

/** The answer among files that are in memory. */
export function answerAmong(lab: Lab, files: FileTexts): AnswerFiles {
  const list = (directory: string): readonly string[] => {
    const below = Object.keys(files).filter((path) => path.startsWith(directory) && path !== directory);
    return [...new Set(below.map((path) => directory + path.slice(directory.length).replace(/\/.*/s, "/")))];
  };
  return selectAnswer(lab, { list, read: (path) => asDownloaded(files[path] ?? "") });
}

/** Opens no directory and reads no file that it skips by name. */
export function selectAnswer(lab: Lab, source: FileSource): AnswerFiles {
  const provided = lab.files.filter(({ isEditable }) => !isEditable).map(({ text }) => text);
  const referenced = new Set([".helmignore", ...[...lab.handIn, ...provided].flatMap(hiddenNamesIn)]);
  const isWanted = (name: string): boolean => !isToolFile(name) && (!name.startsWith(".") || referenced.has(name));
  const texts = new Map<string, string | undefined>();
  let wanted = lab.stage?.directories ?? [];
  let skipped: readonly string[] = [];
  while (wanted.length > 0) {
    for (const path of wanted.filter((entry) => !entry.endsWith("/"))) {
      const text = texts.size < ANSWER_FILES_MAX ? source.read(path) : undefined;
      texts.set(path, text);
      const names = text !== undefined && canReferToFiles(path) ? hiddenNamesIn(text) : [];
      for (const name of names) referenced.add(name);
    }
    // A file of this round may refer to one that an earlier round skipped.
    const found = [...skipped, ...wanted.filter((entry) => entry.endsWith("/")).flatMap((path) => source.list(path))];
    wanted = found.filter((path) => isWanted(nameOf(path)));
    skipped = found.filter((path) => !isWanted(nameOf(path)));
  }
  return answerOf(texts, skipped);
}

function answerOf(texts: ReadonlyMap<string, string | undefined>, skipped: readonly string[]): AnswerFiles {
  if (texts.size > ANSWER_FILES_MAX)
    return { files: {}, notes: [{ kind: "tooManyFiles", facts: { max: ANSWER_FILES_MAX, count: texts.size } }] };
  const files: Record<string, string> = {};
  const unreadable: string[] = [];
  for (const path of [...texts.keys()].toSorted()) {
    const text = texts.get(path);
    if (text === undefined) unreadable.push(path);
    else files[path] = text;
  }
  return { files, notes: [...noteOn("skippedFiles", skipped), ...noteOn("unreadableFiles", unreadable)] };
}

function noteOn(kind: Note["kind"], paths: readonly string[]): readonly Note[] {
  return paths.length === 0 ? [] : [{ kind, facts: { files: shortenToLine(paths.toSorted().join(", ")) } }];
}

function nameOf(path: string): string {
  return path.split("/").findLast((part) => part !== "") ?? "";
}

/** A kustomization, a script, or a chart's template or values. */
function canReferToFiles(path: string): boolean {
  return KUSTOMIZATION_NAMES.includes(nameOf(path)) || /\/templates\/|\/values[^/]*\.ya?ml$|\.sh$/.test(path);
}

function hiddenNamesIn(text: string): readonly string[] {
  const code = text.replaceAll(/(?<!\S)#.*/g, "");
  return code.split(/[\s"'`/=,:;()[\]{}]+/).filter((word) => word.startsWith("."));
}

/** The text that the command line would read from a download of this file. */
function asDownloaded(text: string): string | undefined {
  // A UTF-16 code unit takes at most three bytes, so most files need not be encoded.
  const isLarge = text.length * 3 > FILE_BYTES_MAX && utf8(text).length > FILE_BYTES_MAX;
  if (isLarge || text.includes("\0")) return undefined;
  return text
    .toWellFormed()
    .replace(/^\ufeff+/, "")
    .replaceAll(/\r\n?/g, "\n");
}
