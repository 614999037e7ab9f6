// Every offered lab has a place in the book, and nothing recommends a retired one.
import { globSync, readFileSync } from "node:fs";
import { isRetired, labs, replacementOf, RETIRED_IDS, words } from "@workbook/labs";
import { expect, test } from "vitest";
import { anchorOf } from "../../src/runtime/protocol/card.ts";
import { readPages } from "../../src/tools/site-data/book.ts";
import { makeCourse } from "../../src/tools/site-data/course-index.ts";
import { linksOfLab } from "../../src/tools/site-data/lab-links.ts";
import { labsIn } from "../../src/lab-files/page-tags.ts";
import { pageOfLab } from "../../src/tools/site-data/placement.ts";
import { top } from "../structure/tree.ts";

const pages = readPages(top);

const course = makeCourse(pages, words);
const offered = course.labs.map(({ id }) => id);
const read = (path: string) => readFileSync(`${top}/${path}`, "utf8");
const linksOf = (id: string) => linksOfLab(id, course.labs, pages);

test("every offered lab is on a page, and pages have no other labs", () => {
  expect(offered.filter((id) => pageOfLab(pages, id) === undefined)).toEqual([]);
  expect(pages.flatMap(labsIn).filter(({ id }) => !offered.includes(id))).toEqual([]);
});

test("every retired lab is replaced by an offered lab or a current page, and no lab takes its id", () => {
  const known = new Set([...offered, ...pages.map(({ id }) => id)]);
  expect(RETIRED_IDS.filter((id) => !known.has(replacementOf(id)!))).toEqual([]);
  expect(offered.filter(isRetired)).toEqual([]);
});

test.each([
  // Readiness, although the lab was in the chapter on termination.
  ["termination/not-ready-yet", "probes/step-aside"],
  // Two containers and one port.
  ["pods/steal-the-port", "pods/call-the-baker"],
  // Routing by path.
  ["load-balancing/tea-or-teapot", "load-balancing/host-and-path"],
  // No lab practices this, so the chapter takes its place.
  ["pods/one-pod-or-two", "pods"],
])("the subject of the retired lab %s is taught in %s", (id, replacement) => {
  expect(replacementOf(id)).toBe(replacement);
});

// competencies.test.ts requires a lab for each objective of the exams.
test("the book, the manual, the exam map and the interview questions name no retired lab", () => {
  const paths = globSync(["README*.md", "docs/*.{json,yaml}", "docs/{book,guide,questions}/*.*"], { cwd: top });
  const names = new Set([...RETIRED_IDS, ...RETIRED_IDS.map(anchorOf)]);
  const namedIn = (path: string) =>
    read(path)
      .split(/[^\w/-]+/)
      .filter((word) => names.has(word));
  expect(paths.flatMap((path) => namedIn(path).map((name) => `${path}: ${name}`))).toEqual([]);
});

test.each(["README.md", "README.zh-Hans.md"])("%s gives the number of offered labs", (path) => {
  expect([...new Set(read(path).match(/\d+(?= labs| 个实验)/g))]).toEqual([String(offered.length)]);
});

test.each(["README.md", "README.zh-Hans.md"])("%s counts the labs that define faults or are stages", (readme) => {
  const definesFaults = (id: string) =>
    globSync(`labs/chapters/${id}/{lab.yaml,checks.ts}`, { cwd: top }).some((path) =>
      /^ {0,2}faults:/m.test(read(path)),
    );
  const { length } = labs.filter(({ id, stage }) => stage !== undefined || definesFaults(id));
  const [paragraph] = /^.*`faults`.*$/m.exec(read(readme)) ?? [];
  expect(paragraph?.match(/\d+/g)).toContain(String(length));
});

test.each([
  ["images/first-image", "images/one-tag-two-builds"],
  // A stage of the project is between these two.
  ["services/fix-a-service", "services/expose-an-app"],
  ["services/expose-an-app", "services/open-to-the-outside"],
  // This subject continues on a later page.
  ["helm/write-an-overlay", "helm/repair-a-chart"],
])("%s leads on to %s", (id, next) => {
  expect(linksOf(id).nextLab?.path).toBe(`${pageOfLab(pages, next)?.path}?lab=${next}#${anchorOf(next)}`);
});
