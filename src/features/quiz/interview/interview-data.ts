import data from "@generated/workbook/default/interview.json";
import { interviewVersionOf } from "../../../runtime/storage/work/interview-marks.ts";
import type { LinkedQuestion, QuestionGroup } from "./interview-question.ts";

export const interviewGroups = data as readonly QuestionGroup[];

/** By the id that the progress and the review use. */
export const interviewQuestions: ReadonlyMap<string, LinkedQuestion> = new Map(
  interviewGroups
    .flatMap(({ questions }) => questions)
    .map((question) => [interviewVersionOf(question.id).id, question]),
);
