// The data of /questions/, from docs/questions.
import { globSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { labOf, type QuestionRun, titleOf, type Words } from "@workbook/labs";
import {
  DISPROOFS,
  type InterviewQuestion,
  type LinkedQuestion,
  type QuestionGroup,
} from "../../features/quiz/interview/interview-question.ts";
import { readYaml } from "../../translations/data.ts";
import type { Page } from "./book.ts";
import type { SimulatedFile } from "./fetched-files.ts";
import { addressOfLab } from "./placement.ts";
import { resultOf } from "./simulations.ts";

export function makeInterview(sourceDir: string, pages: readonly Page[], words: Words): readonly QuestionGroup[] {
  const groups = readFiles(sourceDir, "docs/questions").map(([id, group]) => ({
    ...(group as QuestionGroup<InterviewQuestion>),
    id,
  }));
  const all = groups.flatMap(({ questions }) => questions);
  const link = (question: InterviewQuestion): LinkedQuestion => {
    const { id, chapter, lab } = question;
    const page = pages.find((candidate) => candidate.id === chapter);
    if (page === undefined) throw new Error(`docs/questions: ${id}: there is no chapter ${chapter}`);
    if (labOf(lab) === undefined) throw new Error(`docs/questions: ${id}: there is no lab ${lab}`);
    return {
      ...question,
      number: all.indexOf(question) + 1,
      chapterTitle: page.title,
      chapterPath: page.path,
      labTitle: titleOf(lab, words),
      labPath: addressOfLab(pages, lab),
    };
  };
  return groups.map((group) => ({ ...group, questions: group.questions.map(link) }));
}

/** The run that disproves each wrong answer, with its question's id. */
export function readDisproofs(siteDir: string): readonly (readonly [id: string, run: QuestionRun])[] {
  return readFiles(siteDir, "docs/questions/runs").flatMap(([, runs]) =>
    Object.entries(runs as Record<string, QuestionRun>),
  );
}

export function disproofFiles(siteDir: string): readonly SimulatedFile[] {
  return readDisproofs(siteDir).map(([id, run]) => ({
    name: `run-${DISPROOFS}.${id}.json`,
    simulations: [{ kind: "question", run }],
    compute() {
      try {
        return [resultOf({ kind: "question", run })];
      } catch (error) {
        throw new Error(`docs/questions/runs: ${id}: ${String(error)}`, { cause: error });
      }
    },
  }));
}

function readFiles(root: string, directory: string): readonly (readonly [name: string, data: unknown])[] {
  const paths = globSync(`${directory}/*.yaml`, { cwd: root }).toSorted();
  return paths.map((path) => [basename(path, ".yaml"), readYaml(readFileSync(join(root, path), "utf8"), path)]);
}
