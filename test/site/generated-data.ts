// What the build generates for the pages, for `vi.mock("@generated/workbook/default/NAME.json", …)`.
import * as labs from "@workbook/labs";
import { readGlossary } from "../../src/cards/glossary.ts";
import { makeCards } from "../../src/cards/lab-cards.ts";
import { storedHashesById } from "../../src/cards/stored-hashes.ts";
import { makeBook, readPages } from "../../src/tools/site-data/book.ts";
import { makeCourse } from "../../src/tools/site-data/course-index.ts";
import { makeSubjects } from "../../src/tools/site-data/entrances.ts";
import { listLevelRules } from "../../src/tools/site-data/level-rules.ts";
import { top } from "../structure/tree.ts";

const exercises = makeCourse(readPages(top), labs.words);

export const book = { default: makeBook(top, labs) };
export const course = { default: exercises };
export const subjects = { default: makeSubjects(exercises) };
export const questions = { default: storedHashesById(labs.quizzes) };

export async function loadRules() {
  return { default: listLevelRules(await makeCards(readGlossary(top))) };
}
