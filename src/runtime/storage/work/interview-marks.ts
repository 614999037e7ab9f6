// "I knew it" and "Again" are stored like answers to a quiz question, so they are scheduled, merged and exported alike.
import { historyOf, type Progress } from "../progress.ts";
import { type QuestionVersion, storedAnswers, withAnswer } from "./quiz-progress.ts";

export type InterviewMark = "knew" | "again";

/** The hash is constant, because there is no answer key whose change would invalidate a mark. */
export function interviewVersionOf(question: string): QuestionVersion {
  return { id: `interview/${question}`, hash: "self-marked" };
}

export function withInterviewMark(progress: Progress, question: string, mark: InterviewMark, at: number): Progress {
  return withAnswer(progress, interviewVersionOf(question), { at, isRight: mark === "knew", wasSure: false }, "review");
}

/** The latest mark. It comes from the history, because a merged `isRight` is true if either copy's was. */
export function interviewMarkOf(progress: Progress, question: string): InterviewMark | undefined {
  const stored = storedAnswers(progress, interviewVersionOf(question));
  if (stored === undefined) return undefined;
  return historyOf(stored).at(-1)?.isRight === true ? "knew" : "again";
}
