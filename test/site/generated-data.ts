// What the build generates for the pages, for `vi.mock("@generated/workbook/default/NAME.json", …)`.
import * as labs from "@workbook/labs";
import { makeBook, readPages } from "../../src/tools/site-data/book.ts";
import { makeCourse } from "../../src/tools/site-data/course-index.ts";
import { makeSubjects } from "../../src/tools/site-data/entrances.ts";
import { top } from "../structure/tree.ts";

const exercises = makeCourse(readPages(top), labs.words);
const hashes = labs.quizzes.flatMap(({ chapter, items }) =>
  items.map((item) => [`${chapter}/${item.id}`, labs.hashOf(item)]),
);

export const book = { default: makeBook(top, labs) };
export const course = { default: exercises };
export const subjects = { default: makeSubjects(exercises) };
export const questions = { default: Object.fromEntries(hashes) };
