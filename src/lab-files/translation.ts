// Compiles the texts of the labs and of the command line in another language.
import { join } from "node:path";
import type { ChapterText, Translation } from "@workbook/labs";
import { readYaml, writeYaml } from "../translations/data.ts";
import { type Edition, openEdition } from "../translations/edition.ts";
import { findSources, sourceAt } from "../translations/sources.ts";
import {
  cached,
  chapterIds,
  chapterStamp,
  chapterTextFrom,
  questionPaths,
  readChapter,
  ROOT,
  stampOf,
} from "./chapters.ts";
import { type InterviewTexts, interviewTextsIn } from "./interview.ts";

/** Every catalog but those that only the site uses, the exams' curricula and the contents. */
const CATALOG_GROUPS =
  /^(?:grader\/|engine\/|cli\/|site\/(?:own-files|quiz-verdict|year-story|journey|time-lanes|vitals|vitals-task|level|loop|refusal|punctuation)$|competencies$|contents$)/;

/**
 * Each chapter is compiled when it is first read. Where a unit falls back to English, the task, question or explanation that it belongs to
 * ends with the edition's notice.
 */
export function translationOf(language: string): Required<Translation> {
  if (language === "en") return { language, catalogs: {}, chapters: {}, files: {} };
  const edition = openEdition(ROOT, language);
  const library = stampOf(join(ROOT, "src/translations"));
  const stampOfStores = (groups: readonly string[]): string =>
    library +
    stampOf(
      ROOT,
      [...new Set([...groups, "site/fallback"])].map((group) => `i18n/${language}/${group}.yaml`),
    );
  const all = findSources(ROOT);
  const localized = <Value>(name: string, groups: RegExp, read: (path: string) => Value): Record<string, Value> => {
    const sources = all.filter(({ group }) => groups.test(group));
    const paths = sources.map(({ path }) => path);
    const stamp = stampOf(ROOT, paths) + stampOfStores(sources.map(({ group }) => group));
    return cached(`${language}/${name}`, stamp, () => Object.fromEntries(paths.map((path) => [path, read(path)])));
  };
  const interview = (): InterviewTexts => {
    const paths = questionPaths();
    const stamp = stampOf(ROOT, paths) + stampOfStores(paths.flatMap((path) => sourceAt(path)?.group ?? []));
    return cached(`${language}/interview`, stamp, () => interviewTextsIn(paths, (path) => edition.localize(path).text));
  };
  const chapters: Record<string, ChapterText> = {};
  for (const id of chapterIds()) {
    const stamp = (): string => chapterStamp(id) + stampOfStores([`labs/${id}`, "contents"]);
    const get = (): ChapterText => ({
      ...cached(`${language}/chapters/${id}`, stamp(), () => chapterIn(edition, id)),
      ...interview()[id],
    });
    Object.defineProperty(chapters, id, { get, enumerable: true });
  }
  return {
    language,
    catalogs: localized("catalogs", CATALOG_GROUPS, (path) => JSON.parse(edition.localize(path).text) as object),
    chapters,
    files: localized("files", /^(?:incidents|exams|class)$/, (path) => generatedText(edition, path)),
  };
}

function chapterIn({ localize, notice }: Edition, id: string): ChapterText {
  const english = readChapter(id);
  const files = { ...english };
  const fallbacks: string[] = [];
  for (const file of Object.keys(files).filter((name) => sourceAt(`labs/chapters/${id}/${name}`) !== undefined)) {
    const localized = localize(`labs/chapters/${id}/${file}`);
    files[file] = localized.text.replace(`> ${notice}\n\n`, "");
    fallbacks.push(...localized.fallbacks);
  }
  const withNotice = (text: string, prefix: string): string =>
    fallbacks.some((key) => key.startsWith(prefix)) ? `${text.trimEnd()}\n\n${notice}` : text;
  const text = chapterTextFrom(id, files);
  const [before, after] = [english, files].map((texts) => readYaml(texts["quiz.yaml"] ?? "", id) as Tree);
  const quiz = Object.entries(text.quiz).map(([name, words]) => {
    const phrases = Object.fromEntries(changedStrings(before?.[name], after?.[name]));
    return [name, Object.assign({}, words, { stem: withNotice(words.stem, `quiz.${name}.`), phrases })] as const;
  });
  const labs = Object.entries(text.labs).map(
    ([lab, words]) =>
      [lab, Object.assign({}, words, { task: withNotice(words.task, `${lab.split("/")[1]}/`) })] as const,
  );
  return { ...text, quiz: Object.fromEntries(quiz), labs: Object.fromEntries(labs) };
}

type Tree = Readonly<Record<string, unknown>> | undefined;

/** The strings that differ between two values of the same structure. */
function changedStrings(before: unknown, after: unknown): readonly (readonly [string, string])[] {
  if (typeof before === "string") return before === after ? [] : [[before, String(after)]];
  return Object.entries(before ?? {}).flatMap(([key, part]) => changedStrings(part, (after as Tree)?.[key]));
}

function generatedText({ localize, notice }: Edition, path: string): string {
  const { text, fallbacks } = localize(path);
  if (fallbacks.length === 0 || path.endsWith(".md")) return text;
  const data = readYaml(text, path) as Readonly<Record<string, string>>;
  const field = ["task", "explanation", "description", "change"].find((name) => name in data) ?? "";
  return writeYaml({ ...data, [field]: `${data[field]?.trimEnd()}\n\n${notice}` });
}
