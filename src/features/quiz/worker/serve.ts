// The worker's side of a quiz: it judges and completes typed answers.
import {
  excuseCommand,
  faultyFileOf,
  isSlipInFix,
  judgeTypedAnswer,
  type QuestionRun,
  stageQuestion,
  withUnfilteredOutput,
} from "@workbook/labs";
import { completionOf } from "../../../runtime/console/completion.ts";
import { vocabularyOf } from "../../../runtime/console/vocabulary.ts";
import type { Completion } from "../../../runtime/protocol/session.ts";
import type { JudgedAnswer } from "../../../runtime/protocol/quiz-run.ts";
import { manualsOf } from "../../../runtime/simulation/manuals.ts";
import { drawAnswer } from "./draw-run.ts";

export function serveJudge(run: QuestionRun, answer: string): JudgedAnswer {
  const judged = judgeTypedAnswer(run, answer);
  // In the page, the learner can correct the character before the answer counts.
  if (judged.lookalike !== undefined) return { kind: "lookalike", lookalike: judged.lookalike };
  const { verdict, shortfall } = judged;
  if (verdict.kind === "wrong" && faultyFileOf(run) === undefined) {
    const excuse = excuseCommand(run, {
      answer,
      verdict,
      manuals: manualsOf([answer]),
    });
    if (excuse !== undefined) return excuse;
  }
  const transcript = withUnfilteredOutput(judged);
  if (verdict.kind === "wrong" && isSlipInFix(run, answer)) return { kind: "slip", transcript };
  const drawing = run.picture === undefined ? undefined : drawAnswer(run, judged);
  return { ...verdict, transcript, shortfall, drawing };
}

export function completeAnswer(run: QuestionRun, text: string): Completion {
  return completionOf(text, text.length, vocabularyOf(stageQuestion(run).execution.world));
}
