// Incidents and exam tasks, which `labNamed` finds like the book's labs.
import {
  type DataSource,
  familyOf,
  generate,
  type Generated,
  type Materials,
  translatedSource,
  type Translation,
} from "@workbook/labs";
import curricula from "../../../docs/exam.json" with { type: "json" };
import { dataFiles } from "@workbook/labs/files";
import { translated, translation } from "../language.ts";

export const dataSource: DataSource = (directory) => dataSourceIn(translation())(directory);

function dataSourceIn(language: Translation | undefined): DataSource {
  return translatedSource(dataFiles as DataSource, language);
}

export const MATERIALS: Materials = {
  get exams() {
    return (translated<typeof curricula>("docs/exam.json") ?? curricula).exams;
  },
  source: dataSource,
};

const cache = new Map<string, ReturnType<typeof generate>>();

function generatedOrProblem(language: Translation | undefined, id: string): ReturnType<typeof generate> | undefined {
  if (familyOf(id) === undefined) return undefined;
  const key = `${language?.language} ${id}`;
  const result = cache.get(key) ?? generate(id, dataSourceIn(language));
  cache.set(key, result);
  return result;
}

export function generatedLabOf(id: string): Generated | undefined {
  return generatedLabIn(translation(), id);
}

/** For a grading thread, which has no language of its own. */
export function generatedLabIn(language: Translation | undefined, id: string): Generated | undefined {
  const result = generatedOrProblem(language, id);
  return result === undefined || "problem" in result ? undefined : result;
}

/** What is wrong with an id that begins like that of a generated lab. */
export function problemWithCode(id: string): string | undefined {
  const result = generatedOrProblem(translation(), id);
  return result !== undefined && "problem" in result ? result.problem : undefined;
}
