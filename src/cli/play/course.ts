// A course is what can be played in a learner's directory: its labs and quizzes, in playing order. A series is a row of
// small labs on one topic, and a subject is one of the book's nine series, such as `termination`. The terminal calls
// every lab a level, even one that is in no series.
//
// The directory may have a lock file, which says which exercises are required, and pins the version of each.
import { join } from "node:path";
import { chapterIdOf, type Lab, type Quiz } from "@workbook/labs";
import type { Exercise } from "../exercises/exercise.ts";
import type { Target } from "../collect/target.ts";
import type { SubmittedWork } from "../collect/work.ts";
import type { InvalidInput } from "../invalid.ts";
import { nameOnDisk } from "../input/submission-directory.ts";
import type { Pool } from "../threads/start-thread.ts";

/** The learner's answer to a lab, as read from its directory. */
export type Work = Extract<SubmittedWork, { readonly submission: unknown }>;

/** The learner's answers to a quiz, as read from its directory. */
export type QuizWork = Extract<SubmittedWork, { readonly quiz: unknown }>;

/** A lab of the course, with the directory (`path`) that has the learner's answer. */
export interface CourseLevel {
  /** The lab as it was assigned, with its title and the hash of its version. */
  readonly exercise: Exercise;
  readonly lab: Lab;
  readonly path: string;
  /** Reads the answer from disk. While the content is unchanged, it returns the same object. */
  readonly read: () => Work | InvalidInput;
  /** The learner's other copies of the answer, such as those in hand-ins. Any of them can solve the level. */
  readonly copies?: readonly CourseLevel[];
}

/** A quiz of the course, with the directory (`path`) that has the learner's answers. */
export interface CourseQuiz {
  readonly exercise: Exercise;
  readonly quiz: Quiz;
  readonly path: string;
  /** Reads the answers from disk. While the content is unchanged, it returns the same object. */
  readonly read: () => QuizWork | InvalidInput;
  readonly target: Target;
  /** The learner's other copies of the answers. For each question, the newest counts. */
  readonly copies?: readonly CourseQuiz[];
}

/** One thing to play: a level or a quiz. */
export type CoursePart = CourseLevel | CourseQuiz;

/** What can be played in a directory, and the settings of its lock file. */
export interface Course {
  /** The top directory. */
  readonly root: string;
  /** The labs that a grade requires. */
  readonly levels: readonly CourseLevel[];
  /** The quizzes that a grade requires. Empty for a command that ignores quizzes, such as `workbook hint`. */
  readonly quizzes: readonly CourseQuiz[];
  /** The ids of the required exercises that are in none of these lists, such as a project. */
  readonly unplayedIds: readonly string[];
  /** The level whose own directory the command line names, if any. Playing begins there. */
  readonly namedLevel: CourseLevel | undefined;
  readonly lockFile: string | undefined;
  /** The ids of the required exercises whose pins a grade refuses. */
  readonly outdatedPins: readonly string[];
  /** The subjects that the learner has chosen for this directory. Empty in a teacher's assignment. */
  readonly subjects: readonly string[];
  /** Whether the teacher has turned off the solutions, and the messages that would give an answer away. */
  readonly hidesAnswers: boolean;
  /** Set if a grade injects different faults for each learner. */
  readonly learner?: CourseLearner | undefined;
  /** The directory with the labs that are not from the book, such as a teacher's own. */
  readonly customLabsDirectory: string | undefined;
  /** Whether the learner named that directory with `--labs`, in which case later commands need the option too. */
  readonly wasLabsOptionGiven: boolean;
  /** Set if the learner's files are to be left as they are, as when a teacher looks into an answer. */
  readonly mustStayUnchanged?: boolean;
  /** That of the terminal. */
  readonly pool?: Pool | undefined;
}

export interface CourseLearner {
  readonly name: string;
  readonly scheduleSeed: number;
  /** The record of an incident or a paper, an earlier `workbook play`, or else the name of the directory. */
  readonly source: "record" | "play" | "directory";
}

export function isLevel(part: CoursePart): part is CourseLevel {
  return "lab" in part;
}

/** The path of one of a level's files, which the learner's editor may have renamed. */
export function fileOf({ path, lab }: CourseLevel, name: string): string {
  return join(path, nameOnDisk(path, name, lab));
}

/** Only a lab in a series has `level`, which holds its settings there, such as its number. */
export function isInSeries(lab: Lab): boolean {
  return lab.level !== undefined;
}

/** The command that a level of a series suggests to begin with, if any. */
export function suggestedCommandOf({ lab }: CourseLevel): string | undefined {
  return lab.level?.begin?.prompt;
}

/**
 * Whether the level opens straight in a shell, because it is answered with commands. A lab outside a series has a long
 * task to read first, so its shell opens only on request.
 */
export function isPlayedInShell({ lab }: CourseLevel): boolean {
  return lab.takesCommands === true && isInSeries(lab);
}

/**
 * The name of the group in which a level is listed: its series, as in `probes/series`, or else its chapter, as in
 * `probes`. A quiz joins its chapter's series.
 */
export function groupOf(part: CoursePart): string {
  if (!isLevel(part)) return seriesGroupOf(part.quiz.chapter);
  const series = part.lab.level?.series;
  return series === undefined ? chapterIdOf(part.lab.id) : seriesGroupOf(series);
}

/** The group of a chapter's series, such as `probes/series`. */
export function seriesGroupOf(chapter: string): string {
  return `${chapter}/series`;
}
