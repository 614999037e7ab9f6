// The worker's side of a quiz: it judges and completes typed answers.
import { judgeTypedAnswer, type QuestionRun, stageQuestion } from "@workbook/labs";
import { completionOf } from "../../../runtime/console/completion.ts";
import { vocabularyOf } from "../../../runtime/console/vocabulary.ts";
import type { Completion } from "../../../runtime/protocol/session.ts";
import type { JudgedAnswer } from "../../../runtime/protocol/quiz-run.ts";
import { drawAnswer } from "./draw-run.ts";

export function serveJudge(run: QuestionRun, answer: string): JudgedAnswer {
  const judged = judgeTypedAnswer(run, answer);
  // In the page, the learner can correct the character before the answer counts.
  if (judged.lookalike !== undefined) return { kind: "lookalike", lookalike: judged.lookalike };
  const drawing = run.picture === undefined ? undefined : drawAnswer(run, judged);
  return { ...judged.verdict, transcript: judged.transcript, shortfall: judged.shortfall, drawing };
}

export function completeAnswer(run: QuestionRun, text: string): Completion {
  return completionOf(text, text.length, vocabularyOf(stageQuestion(run).execution.world));
}
