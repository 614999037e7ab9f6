// Loads one lab without the code of the other chapters.
import { join } from "node:path";
import type { Lab } from "@workbook/labs";
import { buildChapter, type ChapterSource } from "../../labs/format/build-chapter.ts";
import { casesOf } from "../../labs/verify/cases.ts";
import type { Cases } from "../../labs/format/mistake.ts";
import { chapterFiles, chapterIds, chapterSource, ROOT } from "../../src/lab-files/chapters.ts";
import { labsIn } from "../../src/lab-files/page-tags.ts";
import { readContents, readPages } from "../../src/tools/site-data/book.ts";

export function labIds(): readonly string[] {
  return chapterIds()
    .flatMap((id) => chapterFiles(id).definition.labs.map((lab) => lab.id))
    .toSorted();
}

export function verdictsFileOf(id: string): string {
  return join(ROOT, "labs/chapters", id, "verdicts.txt");
}

export function loadLab(id: string): { readonly lab: Lab; readonly cases: Cases } {
  const { labs } = buildChapter(chapterSource(id.slice(0, id.indexOf("/"))) as ChapterSource);
  const lab = labs.find((candidate) => candidate.id === id);
  if (lab === undefined) throw new Error(`${id} has no lab.yaml.`);
  return { lab, cases: casesOf(lab) };
}

/** Whether a chapter of the book's first three parts offers the lab. */
export function isInFirstParts({ id }: Lab): boolean {
  const chapters = readContents(ROOT)
    .parts.slice(0, 3)
    .flatMap((part) => part.chapters);
  return readPages(ROOT)
    .filter((page) => chapters.some((chapter) => chapter.id === page.id))
    .some((page) => page.practice?.includes(id) === true || labsIn(page).some((lab) => lab.id === id));
}

export function isLastStage({ id, stage }: Lab): boolean {
  if (stage === undefined) return false;
  const { labs } = chapterFiles(id.slice(0, id.indexOf("/"))).definition;
  return !labs.some((lab) => lab.stage?.project === stage.project && lab.stage.number > stage.number);
}

/** The checks that a stage adds or amends, and those of the days that it amends. */
export function checksChangedBy({ id }: Lab): readonly string[] {
  const { spec, stage } = chapterFiles(id.slice(0, id.indexOf("/"))).definition.labs.find((lab) => lab.id === id)!;
  const name = stage?.names.at(-1);
  const days = stage?.days.filter(({ definedIn }) => definedIn === name).map((day) => day.id) ?? [];
  return spec.checks
    .filter((check) => stage?.definedIn[check.id] === name || days.includes(check.day ?? ""))
    .map((check) => check.id);
}
