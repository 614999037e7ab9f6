// Grades a quiz that is played in a terminal, with the functions that `workbook grade` uses, and caches whether it is
// solved. `work` is the learner's answers. An answer that is a command or a repaired file is run in a simulated
// cluster.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { ENGINE_VERSION } from "@workbook/engine";
import { resultOf } from "../../grade/entry-result.ts";
import type { GradedCheck } from "../../results/grade-document.ts";
import { judgeQuizzes } from "../../grade/judge-quizzes.ts";
import { answerKey, digestOf } from "../../collect/work.ts";
import { InvalidInput } from "../../invalid.ts";
import type { QuotedCommand, TaskOutcome } from "../../threads/task.ts";
import type { Course, CourseQuiz, QuizWork } from "../course.ts";
import { HIDDEN_DIRECTORY, writeHiddenFile } from "../../output/hidden-directory.ts";
import type { PartStatus } from "../progress.ts";
import { countedWorkOf } from "./counted-work.ts";

/** The result for one question, with what the screen needs to explain it. */
export interface QuizCheck extends GradedCheck {
  /** The command that the learner typed, and the last one with which the question then tested the cluster. */
  readonly commands: readonly QuotedCommand[];
  /** Whether the check's `observed` value was read from the cluster, and so is not in those commands' output. */
  readonly readsCluster: boolean;
}

/** The results of the commands and files that this process has run, so that each new answer costs only its own run. */
const knownRuns = new Map<string, TaskOutcome>();
/** Whether each version of the answers that this process has graded is entirely correct. */
const solvedByWork = new Map<string, boolean>();

/** Grades all answers, and returns one check for each question, in the quiz's order. */
export async function gradeQuiz(course: Course, { path }: CourseQuiz, work: QuizWork): Promise<readonly QuizCheck[]> {
  // `judgeQuizzes` runs the answers of a whole class, with one entry for each learner. Here there is a single entry.
  const entry = { learner: "", path, work };
  const runsByEntry = await judgeQuizzes(
    [entry],
    { outcomes: knownRuns, threads: 1, cpuSeconds: undefined },
    course.pool,
  );
  const runsByQuestion = runsByEntry.get(entry);
  // `resultOf` serves labs too, and takes their grade here.
  const labGrade = undefined;
  const [result] = resultOf(entry, labGrade, course.hidesAnswers, runsByQuestion);
  cacheResult(course, work, { isSolved: result?.passed === true });
  return (result?.checks ?? []).map((check) => withRun(check, runsByQuestion?.get(check.id)));
}

function cacheResult(course: Course, work: QuizWork, { isSolved }: { readonly isSolved: boolean }): void {
  solvedByWork.set(cacheFileOf(work), isSolved);
  try {
    if (isSolved) writeHiddenFile(course.root, cacheFileOf(work), "");
  } catch {
    // A read-only directory is graded each time.
  }
}

/** Adds what the answer's run in a cluster showed, if it had one. */
function withRun(check: GradedCheck, run: TaskOutcome | undefined): QuizCheck {
  if (run?.kind !== "judged") return { ...check, commands: [], readsCluster: false };
  const { own: learnersCommand, later: testCommand, shortfall: wrongValueInCluster } = run;
  const commands = [learnersCommand, testCommand].filter((command) => command !== undefined);
  return { ...check, commands, readsCluster: wrongValueInCluster !== undefined };
}

/** Grades a quiz if its status is unknown. One with a blank or unreadable answer is unsolved without a grade. */
export async function gradeFilledQuiz(course: Course, quiz: CourseQuiz): Promise<void> {
  const work = countedWorkOf(quiz);
  if (!(work instanceof InvalidInput) && statusOfQuiz(course, quiz) === "unknown") await gradeQuiz(course, quiz, work);
}

/** The status from the file and the cache, without grading. `tried` is unsolved, and `unknown` not graded yet. */
export function statusOfQuiz(course: Course, quiz: CourseQuiz): PartStatus {
  const work = countedWorkOf(quiz);
  if (work instanceof InvalidInput) return "tried";
  if (!work.isAttempted) return "untouched";
  const hasUnreadableAnswer = (work.unreadableAnswers ?? []).length > 0;
  const hasBlankAnswer = work.quiz.items.some(({ id }) => !work.answers.has(id));
  if (hasUnreadableAnswer || hasBlankAnswer) return "tried";
  const isSolved = solvedByWork.get(cacheFileOf(work));
  if (isSolved !== undefined) return isSolved ? "solved" : "tried";
  return existsSync(join(course.root, HIDDEN_DIRECTORY, cacheFileOf(work))) ? "solved" : "unknown";
}

/** The name of the cache file whose existence says that these answers are all correct. */
function cacheFileOf(work: QuizWork): string {
  return `verdicts/${digestOf([ENGINE_VERSION, work.exercise.hash, answerKey(work)]).slice(0, 32)}.solved`;
}
