// A learner who misses a question is sent to the section that has its answer.
import { quizzes } from "@workbook/labs";
import { expect, test } from "vitest";
import { readPages } from "../../src/tools/site-data/book.ts";
import { questionsIn } from "../../src/tools/site-data/placement.ts";
import { makeQuestionIndex } from "../../src/tools/site-data/question-index.ts";
import { top } from "../structure/tree.ts";

const pages = readPages(top);
const index = makeQuestionIndex(pages);
const placeOf = (id: string): string => `${index[id]?.section?.page}#${index[id]?.section?.anchor}`;

test.each([
  ["termination/helper-gone", "termination#sidecars-stop-last"],
  ["termination/sidecars", "termination#sidecars-stop-last"],
  // The chapter cites its claim first in an earlier section.
  ["certificates/new-address", "certificates#when-the-names-are-wrong"],
  // The chapter cites its claim only in the source notes, which are hidden.
  ["pod-creation/when-the-ip", "pod-creation#sandbox"],
  // Another chapter teaches it.
  ["configuration/read-write-once", "storage#who-can-use-it-at-the-same-time"],
  // The chapter's opening has the answer.
  ["install/managed", "install#"],
])("%s leads to %s", (id, place) => {
  expect(placeOf(id)).toBe(place);
});

test("every question that a chapter asks has a section", () => {
  const asked = pages.flatMap((page) => questionsIn(page, pages, quizzes));
  const ids = asked.map(({ chapter, item }) => `${chapter}/${item.id}`);
  expect(ids.filter((id) => index[id]?.section === undefined)).toEqual([]);
});

test("no question leads to a list of links or labs", () => {
  expect(Object.keys(index).filter((id) => /#(?:quiz|more-practice|further-reading)$/.test(placeOf(id)))).toEqual([]);
});

test("a section that has lost its heading is refused", () => {
  const renamed = pages.map((page) => ({ ...page, text: page.text.replace("#sidecars-stop-last */", "#helpers */") }));
  expect(() => makeQuestionIndex(renamed)).toThrow(/termination\/helper-gone.*sidecars-stop-last/);
});
