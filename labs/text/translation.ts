import type { ItemWords } from "../model/quiz.ts";
import type { LabWords, MisconceptionWords } from "./words.ts";

type ByName<Value> = Readonly<Record<string, Value>>;

/**
 * The texts of one language, as plain data from `src/lab-files/translation.ts`. Whatever it lacks is shown in English. No function that
 * grades takes one: a report holds ids and facts, not sentences.
 */
export interface Translation {
  readonly language: string;
  /** By the path of the English catalog in the repository. */
  readonly catalogs: ByName<object>;
  readonly chapters?: ByName<ChapterText>;
  /** The text files of incidents, exam tasks and assignments, by the path of the English one. */
  readonly files?: ByName<string>;
}

/** A chapter's texts in one language. */
export interface ChapterText {
  readonly title: string;
  /** The interview question that its series of levels ends with. */
  readonly question?: string;
  /** The points of the answer to that question. */
  readonly answer?: readonly string[];
  readonly quiz: ByName<ItemWords>;
  /** By name in the file, and by id here. */
  readonly misconceptions: ByName<MisconceptionWords>;
  readonly labs: ByName<LabWords>;
}

export function catalogIn<Catalog>(
  translation: Pick<Translation, "catalogs"> | undefined,
  path: string,
  english: Catalog,
): Catalog {
  return (translation?.catalogs?.[path] ?? english) as Catalog;
}
