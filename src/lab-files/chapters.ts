// Finds the built-in chapters and labs by their directories, and compiles each chapter again when one of its files has changed.
import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { type CompiledChapter, parseChapter } from "@workbook/labs/format";
import { isUnwritable, writeAtomically } from "../disk/files.ts";
import { interviewTextsIn } from "./interview.ts";

export const ROOT: string = join(import.meta.dirname, "../..");
export const CHAPTERS: string = join(ROOT, "labs/chapters");
export const BOOK: string = join(ROOT, "docs/book");
export const QUESTIONS: string = join(ROOT, "docs/questions");
const CACHE = join(ROOT, ".cache/labs");

/** What decides how a chapter is compiled, beside its own files. */
export const COMPILER: readonly string[] = ["labs/format", "labs/model", "labs/text", "src/lab-files"].map((path) =>
  join(ROOT, path),
);

export function chapterIds(): readonly string[] {
  const directories = readdirSync(CHAPTERS, { withFileTypes: true }).filter((entry) => entry.isDirectory());
  return directories
    .map(({ name }) => name)
    .filter((id) => filesBelow(join(CHAPTERS, id)).length > 0)
    .toSorted();
}

export function chapterText(id: string): CompiledChapter["text"] {
  const paths = questionPaths();
  const read = (path: string): string => readFileSync(join(ROOT, path), "utf8");
  const interview = cached("en/interview", stampOf(ROOT, paths), () => interviewTextsIn(paths, read));
  return { ...compileChapter(id).text, ...interview[id] };
}

/** The files of interview questions, relative to the repository. */
export function questionPaths(): readonly string[] {
  return readdirSync(QUESTIONS)
    .filter((name) => /^\w.*\.yaml$/.test(name))
    .map((name) => `docs/questions/${name}`);
}

export function textIds(id: string): Readonly<Record<"labs" | "misconceptions", readonly string[]>> {
  const { labs, misconceptions } = compileChapter(id).text;
  return { labs: Object.keys(labs), misconceptions: Object.keys(misconceptions) };
}

export function casesText(lab: string): string | undefined {
  const file = join(CHAPTERS, lab, "cases.yaml");
  return existsSync(file) ? readFileSync(file, "utf8") : undefined;
}

/** A chapter's data, and the files with its code. */
export interface ChapterFiles {
  readonly definition: CompiledChapter["definition"];
  readonly experiments: string | undefined;
  readonly checks: readonly (readonly [lab: string, file: string])[];
}

export function chapterFiles(id: string): ChapterFiles {
  const { definition } = compileChapter(id);
  const rank = (lab: string): number => loadLabPositions().get(lab) ?? Number.MAX_SAFE_INTEGER;
  const labs = definition.labs.toSorted((a, b) => rank(a.id) - rank(b.id));
  const experiments = join(CHAPTERS, id, "experiments.ts");
  return {
    definition: { ...definition, labs },
    experiments: existsSync(experiments) ? experiments : undefined,
    checks: labs
      .map((lab) => [lab.id, join(CHAPTERS, lab.id, "checks.ts")] as const)
      .filter(([, file]) => existsSync(file)),
  };
}

export function chapterSource(id: string): unknown {
  const load = createRequire(import.meta.url);
  const { definition, experiments, checks } = chapterFiles(id);
  const labs = Object.fromEntries(checks.map(([lab, file]) => [lab, load(file) as unknown]));
  return { definition, labs, code: experiments === undefined ? {} : (load(experiments) as unknown) };
}

let labPositions: ReadonlyMap<string, number> | undefined;

/** The labs of a chapter are in the order in which the book shows them. */
function loadLabPositions(): ReadonlyMap<string, number> {
  labPositions ??= new Map(
    filesBelow(BOOK)
      .flatMap((file) => [...readFileSync(join(BOOK, file), "utf8").matchAll(/<Lab\s+id="([^"]+)"/g)])
      .map(([, lab = ""], index) => [lab, index]),
  );
  return labPositions;
}

/** Paths with forward slashes. Hidden files and editors' backups are left out. */
function filesBelow(directory: string, prefix: string = ""): readonly string[] {
  return readdirSync(directory, { withFileTypes: true })
    .filter(({ name }) => !/^[.#]|~$/.test(name))
    .flatMap((entry) =>
      entry.isDirectory() ? filesBelow(join(directory, entry.name), `${prefix}${entry.name}/`) : [prefix + entry.name],
    )
    .toSorted();
}

interface Cached {
  readonly stamp: string;
  readonly value: unknown;
}

const memoryCache = new Map<string, Cached>();
let compilerStamp: string | undefined;

/** Hashes the files' names, modification times and sizes, to detect changes. */
export function stampOf(directory: string, files: readonly string[] = filesBelow(directory)): string {
  const lines = files.map((file) => {
    const stats = statSync(join(directory, file), { throwIfNoEntry: false });
    return `${file} ${stats?.mtimeMs} ${stats?.size}`;
  });
  return createHash("sha256").update(lines.join("\n")).digest("hex");
}

function compileChapter(id: string): CompiledChapter {
  return cached(id, chapterStamp(id), () => parseChapter(id, readChapter(id)));
}

/** Compiles the texts of a chapter from other contents of its files. */
export function chapterTextFrom(id: string, files: Readonly<Record<string, string>>): CompiledChapter["text"] {
  return parseChapter(id, files).text;
}

function sourcesOf(id: string): readonly string[] {
  return filesBelow(join(CHAPTERS, id)).filter((file) => !/(?:^|\/)(?:cases\.yaml|verdicts\.txt)$/.test(file));
}

export function chapterStamp(id: string): string {
  return stampOf(join(CHAPTERS, id), sourcesOf(id));
}

export function readChapter(id: string): Readonly<Record<string, string>> {
  return Object.fromEntries(sourcesOf(id).map((file) => [file, readFileSync(join(CHAPTERS, id, file), "utf8")]));
}

/** The value that was stored under this name, unless the stamp of its inputs or the compiler has changed. */
export function cached<Value>(name: string, inputStamp: string, compute: () => Value): Value {
  compilerStamp ??= COMPILER.map((path) => stampOf(path)).join();
  const stamp = `${inputStamp},${compilerStamp}`;
  const file = join(CACHE, `${name}.json`);
  const stored = memoryCache.get(name) ?? readCached(file);
  const current = stored?.stamp === stamp ? stored : { stamp, value: compute() };
  if (current !== stored) writeCache(file, JSON.stringify(current));
  memoryCache.set(name, current);
  return current.value as Value;
}

function readCached(file: string): Cached | undefined {
  try {
    return JSON.parse(readFileSync(file, "utf8")) as Cached;
  } catch {
    return undefined; // Absent or damaged.
  }
}

/** In a read-only checkout, nothing is stored. */
export function writeCache(file: string, text: string): void {
  try {
    writeAtomically(file, text);
  } catch (error) {
    if (!isUnwritable(error)) throw error;
  }
}
