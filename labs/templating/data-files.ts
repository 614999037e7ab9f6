// Reads the data of generated labs. A file is parsed when it is first needed, and only once.
import type { Schema } from "../format/schema/json-schema.ts";
import type { LabProblem } from "../format/source.ts";
import { parseFile } from "../format/yaml-file.ts";
import type { Translation } from "../text/translation.ts";
import { templatingText } from "./text/catalog.ts";

export type DataDirectory = "incidents" | "exams";

/** The YAML and Markdown files of `labs/kinds/incidents` or `labs/kinds/exams`, by their path in it. */
export interface DataFiles {
  readonly directory: DataDirectory;
  readonly texts: Readonly<Record<string, string>>;
  /** The language of the files under `text`, and of everything that is generated from them. Absent for English. */
  readonly translation?: Translation;
}

/** `src/lab-files` provides this in Node.js, and `src/runtime/simulation/labs/generated-labs.ts` in the page. It returns the same value each time. */
export type DataSource = (directory: DataDirectory) => DataFiles;

const translationCache = new WeakMap<Translation, Map<DataFiles, DataFiles>>();

/** The same data with its texts in another language. */
export function translatedSource(source: DataSource, translation: Translation | undefined): DataSource {
  if (translation === undefined) return source;
  const cache = translationCache.get(translation) ?? new Map<DataFiles, DataFiles>();
  translationCache.set(translation, cache);
  return (directory) => {
    const english = source(directory);
    const files = cache.get(english) ?? translatedFiles(english, translation);
    cache.set(english, files);
    return files;
  };
}

function translatedFiles({ directory, texts }: DataFiles, translation: Translation): DataFiles {
  const entries = Object.entries(texts).map(
    ([file, text]) => [file, translation.files?.[`labs/kinds/${directory}/${file}`] ?? text] as const,
  );
  return { directory, texts: Object.fromEntries(entries), translation };
}

const parseCache = new WeakMap<DataFiles, Map<string, unknown>>();

/** Throws a `SyntaxError` with the file, line and cause of a mistake. The value still has its placeholders. */
export function readData<Value>(files: DataFiles, file: string, schema: Schema): Value {
  const cache = parseCache.get(files) ?? new Map<string, unknown>();
  parseCache.set(files, cache);
  if (cache.has(file)) return cache.get(file) as Value;
  const text = files.texts[file];
  if (text === undefined) throw dataError(files, { file, line: 1, column: 1, message: templatingText.fileMissing() });
  const result = parseFile<Value>({ file, text }, schema);
  if ("problem" in result) throw dataError(files, result.problem);
  cache.set(file, result.value);
  return result.value;
}

export function dataError({ directory }: DataFiles, { file, line, column, message }: LabProblem): SyntaxError {
  return new SyntaxError(`labs/kinds/${directory}/${file}:${line}:${column}: ${message}`);
}

/** A file such as `causes/007-wrong-port.yaml`. Its number is permanent, and the rest of its name may change. */
export interface NumberedFile {
  readonly number: number;
  readonly name: string;
  readonly file: string;
  /** Such as `causes/text/en/007-wrong-port.yaml`. */
  readonly textFile: string;
}

/** The numbered files of a subdirectory, in the order of their numbers. */
export function numberedFiles(files: DataFiles, subdirectory: string): readonly NumberedFile[] {
  const pattern = new RegExp(`^${subdirectory}/((\\d+)-([^/]+)\\.yaml)$`);
  const found = Object.keys(files.texts).flatMap((file) => {
    const [, base, number, name = ""] = pattern.exec(file) ?? [];
    return base === undefined
      ? []
      : [{ number: Number(number), name, file, textFile: `${subdirectory}/text/en/${base}` }];
  });
  const sorted = found.toSorted((a, b) => a.number - b.number);
  const duplicate = sorted.find(({ number }, index) => number === sorted[index - 1]?.number);
  if (duplicate !== undefined)
    throw dataError(files, { file: duplicate.file, line: 1, column: 1, message: templatingText.numberTaken() });
  return sorted;
}
