// The modules that take the place of `@workbook/labs/files` in a bundle, which cannot read the lab directories.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Plugin } from "rolldown";
import { languages } from "../translations/languages.ts";
import { readListedPages } from "./book-pages.ts";
import {
  BOOK,
  casesText,
  type ChapterFiles,
  chapterFiles,
  chapterIds,
  CHAPTERS,
  chapterText,
  COMPILER,
  QUESTIONS,
  ROOT,
  textIds,
} from "./chapters.ts";
import { DATA_DIRECTORIES, pathOfData, textsIn } from "./generated.ts";
import { translationOf } from "./translation.ts";

const ON_DISK = join(ROOT, "labs/files/on-disk.ts");
const BOOK_PAGES = join(import.meta.dirname, "book-pages.ts");
const TRANSLATION = join(import.meta.dirname, "translation.ts");
const IMPORT_LOADER = `import { loadPart } from ${JSON.stringify(join(ROOT, "src/runtime/simulation/parts.ts"))};`;

const literal = (value: unknown): string => `JSON.parse(${JSON.stringify(JSON.stringify(value))})`;

/** Statements that define `source` as the chapter's `ChapterSource`. */
function chapterSource({ definition, experiments, checks }: ChapterFiles): string {
  return [
    experiments === undefined ? "const code = {};" : `import * as code from ${JSON.stringify(experiments)};`,
    ...checks.map(([, file], index) => `import * as lab${index} from ${JSON.stringify(file)};`),
    `const labs = { ${checks.map(([lab], index) => `${JSON.stringify(lab)}: lab${index}`).join(", ")} };`,
    `const source = { definition: ${literal(definition)}, code, labs };`,
  ].join("\n");
}

/** A part for each directory's `DataFiles`. They are read again each time, because the development server keeps running. */
function dataParts(): Modules {
  return DATA_DIRECTORIES.map((directory) => [
    `data-${directory}`,
    `export default ${literal({ directory, texts: textsIn(pathOfData(directory)) })};`,
  ]);
}

/** The source of the command line's parts, which `indexModule` loads. */
export function commandLabParts(): Modules {
  const labs = chapterIds().flatMap((id) => textIds(id).labs);
  return [
    ...chapterIds().flatMap((id): Modules => [
      [`chapter-${id}`, `${chapterSource(chapterFiles(id))}\nexport default source;`],
      [`text-en-chapter-${id}`, `export default ${literal(chapterText(id))};`],
    ]),
    ["lab-cases", `export default ${literal(Object.fromEntries(labs.map((lab) => [lab, casesText(lab)])))};`],
    ...dataParts(),
  ];
}

function indexModule(): string {
  return `${IMPORT_LOADER}
const ids = ${literal(Object.fromEntries(chapterIds().map((id) => [id, textIds(id)])))};
export const chapterIds = () => Object.keys(ids);
export const textIds = (id) => ids[id];
export const chapterSource = (id) => loadPart("chapter-" + id).default;
export const chapterText = (id) => loadPart("text-en-chapter-" + id).default;
export const casesText = (lab) => loadPart("lab-cases").default[lab];
export const dataFiles = (directory) => loadPart("data-" + directory).default;`;
}

/** One file for each chapter, so that an English grade reads only the options of its own lab. */
function translationFiles(language: string): Modules {
  const { catalogs, files, chapters } = translationOf(language);
  const parts = Object.entries(chapters).map(([id, text]) => [`chapter-${id}`, text] as const);
  return [...Object.entries({ catalogs, files }), ...parts].map(([name, value]) => [
    `text-${language}-${name}.json`,
    JSON.stringify(value),
  ]);
}

/** Replaces `translation.ts`. It reads each of `translationFiles` when that is first used. */
function translationModule(): string {
  return `import { createRequire } from "node:module";
const read = createRequire(import.meta.url);
const lazy = (target, names, prefix) => names.reduce((own, name) =>
  Object.defineProperty(own, name, { enumerable: true, get: () => read(prefix + name + ".json") }), target);
export const translationOf = (language) => language === "en" ? { language, catalogs: {}, chapters: {}, files: {} } : lazy(
  { language, chapters: lazy({}, ${JSON.stringify(chapterIds())}, "./text-" + language + "-chapter-") },
  ["catalogs", "files"], "./text-" + language + "-");`;
}

export const labFilesPlugin: Plugin = {
  name: "lab-files",
  load: {
    filter: { id: /on-disk\.ts$|translation\.ts$|book-pages\.ts$/ },
    handler(id) {
      if (id === TRANSLATION) {
        for (const [fileName, source] of languages().flatMap(translationFiles))
          this.emitFile({ type: "asset", fileName, source });
        return { code: translationModule(), moduleType: "js" };
      }
      if (id === BOOK_PAGES)
        return { code: `export const readListedPages = () => ${literal(readListedPages())};`, moduleType: "js" };
      return id === ON_DISK ? indexModule() : null;
    },
  },
};

/** The source of the worker's parts for each chapter, each directory of data and each translation. */
export function labParts(): Modules {
  const builder = `import { buildChapter } from ${JSON.stringify(join(CHAPTERS, "../format/build-chapter.ts"))};`;
  const chapters = chapterIds().map(
    (id) =>
      [
        `chapter-${id}`,
        `${builder}\n${chapterSource(withoutQuiz(chapterFiles(id)))}\nexport default buildChapter(source);`,
      ] as const,
  );
  const quizzes = chapterIds()
    .map((id) => chapterFiles(id).definition.quiz)
    .map((quiz) => ({ ...quiz, items: quiz.items.filter(({ id }) => quiz.runs?.[id] !== undefined) }));
  return [
    ...chapters,
    ["data-quizzes", `export default ${literal(quizzes)};`],
    ...dataParts(),
    ...languages().flatMap(translationModules),
  ];
}

/** The worker runs no experiments, so it needs their file only for the models of misconceptions. */
function withoutQuiz({ definition, experiments, checks }: ChapterFiles): ChapterFiles {
  const hasModels = experiments !== undefined && readFileSync(experiments, "utf8").includes("export const models");
  return {
    definition: { ...definition, quiz: { chapter: definition.id, items: [] }, experiments: [] },
    experiments: hasModels ? experiments : undefined,
    checks,
  };
}

/** Replaces `@workbook/labs/files` and the list of chapters with modules that load the `labParts`. */
export const workerLabsPlugin: Plugin = {
  name: "worker-labs",
  load(id) {
    if (id === ON_DISK)
      return `${IMPORT_LOADER}
export * from ${JSON.stringify(join(ROOT, "labs/files/unavailable.ts"))};
export const dataFiles = (directory) => loadPart("data-" + directory).default;`;
    if (id !== join(CHAPTERS, "index.ts")) return null;
    return `${IMPORT_LOADER}
const ids = ${JSON.stringify(chapterIds())};
export const loadChapters = () => [];
export const quizOfChapter = (id) => loadPart("data-quizzes").default.find(({ chapter }) => chapter === id);
export const chapterOf = (id) => (ids.includes(id) ? loadPart("chapter-" + id).default : undefined);`;
  },
};

/** A replay needs only its captions. Incidents and exams need their files, and the sentences of the grader. */
function translationModules(language: string): Modules {
  const { catalogs, files } = translationOf(language);
  const only = (wanted: RegExp): object =>
    Object.fromEntries(Object.entries(catalogs).filter(([path]) => wanted.test(path)));
  const generated = {
    language,
    files,
    catalogs: only(/^docs\/exam|^labs\/(?:text|kinds\/exams|kinds\/incidents|templating)\//),
  };
  return [
    [`text-${language}-replays`, `export default ${literal({ language, catalogs: only(/^labs\/demonstrations\//) })};`],
    [`text-${language}-generated`, `export default ${literal(generated)};`],
  ];
}

type Modules = readonly (readonly [name: string, text: string])[];

/** Every file and directory whose change can change the result, as absolute paths. */
export function inputs(): readonly string[] {
  const below = (directory: string): readonly string[] =>
    readdirSync(directory, { recursive: true, encoding: "utf8" }).map((name) => join(directory, name));
  const translations = ["i18n", "src/translations", "static/class"].map((path) => join(ROOT, path));
  const directories = [CHAPTERS, BOOK, QUESTIONS, ...COMPILER, ...DATA_DIRECTORIES.map(pathOfData).filter(existsSync)];
  return [...directories, ...translations].flatMap((directory) => [directory, ...below(directory)]);
}
