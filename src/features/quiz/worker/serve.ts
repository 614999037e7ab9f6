// The worker's side of a quiz: it judges typed answers.
import { judgeTypedAnswer, type QuestionRun } from "@workbook/labs";
import type { JudgedAnswer } from "../../../runtime/protocol/quiz-run.ts";
import { drawAnswer } from "./draw-run.ts";

export function serveJudge(run: QuestionRun, answer: string): JudgedAnswer {
  const judged = judgeTypedAnswer(run, answer);
  // In the page, the learner can correct the character before the answer counts.
  if (judged.lookalike !== undefined) return { kind: "lookalike", lookalike: judged.lookalike };
  const drawing = run.picture === undefined ? undefined : drawAnswer(run, judged);
  return { ...judged.verdict, transcript: judged.transcript, shortfall: judged.shortfall, drawing };
}
