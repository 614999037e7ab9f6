import { parseArgs } from "node:util";
import { chapterIdOf, chapters, type Lab, labs, pointsOf, quizzes, titleOf } from "@workbook/labs";
import book from "../../../docs/book.json" with { type: "json" };
import { sumOfPoints } from "../assignment/weights.ts";
import { allWords } from "../custom-labs/loaded-labs.ts";
import { levelsNamed, seriesIdOf } from "../input/series-named.ts";
import { InvalidInput } from "../invalid.ts";
import { forPrograms } from "../language.ts";
import { labHash } from "../lock/lab-hash.ts";
import { EXIT, type Terminal } from "../terminal.ts";
import { cliText, joinList, playText } from "../text.ts";

/** `workbook list`: chapters, series, labs and quizzes, or the learner's progress in a directory. */
export async function list(args: readonly string[], terminal: Terminal): Promise<number> {
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: { json: { type: "boolean", default: false }, labs: { type: "string" } },
  });
  if (positionals.length > 0 || values.labs !== undefined) {
    if (values.json) throw new InvalidInput(playText.listWithoutJson());
    const [{ openCourse }, { printList }] = await Promise.all([
      import("../play/open-course.ts"),
      import("../play/print.ts"),
    ]);
    return await printList(openCourse(positionals, { ...values, playsQuizzes: true }, terminal), terminal);
  }
  terminal.out(values.json ? `${JSON.stringify(forPrograms(terminal, catalog), null, 2)}\n` : table());
  return EXIT.passed;
}

function catalog(): unknown {
  return {
    schema: "workbook.list/v1",
    chapters: chapters.map(({ id, number, claims }) => ({
      id,
      number,
      order: orderOf(id),
      title: titleOf(id, allWords()),
      claims,
    })),
    labs: labs.map((lab) => ({
      id: lab.id,
      chapter: chapterIdOf(lab.id),
      title: titleOf(lab.id, allWords()),
      points: pointsOf(lab),
      hash: labHash(lab),
    })),
    series: [...new Set(labs.flatMap((lab) => seriesIdOf(lab) ?? []))].map((id) => ({
      id,
      levels: levelsNamed(id).map((level) => level.id),
    })),
    quizzes: quizzes.map(({ chapter, items }) => ({ chapter, items: items.map(({ id, kind }) => ({ id, kind })) })),
  };
}

function table(): string {
  const lines = chapters
    .toSorted((left, right) => orderOf(left.id) - orderOf(right.id))
    .flatMap((chapter) => [
      `${orderOf(chapter.id)}  ${titleOf(chapter.id, allWords())}  (${chapter.id})`,
      ...seriesLines(`${chapter.id}/series`),
      ...chapter.labs.filter(({ level }) => level === undefined).map((lab) => labLine(lab)),
      ...(chapter.quiz.items.length === 0
        ? []
        : [`    ${"quiz".padEnd(36)} ${cliText.listedQuestions({ count: chapter.quiz.items.length })}`]),
    ]);
  return `${lines.join("\n")}\n`;
}

function seriesLines(id: string): readonly string[] {
  const levels = levelsNamed(id);
  if (levels.length === 0) return [];
  const points = cliText.listedPoints({ count: sumOfPoints(levels.map((lab) => pointsOf(lab))) });
  return [
    `    ${id.padEnd(36)} ${aligned(joinList([cliText.listedLevels({ count: levels.length }), points]))}`,
    ...levels.map((lab) => labLine(lab, "  ")),
  ];
}

function labLine(lab: Lab, indent: string = ""): string {
  const count = pointsOf(lab);
  // The singular is shorter in some languages.
  const points = aligned(cliText.listedPoints({ count })).padEnd(cliText.listedPoints({ count: 10 }).length);
  return `    ${(indent + lab.id).padEnd(36)} ${points}  ${titleOf(lab.id, allWords())}`;
}

/** Gives the number at the start of a text two columns. */
function aligned(text: string): string {
  return text.replace(/^\d\b/, " $&");
}

/** The position of a chapter in the reading order, from 1. Former chapters follow those of the book, and the outages come last. */
function orderOf(id: string): number {
  const chapters = book.parts.flatMap<{ readonly id: string; readonly number: number }>((part) => part.chapters);
  const entries = [...chapters, ...book.appendices, ...book.merged];
  const ids = entries.filter(({ number }) => number !== undefined).map((chapter) => chapter.id);
  return (ids.includes(id) ? ids.indexOf(id) : ids.length) + 1;
}
