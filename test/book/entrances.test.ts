// The subjects and the contents of the source notes lead to things that exist.
import { labs, wordsFrom } from "@workbook/labs";
import { expect, test } from "vitest";
import { translationOf } from "../../src/lab-files/translation.ts";
import { readPages } from "../../src/tools/site-data/book.ts";
import { readClaims } from "../../src/tools/site-data/claims.ts";
import { makeEntrances } from "../../src/tools/site-data/entrances.ts";
import { makeInterview } from "../../src/tools/site-data/interview.ts";
import { linkLesson } from "../../src/tools/site-data/lessons.ts";
import { readHeadings } from "../../src/tools/site-data/note-headings.ts";
import { SUBJECTS } from "../../src/ui/contents/subjects.ts";
import { top } from "../structure/tree.ts";

const pages = readPages(top);
const words = wordsFrom(translationOf("en"));
const headings = readHeadings(top);

test("every topic of the notes has a heading, in the notes' order", () => {
  // An outline only announces the other topics.
  const claims = readClaims(top).claims.filter(({ topic }) => topic !== "outline");
  const listed = headings.map(({ claim }) => claim);
  const due = claims.filter(({ id, topic }, index) => topic !== claims[index - 1]?.topic || listed.includes(id));
  expect(listed).toEqual(due.map(({ id }) => id));
});

test("every heading has its section and its question", () => {
  const interview = makeInterview(top, { pages, english: pages }, words);
  expect(() => makeEntrances(top, { pages, interview, words, sourceDir: top })).not.toThrow();
});

test("a section is linked, and a missing one is refused", () => {
  const link = (section: string): string => linkLesson({ section, lab: "cni/plug-it-in" }, pages, words).section.url;
  expect(link("pod-creation#on-the-node")).toMatch(/\/pod-creation\/#on-the-node$/);
  expect(() => link("pod-creation#typo")).toThrow("no section pod-creation#typo");
  expect(() => link("typo#")).toThrow("no page");
});

test("every heading has an exercise that is offered", () => {
  const offered = new Set(labs.map(({ id }) => id));
  expect(headings.map(({ lab }) => lab).filter((id) => !offered.has(id))).toEqual([]);
});

test("every series is a subject", () => {
  expect(new Set(SUBJECTS)).toEqual(new Set(labs.flatMap(({ level }) => level?.series ?? [])));
});
