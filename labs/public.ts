// What a program gets from `kube-workbook/labs`. docs/guide/install.md lists these values, so a change that breaks a
// program which uses one needs an upgrade step. A name that only the site or the command needs belongs in index.ts alone.

// The book's content.
export {
  type Chapter,
  chapterOf,
  chapters,
  type Check,
  type Item,
  type Lab,
  type LabFile,
  labOf,
  labs,
  type Prediction,
  type Quiz,
  quizOfChapter,
  quizzes,
} from "./index.ts";

// Grading.
export {
  type Answer,
  type Finding,
  grade,
  type GradeOptions,
  type ItemAnswer,
  type ItemFinding,
  judgeItem,
  pointsOf,
  type Report,
  starterOf,
  startOf,
  type Submission,
} from "./index.ts";

// Tasks and findings as text.
export { type Sentence, sentenceOf, storyOf, taskOf, titleOf } from "./index.ts";
