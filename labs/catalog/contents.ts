// Importing one of these builds every lab. Code that a grade loads uses `labOf` and `chapterOf` instead.
import type { Chapter } from "../model/chapter.ts";
import type { Experiment } from "../model/experiment.ts";
import type { Lab } from "../model/lab.ts";
import type { Misconception } from "../model/misconception.ts";
import type { Quiz } from "../model/quiz.ts";
import { loadChapters } from "../chapters/index.ts";
import { experimentsOfRuns } from "../kinds/quiz/run-experiments.ts";

export const chapters: readonly Chapter[] = loadChapters();

/** The contents of all chapters, in the order of the book. */
export const labs: readonly Lab[] = chapters.flatMap((chapter) => chapter.labs);
export const quizzes: readonly Quiz[] = chapters.map(({ quiz }) => quiz).filter(({ items }) => items.length > 0);
export const misconceptions: readonly Misconception[] = chapters.flatMap((chapter) => chapter.misconceptions);
export const experiments: Readonly<Record<string, Experiment>> = Object.fromEntries([
  ...quizzes.flatMap(experimentsOfRuns),
  ...chapters.flatMap((chapter) => Object.entries(chapter.experiments)),
]);
